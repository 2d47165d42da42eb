/** Secretary appraisal (述职评议). A secretary sees their own report and result. A voter sees all reports and the secret ballot. */
import { useEffect, useState } from 'react'
import type { z } from 'zod'
import { getMyAppraisal, type MyAppraisal, putMyWords } from '#contract/appraisal/appraisals'
import { bands } from '#contract/appraisal/assessments'
import { boxOfAppraisal } from '#contract/party-life/ballots'
import { ReportFacts, AppraisalVotes } from '../../../../shared/appraisal/assessments/appraisal/parts.tsx'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation, useAsyncAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Empty, Loading } from '../../../../shared/states.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Choice } from '../../../ui/Choice.tsx'
import { Facts } from '../../../ui/Facts.tsx'
import { Page } from '../../../ui/Page.tsx'
import { useEncryptedValue } from '../../../ui/useEncryptedValue.ts'
import { ConfirmSheet } from '../../../ui/ConfirmSheet.tsx'
import { castBallot, submitStoredBallots } from '../../../party-life/reviews/ballot.ts'
import { Form } from '../../../ui/form/Form.tsx'

interface AppraisalParams {
  organisationId: string
  year: string
}
type MyAppraisalData = z.output<typeof MyAppraisal>
type Report = NonNullable<MyAppraisalData['report']>
interface ReportText {
  words: string
  version: number
}
type BallotChoice = (typeof bands)[number] | 'ABSTAIN'

export function Appraisal(params: AppraisalParams) {
  const t = useT()
  const language = useLanguage()
  const request = useOperation(getMyAppraisal, { params })
  return (
    <Page title={t('appraisal.title')} back="/">
      <QueryBoundary request={request}>
        {(appraisal) => (
          <>
            <section className="card">
              <Facts
                rows={[
                  [t('appraisal.heldBy'), appraisal.organisationName],
                  [t('appraisal.meetsOn'), formatDate(appraisal.meetsOn, language)],
                  [t('appraisal.focus'), appraisal.focus],
                ]}
              />
            </section>
            {appraisal.report ? (
              <OwnReport params={params} report={appraisal.report} version={appraisal.wordsVersion} isOpen={appraisal.state === 'BEFORE'} />
            ) : appraisal.ballot === 'OPEN' ? (
              <Ballot params={params} heard={appraisal.heard} />
            ) : appraisal.ballot === 'CAST' ? (
              <BallotCastNotice />
            ) : (
              <Empty text={t(appraisal.state === 'BEFORE' ? 'appraisal.notYet' : 'appraisal.over')} />
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

function OwnReport({ params, report, version, isOpen }: { params: AppraisalParams; report: Report; version: number; isOpen: boolean }) {
  const t = useT()
  // Earlier releases stored only the text.
  const draft = useEncryptedValue<ReportText | string>(`appraisal ${params.organisationId} ${params.year}`)
  return (
    <>
      {report.band !== null && (
        <section className="card">
          <h2>{t('appraisal.bandIs', { band: t(bands.words[report.band]) })}</h2>
          <p className="appraisal-words">{report.comment}</p>
          <AppraisalVotes votes={report.votes} />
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
        <ReportForm
          params={params}
          saved={{ words: report.words, version }}
          before={typeof draft.value === 'string' ? { words: draft.value, version } : draft.value}
          keep={draft.keep}
        />
      )}
      {report.facts.length > 0 && (
        <section className="card">
          <ReportFacts facts={report.facts} open />
        </section>
      )}
    </>
  )
}

interface ReportFormProps {
  params: AppraisalParams
  saved: ReportText
  before: ReportText | null
  /** Saves the unsent draft, encrypted, on this device. Pass null after sending. */
  keep: (draft: ReportText | null) => void
}

function ReportForm({ params, saved, before, keep }: ReportFormProps) {
  const t = useT()
  const [draft, setDraft] = useState(before)
  const value = draft ?? saved
  const { words } = value
  const action = useAction(putMyWords)
  const isSent = words !== '' && words === saved.words

  function change(part: Partial<ReportText>) {
    const next = { ...value, ...part }
    setDraft(next)
    keep(next)
  }

  async function send() {
    const { wordsVersion } = await action.run({ params, body: value })
    // Keep text that was typed during the request.
    setDraft((current) => (current === null || current.words === words ? null : { ...current, version: wordsVersion }))
    keep(null)
  }

  return (
    <Form
      className="card"
      fields={{ words: { type: 'text', label: t('appraisal.words'), hint: t('appraisal.wordsHint'), longest: 1500, lines: 8 } }}
      answers={{ value, change, base: undefined, saved, rebase: change }}
      action={action}
      ready={!isSent && words.trim() !== ''}
      note={isSent && <p role="status">{t('appraisal.sent')}</p>}
      submitLabel={!isSent && t('appraisal.send')}
      onSend={send}
    />
  )
}

/** Ballot form. A meeting lasts hours, so the choices are stored encrypted on the device until the ballot is cast. */
function Ballot({ params, heard }: { params: AppraisalParams; heard: MyAppraisalData['heard'] }) {
  const t = useT()
  const { accountId } = useSession().me
  const storedChoices = useEncryptedValue<Record<string, BallotChoice>>(`marks ${params.organisationId} ${params.year}`)
  const [currentChoices, setCurrentChoices] = useState<Record<string, BallotChoice>>()
  const [isConfirming, setConfirming] = useState(false)
  const { run, busy, problem } = useAsyncAction(castBallot)
  if (storedChoices.value === undefined) return <Loading />
  const chosen = currentChoices ?? storedChoices.value ?? {}
  const rows = heard.flatMap(({ memberId }) => {
    const grade = chosen[memberId] ?? 'ABSTAIN'
    return grade === 'ABSTAIN' ? [] : [{ memberId, grade }]
  })
  const options = [
    ...bands.map((value) => ({ value, name: t(bands.words[value]) })),
    { value: 'ABSTAIN' as const, name: t('appraisal.abstain') },
  ]
  const box = { organisationId: params.organisationId, year: boxOfAppraisal(params.year) }

  function mark(memberId: string, band: BallotChoice) {
    setCurrentChoices({ ...chosen, [memberId]: band })
    storedChoices.keep({ ...chosen, [memberId]: band })
  }

  async function cast() {
    await run({ accountId, ...box, rows, people: heard.length })
    storedChoices.keep(null)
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
          <ReportFacts facts={facts} />
          <Choice<BallotChoice>
            label={name}
            quiet
            value={chosen[memberId] ?? ('' as BallotChoice)}
            options={options}
            onChange={(band) => mark(memberId, band)}
          />
        </section>
      ))}
      <button type="button" className="button wide" disabled={busy} onClick={() => setConfirming(true)}>
        {t('appraisal.cast')}
      </button>
      {isConfirming && (
        <ConfirmSheet
          title={t('appraisal.sure')}
          submitLabel={t('appraisal.cast')}
          back={t('appraisal.back')}
          busy={busy}
          problem={problem}
          onConfirm={() => void cast().catch(() => {})}
          onClose={() => setConfirming(false)}
        >
          <p>{t('appraisal.final', { rated: rows.length, abstained: heard.length - rows.length })}</p>
        </ConfirmSheet>
      )}
    </>
  )
}

/** Confirms that the ballot was cast, and resubmits it if the ballot box was lost in the meantime. */
function BallotCastNotice() {
  const t = useT()
  const { accountId } = useSession().me
  const { run } = useAsyncAction(submitStoredBallots)
  // oxlint-disable-next-line react/exhaustive-deps -- once, when it is opened
  useEffect(() => void run(accountId).catch(() => {}), [accountId])
  return <Empty text={t('appraisal.inBox')} />
}
