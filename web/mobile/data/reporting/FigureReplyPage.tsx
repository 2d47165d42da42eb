/** A unit's reply to a request for figures. It asks only for what the platform cannot compute. */
import { type FormEvent, type ReactElement, useState } from 'react'
import { formatPeriod } from '#contract/data/figures'
import { getOwnReply, putOwnReply } from '#contract/data/reporting'
import type { ReturnsOf } from '#contract/operation'
import { formatDate } from '../../../shared/dates.ts'
import { EditConflict } from '../../../shared/form/EditConflict.tsx'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useFormValues } from '../../../shared/questions.ts'
import { Failed, Loading } from '../../../shared/states.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'

type Params = Record<'organisationId' | 'requestId', string>

/** Reads a number as typed on a Chinese keyboard. Returns undefined unless it has at most two decimals and is not negative. */
function parseAmount(typed: string): number | undefined {
  const text = typed
    .normalize('NFKC')
    .trim()
    .replaceAll(/,(?=\d{3}(\D|$))/g, '')
    .replace('\u3002', '.')
  return /^\d{1,12}(\.\d{1,2})?$/.test(text) ? Number(text) : undefined
}

export function FigureReplyPage({ organisationId, requestId }: Params): ReactElement {
  const t = useT()
  const params = { organisationId, requestId }
  const { data, error, refetch } = useOperation(getOwnReply, { params })
  return (
    <Page title={t('figureReply.title')} back="/tasks">
      {data ? <ReplyForm params={params} reply={data} /> : error ? <Failed problem={error} retry={() => void refetch()} /> : <Loading />}
    </Page>
  )
}

function ReplyForm({
  params,
  reply: { request, values, version },
}: {
  params: Params
  reply: ReturnsOf<typeof getOwnReply>
}): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { title, requesterName, period, dueOn, asked, computed, acceptsReplies } = request
  const form = useFormValues<Record<string, string>>({
    ...Object.fromEntries(asked.map((_, n) => [`figure${n}`, String(values?.[n] ?? '')])),
    version: String(version),
  })
  const fields = Object.fromEntries(asked.map((label, n) => [`figure${n}`, { type: 'text', label, longest: 20 } as const]))
  const readVersion = Number(form.value['version'])
  const [wasSubmitted, setSubmitted] = useState(false)
  const saving = useAction(putOwnReply)
  const amounts = asked.map((_, n) => parseAmount(form.value[`figure${n}`] ?? ''))
  const isSent = values?.join() === amounts.join()
  // The form stays open after saving, so a correction starts from the new version.
  if (isSent && readVersion !== version) form.rebase(form.saved, form.saved)
  function submit(event: FormEvent): void {
    event.preventDefault()
    setSubmitted(true)
    if (amounts.every((each) => each !== undefined)) saving.run({ params, body: { values: amounts, version: readVersion } }).catch(() => {})
  }
  return (
    <form onSubmit={submit} noValidate>
      <section className="card">
        <h2>{title}</h2>
        <p>{t('figureReply.from', { name: requesterName })}</p>
        <p>{t('figureReply.period', { period: formatPeriod(period, language) })}</p>
        <p>{t('figureReply.due', { day: formatDate(dueOn, language) })}</p>
        {computed.length > 0 && <p className="note">{t('figureReply.computed', { names: computed.join('、') })}</p>}
      </section>
      <section className="card">
        <Fields
          {...form}
          fields={fields}
          error={(name) => (wasSubmitted && parseAmount(form.value[name] ?? '') === undefined ? t('figureReply.notANumber') : undefined)}
        />
        <EditConflict edit={form} labels={fields} problem={saving.problem}>
          <ErrorMessage problem={saving.problem} />
        </EditConflict>
        {isSent && <p role="status">{t('figureReply.sent')}</p>}
        {!acceptsReplies && <p className="note">{t('figureReply.closed')}</p>}
        <button type="submit" className="button" disabled={saving.busy || !acceptsReplies}>
          {t(values === null ? 'figureReply.submit' : 'figureReply.correct')}
        </button>
      </section>
    </form>
  )
}
