/** Tracking page for the user's report: handling unit, deadline, before and after photos, and the reporter's feedback. */
import { type PropsWithChildren, useEffect, useState } from 'react'
import { useLocation } from 'wouter'
import { numberInParts } from '#contract/core/cases'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import {
  answerReport,
  followReport,
  getFollowedFile,
  replaceReportSecret,
  satisfaction,
  withdrawReport,
} from '#contract/public-services/reports'
import { personComplaintCode } from '#procedures/reports'
import { call, callForFile } from '../../../shared/client.ts'
import { QrCodeImage } from '../../../shared/QrCodeImage.tsx'
import { newId } from '../../../shared/device.ts'
import { dynamicKey, type TranslationKey, useT } from '../../../shared/i18n.ts'
import { useLargeText } from '../../../shared/appearance.ts'
import { platformOrigin } from '../../../shared/origin.ts'
import { useOperation, useIsSaving, useAsyncAction } from '../../../shared/query.ts'
import { reportCategoryName } from '../../../shared/public-services/reports/marks.ts'
import { BeforeAfter, LatestNote, ReportTimeline } from '../../../shared/public-services/reports/ReportTimeline.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { Photos } from './Photos.tsx'
import {
  deleteReportItem,
  newSecret,
  saveReportItem,
  type ReportMedia,
  type StoredReportToken,
  useReportStore,
  sendWithFiles,
} from './reportStore.ts'

type Report = ReturnsOf<typeof followReport>
type ReporterFeedback = BodyIn<typeof answerReport>

export const useTrackedReport = ({ id, secret }: StoredReportToken, options: { enabled?: boolean }) =>
  useOperation(followReport, { params: { tokenId: id }, secret }, options)

/** Copies the report's current status into its token, for display without a request. */
export const withCurrentStatus = (token: StoredReportToken, { id, category, stateWords, steps }: Report): StoredReportToken => ({
  ...token,
  caseId: id,
  category,
  stands: stateWords,
  yours: steps.includes('confirm'),
})

function ReportLinks() {
  const t = useT()
  return (
    <LinkList
      rows={[
        { href: '/snap', name: t('reports.another') },
        { href: '/nearby', name: t('reports.near.both') },
      ]}
    />
  )
}

/** Page with a single status message. `title` and `text` are translation keys. */
export function ReportMessagePage({ title, text, children }: PropsWithChildren<{ title: TranslationKey; text: TranslationKey }>) {
  const t = useT()
  return (
    <Page title={t('reports.title')} back="/">
      <section className="card stands" role="status">
        <h2>{t(title)}</h2>
        <p>{t(text)}</p>
      </section>
      {children}
      <ReportLinks />
    </Page>
  )
}

export function TrackedReportPage({ token }: { token: StoredReportToken }) {
  const t = useT()
  const [, navigate] = useLocation()
  const request = useTrackedReport(token, {})
  const { data: report, refetch } = request
  const gone = request.error?.code === 'NOT_FOUND'
  useEffect(() => {
    if (gone && token.next !== undefined) void saveReportItem({ ...token, secret: token.next, next: undefined })
    const pollTimer = gone ? undefined : setInterval(() => void (document.hidden || refetch({ cancelRefetch: false })), 5000)
    return () => clearInterval(pollTimer)
  }, [gone, token, refetch])
  useEffect(() => {
    if (report === undefined) return
    // The secret is stored on the device, so remove it from the URL.
    if (window.location.hash !== '') window.history.replaceState(null, '', window.location.pathname)
    void saveReportItem({ ...withCurrentStatus(token, report), read: report.line.length, ended: !report.isOpen })
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- once for each answer
  }, [report])
  function forget(outcome = '') {
    navigate(`/nearby${outcome}`, { replace: true })
    void deleteReportItem(token.id)
  }
  return (
    <Page
      title={
        report === undefined
          ? t('reports.title')
          : report.category === personComplaintCode
            ? t('reports.person')
            : reportCategoryName(report.category)
      }
      back="/nearby"
    >
      {gone ? (
        <section className="card">
          <p>{t('reports.link.gone')}</p>
          {window.location.hash === '' && (
            <button type="button" className="text more" onClick={() => forget()}>
              {t('reports.link.forget')}
            </button>
          )}
        </section>
      ) : (
        <QueryBoundary request={request}>
          {(loaded) => (
            <>
              <ReportStatus token={token} report={loaded} />
              <ReportLinkSettings token={token} report={loaded} onForget={forget} />
            </>
          )}
        </QueryBoundary>
      )}
      <ReportLinks />
    </Page>
  )
}

function ReportStatus({ token, report }: { token: StoredReportToken; report: Report }) {
  const t = useT()
  const isLargeText = useLargeText()
  const [step, setStep] = useState<ReporterFeedback['step']>()
  const { stateWords, now, late, phone, joined, others, said, unsealed } = report
  const fetch = (fileId: string) => callForFile(getFollowedFile, { params: { tokenId: token.id, fileId }, secret: token.secret })
  return (
    <>
      <section className="card stands" aria-live="polite" data-id={report.id}>
        <h2>{t(stateWords)}</h2>
        <LatestNote story={report} />
        <BeforeAfter story={report} fetch={fetch} />
        {now !== null && <p>{t(now)}</p>}
        {late && <p className="late">{t('reports.lateTold')}</p>}
        <div className="acts">
          {report.steps.map((one) => (
            <button
              key={one}
              type="button"
              className={one === 'apart' ? 'text quiet' : 'button outline'}
              onClick={() => setStep(one as ReporterFeedback['step'])}
            >
              {t(dynamicKey(`reports.word.${one}`))}
            </button>
          ))}
        </div>
        {phone !== '' && now !== null && <a href={`tel:${phone}`}>{t('reports.ring', { phone })}</a>}
        {!report.isOpen && <p className="note">{t('reports.recourse')}</p>}
        {isLargeText && <ReadAloud text={[stateWords, said?.note, now].flatMap((part) => (part ? t(part) : [])).join('\n')} />}
      </section>
      {unsealed.map((one) => (
        <p key={one.on + one.purpose} className="card wait-edge">
          {t('reports.unsealed', one)}
        </p>
      ))}
      <section className="card">
        {report.what !== '' && <p className="prose">{report.what}</p>}
        <p className="note">
          {[
            report.areaName,
            report.address,
            others > 0 && t('reports.others', { n: others }),
            joined && t(report.steps.includes('apart') ? 'reports.merged' : 'reports.joined'),
          ]
            .filter(Boolean)
            .join(' · ')}
        </p>
        <ReportTimeline story={report} fetch={fetch} />
      </section>
      {step !== undefined && <FeedbackDialog token={token} step={step} onClose={() => setStep(undefined)} />}
    </>
  )
}

function FeedbackDialog({
  token: { id, secret },
  step,
  onClose,
}: {
  token: StoredReportToken
  step: ReporterFeedback['step']
  onClose: () => void
}) {
  const t = useT()
  const [entryId] = useState(newId)
  const [feedback, setFeedback] = useState<Pick<ReporterFeedback, 'verdict' | 'note'>>({})
  const [photos, setPhotos] = useState<ReportMedia[]>([])
  const sending = useAsyncAction(() =>
    sendWithFiles(photos, (fileIds) =>
      call(answerReport, { params: { tokenId: id, entryId }, secret, body: { step, ...feedback, fileIds } }),
    ),
  )
  const busy = useIsSaving()
  const isSolved = step === 'confirm'
  return (
    <ConfirmSheet
      title={t(`reports.word.${step}`)}
      submitLabel={t('reports.send')}
      back={t('reports.notNow')}
      busy={busy}
      problem={sending.problem}
      onClose={onClose}
      onConfirm={() => void sending.run(undefined).then(onClose, () => {})}
    >
      <p className="note">{t(`reports.follows.${step}`)}</p>
      <Fields
        fields={{
          verdict: isSolved && {
            type: 'one of',
            spread: true,
            label: t('reports.verdict.asked'),
            options: satisfaction,
          },
          note: step !== 'apart' && {
            type: 'text',
            label: t(isSolved ? 'reports.verdict.why' : 'reports.stillWrong'),
            lines: 2,
            longest: 1000,
          },
        }}
        value={feedback}
        change={(part) => setFeedback({ ...feedback, ...part })}
      />
      {!isSolved && step !== 'apart' && <Photos photos={photos} onChange={setPhotos} />}
    </ConfirmSheet>
  )
}

/** Shows the report's secret link, with actions to replace the link, remove it from this device, or withdraw the report. */
function ReportLinkSettings({
  token,
  report,
  onForget,
}: {
  token: StoredReportToken
  report: Report
  onForget: (outcome?: string) => void
}) {
  const t = useT()
  const [pendingAction, setPendingAction] = useState<'withdraw' | 'forget'>()
  const { fleeting } = useReportStore()
  const warning = token.helped === true ? 'helped' : fleeting ? 'fleeting' : report.category === personComplaintCode ? 'shared' : undefined
  const tokenInput = { params: { tokenId: token.id }, secret: token.secret }
  const withdrawing = useAsyncAction(async () =>
    onForget(`?withdrawn=${(await call(withdrawReport, tokenInput)).erased ? 'erased' : 'kept'}`),
  )
  const replacing = useAsyncAction(async () => {
    const secret = token.next ?? newSecret()
    await saveReportItem({ ...token, next: secret })
    await call(replaceReportSecret, { ...tokenInput, body: { secret } })
    await saveReportItem({ ...token, secret, next: undefined })
  })
  const link = `${platformOrigin()}/snap/${token.id}#${token.secret}`
  return (
    <>
      <details className="report-form" open={warning !== undefined}>
        <summary>{t('reports.link.title')}</summary>
        <div className="card">
          <p>{t(`reports.link.${warning ?? 'about'}`)}</p>
          <QrCodeImage text={link} label={t('reports.link.title')} />
          <p className="note prose feed-address">{link}</p>
          <button type="button" className="text" disabled={replacing.busy} onClick={() => void replacing.run(undefined).catch(() => {})}>
            {t('reports.link.replace')}
          </button>
          <button type="button" className="text" onClick={() => setPendingAction('forget')}>
            {t('reports.link.forget')}
          </button>
          <ErrorMessage problem={replacing.problem} />
        </div>
      </details>
      <div className="apart">
        <span className="note">{numberInParts(report.number)}</span>
        <button type="button" className="text quiet" onClick={() => setPendingAction('withdraw')}>
          {t(report.isOpen ? 'reports.link.withdraw' : 'reports.link.erase')}
        </button>
      </div>
      {pendingAction !== undefined && (
        <ConfirmSheet
          title={t(`reports.link.${pendingAction}`)}
          submitLabel={t(`reports.link.${pendingAction}`)}
          back={t('reports.notNow')}
          busy={withdrawing.busy}
          problem={withdrawing.problem}
          onClose={() => setPendingAction(undefined)}
          onConfirm={() => (pendingAction === 'forget' ? onForget() : void withdrawing.run(undefined).catch(() => {}))}
        >
          <p>{t(`reports.follows.${pendingAction}`)}</p>
        </ConfirmSheet>
      )}
    </>
  )
}
