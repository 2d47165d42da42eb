/** A unit's reply to a request for figures. It asks only for what the platform cannot compute. */
import { type ReactElement, useState } from 'react'
import { formatPeriod } from '#contract/data/figures'
import { getOwnReply, putOwnReply } from '#contract/data/reporting'
import type { ReturnsOf } from '#contract/operation'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Failed, Loading } from '../../../shared/states.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { Form } from '../../ui/form/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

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
  const form = useDraft<Record<string, string>>(`figureReply.${params.organisationId}.${params.requestId}`, {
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
  if (isSent && readVersion !== version) form.clear()
  async function send(): Promise<void> {
    setSubmitted(true)
    if (amounts.every((each) => each !== undefined)) await saving.run({ params, body: { values: amounts, version: readVersion } })
  }
  return (
    <>
      <section className="card">
        <h2>{title}</h2>
        <p>{t('figureReply.from', { name: requesterName })}</p>
        <p>{t('figureReply.period', { period: formatPeriod(period, language) })}</p>
        <p>{t('figureReply.due', { day: formatDate(dueOn, language) })}</p>
        {computed.length > 0 && <p className="note">{t('figureReply.computed', { names: computed.join('、') })}</p>}
      </section>
      <Form
        className="card"
        answers={form}
        conflictLabels={fields}
        action={saving}
        ready={acceptsReplies}
        submitLabel={t(values === null ? 'figureReply.submit' : 'figureReply.correct')}
        onSend={send}
      >
        <Fields
          {...form}
          fields={fields}
          error={(name) => (wasSubmitted && parseAmount(form.value[name] ?? '') === undefined ? t('figureReply.notANumber') : undefined)}
        />
        {isSent && <p role="status">{t('figureReply.sent')}</p>}
        {!acceptsReplies && <p className="note">{t('figureReply.closed')}</p>}
      </Form>
    </>
  )
}
