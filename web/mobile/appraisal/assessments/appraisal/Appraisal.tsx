/** Secretary appraisal (述职评议). A secretary sees their own report and result. A voter sees all reports and the secret ballot. */
import { type FormEvent, useEffect, useState } from 'react'
import type { z } from 'zod'
import { getMyAppraisal, type MyAppraisal, putMyWords } from '#contract/appraisal/appraisals'
import { bands } from '#contract/appraisal/assessments'
import { boxOfAppraisal } from '#contract/party-life/ballots'
import { FromRecords, VotesShown } from '../../../../shared/appraisal/assessments/appraisal/parts.tsx'
import { showDay } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation, useAsyncAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Empty, Loading } from '../../../../shared/states.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Choice } from '../../../ui/Choice.tsx'
import { Facts } from '../../../ui/Facts.tsx'
import { Field } from '../../../ui/Field.tsx'
import { Page } from '../../../ui/Page.tsx'
import { useSealedWord } from '../../../ui/sealedWord.ts'
import { Sure } from '../../../ui/Sure.tsx'
import { ErrorMessage } from '../../../ui/Wrong.tsx'
import { castBallot, handIn } from '../../../party-life/reviews/ballot.ts'

interface Address {
  organisationId: string
  year: string
}
type Mine = z.output<typeof MyAppraisal>
type Report = NonNullable<Mine['report']>
type Chosen = (typeof bands)[number] | 'ABSTAIN'

export function Appraisal(params: Address) {
  const t = useT()
  const language = useLanguage()
  const request = useOperation(getMyAppraisal, { params })
  return (
    <Page title={t('appraisal.title')} back="/">
      <QueryBoundary asked={request}>
        {(mine) => (
          <>
            <section className="card">
              <Facts
                rows={[
                  [t('appraisal.heldBy'), mine.organisationName],
                  [t('appraisal.meetsOn'), showDay(mine.meetsOn, language)],
                  [t('appraisal.focus'), mine.focus],
                ]}
              />
            </section>
            {mine.report ? (
              <Own params={params} report={mine.report} isOpen={mine.state === 'BEFORE'} />
            ) : mine.ballot === 'OPEN' ? (
              <Ballot params={params} heard={mine.heard} />
            ) : mine.ballot === 'CAST' ? (
              <Cast />
            ) : (
              <Empty text={t(mine.state === 'BEFORE' ? 'appraisal.notYet' : 'appraisal.over')} />
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

function Own({ params, report, isOpen }: { params: Address; report: Report; isOpen: boolean }) {
  const t = useT()
  const draft = useSealedWord<string>(`appraisal ${params.organisationId} ${params.year}`)
  return (
    <>
      {report.band !== null && (
        <section className="card">
          <h2>{t('appraisal.bandIs', { band: t(bands.words[report.band]) })}</h2>
          <p className="appraisal-words">{report.comment}</p>
          <VotesShown votes={report.votes} />
        </section>
      )}
      {isOpen && report.remark !== '' && (
        <section className="card">
          <h2>{t('appraisal.remark')}</h2>
          <p className="appraisal-words">{report.remark}</p>
        </section>
      )}
      {!isOpen ? (
        <section className="card">
          <h2>{t('appraisal.words')}</h2>
          <p className="appraisal-words">{report.words || t('appraisal.spoken')}</p>
        </section>
      ) : draft.value === undefined ? (
        <Loading />
      ) : (
        <Words params={params} sent={report.words} before={draft.value ?? report.words} keep={draft.keep} />
      )}
      {report.facts.length > 0 && (
        <section className="card">
          <FromRecords facts={report.facts} open />
        </section>
      )}
    </>
  )
}

interface WordsProps {
  params: Address
  sent: string
  before: string
  /** Saves the unsent draft, encrypted, on this device. Pass null after sending. */
  keep: (words: string | null) => void
}

function Words({ params, sent, before, keep }: WordsProps) {
  const t = useT()
  const [words, setWords] = useState(before)
  const { run, busy, problem } = useAction(putMyWords)

  async function send(event: FormEvent) {
    event.preventDefault()
    await run({ params, body: { words } })
    keep(null)
  }

  return (
    <form className="card" onSubmit={(event) => void send(event).catch(() => {})} noValidate>
      <Field label={t('appraisal.words')} hint={t('appraisal.wordsHint')} wrong={problem?.of('body.words')}>
        {(attributes) => (
          <textarea
            {...attributes}
            rows={8}
            maxLength={1500}
            value={words}
            onChange={({ target }) => {
              setWords(target.value)
              keep(target.value)
            }}
          />
        )}
      </Field>
      <ErrorMessage problem={problem} except={['body.words']} />
      {sent !== '' && words === sent ? (
        <p role="status">{t('appraisal.sent')}</p>
      ) : (
        <button type="submit" className="button wide" disabled={busy || words.trim() === ''}>
          {t('appraisal.send')}
        </button>
      )}
    </form>
  )
}

/** Ballot form. A meeting lasts hours, so the choices are stored encrypted on the device until the ballot is cast. */
function Ballot({ params, heard }: { params: Address; heard: Mine['heard'] }) {
  const t = useT()
  const { accountId } = useSession().me
  const marked = useSealedWord<Record<string, Chosen>>(`marks ${params.organisationId} ${params.year}`)
  const [now, setNow] = useState<Record<string, Chosen>>()
  const [asking, setAsking] = useState(false)
  const { run, busy, problem } = useAsyncAction(castBallot)
  if (marked.value === undefined) return <Loading />
  const chosen = now ?? marked.value ?? {}
  const rows = heard.flatMap(({ memberId }) => {
    const grade = chosen[memberId] ?? 'ABSTAIN'
    return grade === 'ABSTAIN' ? [] : [{ memberId, grade }]
  })
  const options = [
    ...bands.map((value) => ({ value, name: t(bands.words[value]) })),
    { value: 'ABSTAIN' as const, name: t('appraisal.abstain') },
  ]
  const box = { organisationId: params.organisationId, year: boxOfAppraisal(params.year) }

  function mark(memberId: string, band: Chosen) {
    setNow({ ...chosen, [memberId]: band })
    marked.keep({ ...chosen, [memberId]: band })
  }

  async function cast() {
    await run({ accountId, ...box, rows, people: heard.length })
    marked.keep(null)
  }

  return (
    <>
      <p className="note">{t('appraisal.secret')}</p>
      {heard.map(({ memberId, name, unitName, facts, words }) => (
        <section className="card" key={memberId}>
          <h2>
            {name} · {unitName}
          </h2>
          {words !== '' && <p className="appraisal-words">{words}</p>}
          <FromRecords facts={facts} />
          <Choice<Chosen>
            label={name}
            quiet
            value={chosen[memberId] ?? ('' as Chosen)}
            options={options}
            onChange={(band) => mark(memberId, band)}
          />
        </section>
      ))}
      <button type="button" className="button wide" disabled={busy} onClick={() => setAsking(true)}>
        {t('appraisal.cast')}
      </button>
      {asking && (
        <Sure
          title={t('appraisal.sure')}
          act={t('appraisal.cast')}
          back={t('appraisal.back')}
          busy={busy}
          problem={problem}
          onAct={() => void cast().catch(() => {})}
          onClose={() => setAsking(false)}
        >
          <p>{t('appraisal.final', { rated: rows.length, abstained: heard.length - rows.length })}</p>
        </Sure>
      )}
    </>
  )
}

/** Confirms that the ballot was cast, and resubmits it if the ballot box was lost in the meantime. */
function Cast() {
  const t = useT()
  const { accountId } = useSession().me
  const { run } = useAsyncAction(handIn)
  // oxlint-disable-next-line react/exhaustive-deps -- once, when it is opened
  useEffect(() => void run(accountId).catch(() => {}), [accountId])
  return <Empty text={t('appraisal.inBox')} />
}
