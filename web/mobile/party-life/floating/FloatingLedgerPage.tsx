/**
 * A floating member's yearly ledger (我的台账). The member can dispute a wrong row. Member, home and host all see the same rows and
 * disputes.
 */
import { useState } from 'react'
import { useLocation } from 'wouter'
import { disputeParticipation, getMyLedger, participationStates } from '#contract/party-life/participations'
import { getMyFloating } from '#contract/party-life/floating'
import { segmentKinds } from '#contract/party-life/meetings'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { formatShortDay, thisYear } from '../../ui/days.ts'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { Page } from '../../ui/Page.tsx'
import { YearChoice } from '../../ui/YearChoice.tsx'
import { type RejectedCommand, useRejectedCommand } from '../../portal/sync/useRejectedCommand.ts'
import { Credits } from './Credits.tsx'
import type { Participation } from './model.ts'
import { useDraft } from '../../../shared/form/draft.ts'

/** Maximum number of years in the selector. Earlier years are reachable by URL. */
const maxYears = 5

/** Returns the years from departure to now, latest first. */
function yearsSince(outOn: string | undefined, selectedYear: string): string[] {
  const last = Number(thisYear())
  const first = Math.max(outOn === undefined ? last : Number(outOn.slice(0, 4)), last - maxYears + 1)
  const years = Array.from({ length: last - first + 1 }, (_, n) => String(last - n))
  return years.includes(selectedYear) ? years : [...years, selectedYear]
}

export function FloatingLedgerPage({ year }: { year: string }) {
  const t = useT()
  const localize = useLocalize()
  const [, navigate] = useLocation()
  const floating = useOperation(getMyFloating, {})
  const request = useOperation(getMyLedger, { params: { year } })
  const years = yearsSince(floating.data?.registration?.outOn, year)
  const missing = request.error?.code === 'NOT_FOUND'
  return (
    <Page title={t('mobile.floating.year.title')} back="/floating">
      {years.length > 1 && <YearChoice year={year} years={years} onChange={(to) => navigate(`/floating/year/${to}`, { replace: true })} />}
      {missing ? (
        <Empty text={t('mobile.floating.year.none')} />
      ) : (
        <QueryBoundary request={request}>
          {(ledger) => (
            <>
              <Totals participations={ledger.participations} year={year} />
              <section aria-labelledby="took-part">
                <h2 id="took-part">{t('mobile.floating.year.tookPart')}</h2>
                {ledger.participations.length === 0 && <p className="nothing">{t('mobile.floating.year.noParts')}</p>}
                {ledger.participations.map((one) => (
                  <ParticipationCard key={one.id} participation={one} />
                ))}
                <p className="note">{t('mobile.floating.same')}</p>
              </section>
              {ledger.credits.length > 0 && (
                <section aria-labelledby="year-credits">
                  <h2 id="year-credits">{t('mobile.floating.year.credits')}</h2>
                  <Credits credits={ledger.credits} />
                </section>
              )}
              <section aria-labelledby="opinion">
                <h2 id="opinion">{t('mobile.floating.year.opinion')}</h2>
                {ledger.opinion === null ? (
                  <p className="nothing">{t('mobile.floating.year.noOpinion')}</p>
                ) : (
                  <div className="card">
                    <p className="prose">{ledger.opinion.text}</p>
                    <SignatureLine name={ledger.opinion.byName} at={ledger.opinion.at} of={ledger.opinion.hostName} />
                  </div>
                )}
              </section>
              <section aria-labelledby="reports">
                <h2 id="reports">{t('mobile.floating.year.reports')}</h2>
                {ledger.reports.length === 0 && <p className="nothing">{t('mobile.floating.year.noReports')}</p>}
                {ledger.reports.map((report) => (
                  <Report key={`${report.on} ${report.text}`} report={report} />
                ))}
              </section>
              <section aria-labelledby="dues">
                <h2 id="dues">{t('mobile.floating.year.dues')}</h2>
                <p className="card">{localize(ledger.dues)}</p>
              </section>
            </>
          )}
        </QueryBoundary>
      )}
    </Page>
  )
}

/** Shows attendance counts. By design there is no comparison with other members. */
function Totals({ participations, year }: { participations: readonly Participation[]; year: string }) {
  const t = useT()
  const count = (state: Participation['attendance']) => participations.filter(({ attendance }) => attendance === state).length
  return (
    <section className="card totals" aria-label={t('mobile.attendance.totals', { year })}>
      <p>
        {t(participationStates.words.PRESENT)} <b>{count('PRESENT')}</b> {t('mobile.attendance.times', { count: count('PRESENT') })}
      </p>
      <p>
        {t(participationStates.words.LEAVE)} <b>{count('LEAVE')}</b> {t('mobile.attendance.times', { count: count('LEAVE') })}
      </p>
      <p className="quiet">{t('mobile.floating.year.absent', { count: count('ABSENT') })}</p>
    </section>
  )
}

function Report({ report: { on, text } }: { report: { on: string; text: string } }) {
  const language = useLanguage()
  return (
    <div className="card">
      <p className="quiet">{formatDate(on, language)}</p>
      <p className="prose">{text}</p>
    </div>
  )
}

function SignatureLine({ name, at, of }: { name: string; at: string; of: string }) {
  const language = useLanguage()
  return <p className="quiet">{[of, name, formatDateTime(at, language)].filter((part) => part !== '').join('，')}</p>
}

const attendanceTones = { PRESENT: 'ok', LEAVE: 'wait', ABSENT: 'late' } as const

/** One participation record, with its dispute and reply if any. */
function ParticipationCard({ participation }: { participation: Participation }) {
  const t = useT()
  const language = useLanguage()
  const { waiting } = useSync()
  const { id, title, on, attendance, dispute } = participation
  const rejected = useRejectedCommand(disputeParticipation, { participationId: id })
  const [wantsDispute, setDisputing] = useState<boolean>()
  const disputing = wantsDispute ?? rejected !== undefined
  const kinds = participation.kinds.map((kind) => t(segmentKinds.words[kind])).join(' + ')
  const isQueued = waiting.some(({ operation, params }) => operation === disputeParticipation.id && params['participationId'] === id)
  return (
    <article className="card" aria-label={title}>
      <div className="apart">
        <h3>{title}</h3>
        <b className={attendanceTones[attendance]}>{t(participationStates.words[attendance])}</b>
      </div>
      <p>
        {formatShortDay(on, language)} {participation.hostName}
        {kinds !== '' && kinds !== title && <>（{kinds}）</>}
      </p>
      {participation.recordedByName !== '' && (
        <p className="quiet">{t('mobile.floating.year.recordedBy', { name: participation.recordedByName })}</p>
      )}
      {dispute !== null && (
        <div className="inset">
          <p>
            <b>{t('mobile.floating.dispute.mine')}</b> <span className="quiet">{formatDateTime(dispute.at, language)}</span>
          </p>
          <p className="prose">{dispute.text}</p>
          {dispute.answer === null ? (
            <p className="wait">{t('mobile.floating.dispute.waits', { host: participation.hostName })}</p>
          ) : (
            <>
              <p>
                <b className={dispute.answer.outcome === 'CORRECTED' ? 'ok' : 'wait'}>
                  {t(`mobile.floating.dispute.${dispute.answer.outcome}`)}
                </b>
              </p>
              <p className="prose">{dispute.answer.text}</p>
              <SignatureLine of="" name={dispute.answer.byName} at={dispute.answer.at} />
            </>
          )}
        </div>
      )}
      {isQueued && (
        <p className="wait" role="status">
          {t('mobile.floating.written', { what: t('mobile.floating.dispute.title') })}
        </p>
      )}
      {dispute === null && !isQueued && (
        <button type="button" className="text more" aria-haspopup="dialog" onClick={() => setDisputing(true)}>
          {t('mobile.floating.dispute.open')}
        </button>
      )}
      {disputing && <DisputeSheet participation={participation} refused={rejected} onClose={() => setDisputing(false)} />}
    </article>
  )
}

interface DisputeSheetProps {
  participation: Participation
  refused: RejectedCommand<typeof disputeParticipation> | undefined
  onClose: () => void
}

function DisputeSheet({ participation: { id, title, hostName }, refused, onClose }: DisputeSheetProps) {
  const t = useT()
  const draft = useDraft(`floating.dispute.${id}`, { text: refused?.body.text ?? '' })
  const { text } = draft.value
  const disputing = useAction(disputeParticipation)
  const { run, busy } = disputing
  const problem = disputing.problem ?? refused?.problem ?? null
  return (
    <FormSheet
      title={t('mobile.floating.dispute.title')}
      submitLabel={t('mobile.floating.dispute.send')}
      ready={text.trim() !== ''}
      busy={busy}
      problem={problem}
      answers={draft}
      fields={{ text: { type: 'text', label: t('mobile.floating.dispute.text'), longest: 400, lines: 4 } }}
      onSend={() => run({ params: { participationId: id }, body: { text: text.trim() } })}
      onClose={onClose}
    >
      <p className="lead">{title}</p>
      <p className="quiet">{t('mobile.floating.dispute.about', { host: hostName })}</p>
    </FormSheet>
  )
}
