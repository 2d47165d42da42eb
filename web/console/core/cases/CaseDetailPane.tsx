/** Detail pane of a case: its answers, the steps that the user can take, and its timeline. */
import { Button } from 'antd'
import { lazy, Suspense, useState } from 'react'
import { Link } from 'wouter'
import { getCaseFile, getCasePaper } from '#contract/core/caseDocuments'
import { eraseCase, getCase, revealCase, numberInParts } from '#contract/core/cases'
import { type Answers, getVisibleFields as askedIn, kindOf, getPersonAnswers } from '#procedures'
import { Attachments } from '../../../shared/core/cases/Attachments.tsx'
import { isAboutMember, subjectNameIn } from '../../../shared/core/cases/membership.ts'
import {
  formatCaseAnswers,
  type CaseDetail,
  findComplaintTarget,
  formOf,
  type Guide,
  latestFormAnswers,
  formatChangedAnswers,
  formatOverriddenAnswers,
  prefillFromEntries,
  formatEntryTime,
} from '../../../shared/core/cases/caseAnswers.ts'
import { entriesBesidePanel, findCasePanel } from '../../../shared/core/cases/casePanels.ts'
import { useGuide } from '../../../shared/core/cases/useGuide.ts'
import { PublicComments } from '../../../shared/core/cases/PublicComments.tsx'
import { VoidStep } from '../../../shared/core/cases/VoidStep.tsx'
import { buildApiUrl, callForFile } from '../../../shared/client.ts'
import { formatDate, formatDeadline } from '../../../shared/dates.ts'
import { ElectionPart, isElection } from '../../../shared/membership/elections/lazy.ts'
import { openFile } from '../../../shared/download.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Loading } from '../../../shared/states.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useCanOpenCase } from '../../ui/permissions.ts'
import { PlaceLink } from '../../ui/PlaceLink.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { NewCaseForm } from './NewCaseForm.tsx'
import { CaseForm } from './CaseForm.tsx'
import { CaseSteps } from './CaseSteps.tsx'
import { RevealReporter } from './RevealReporter.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import './translations.ts'

const ReportRecord = lazy(async () => ({ default: (await import('../../public-services/reports/ReportRecord.tsx')).ReportRecord }))
const AdmissionRecord = lazy(async () => ({ default: (await import('../../membership/admission/AdmissionsPage.tsx')).AdmissionRecord }))
const CertificatePart = lazy(async () => ({ default: (await import('./CertificatePart.tsx')).CertificatePart }))

interface CaseDetailPaneProps {
  organisationId: string
  caseId: string
}

export function CaseDetailPane({ organisationId, caseId }: CaseDetailPaneProps) {
  // Always refetch, because another unit may have just taken a step.
  const request = useOperation(getCase, { params: { organisationId, caseId } }, { staleTime: 0 })
  const caseDetail = request.data
  const guide = useGuide(caseDetail)
  if (caseDetail?.procedure === 'report') return <ReportRecord organisationId={organisationId} caseId={caseId} />
  if (caseDetail?.procedure === 'admission') return <AdmissionRecord organisationId={organisationId} admissionId={caseId} />
  return (
    <QueryBoundary request={request}>
      {(loaded) => (guide === undefined ? null : <CaseContent organisationId={organisationId} whole={loaded} guide={guide} />)}
    </QueryBoundary>
  )
}

/** Number of recent entries shown above the step buttons. */
const maxRecentEntries = 3
/** If an entry has more rows and a PDF, only a link to the PDF is shown, so that the step buttons stay visible. */
const maxInlineRows = 10

function CaseContent({ organisationId, whole, guide }: { organisationId: string; whole: CaseDetail; guide: Guide }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const address = useUrlState()
  const mayBegin = useCanOpenCase()
  const [isCopying, setCopying] = useState(false)
  const panel = findCasePanel(whole.procedure)
  const entries = entriesBesidePanel(whole)
  const [opening] = entries
  // The organisation that opened the case can copy it into a new case and change only the differences.
  const isOwn = whole.organisationId === organisationId && mayBegin(guide.begins, organisationId)
  const openingFields = askedIn(formOf(guide, guide.opens), {})
  // A case that an office opens for its area has no individual applicant.
  const hasApplicant = whole.organisationId === null && getPersonAnswers(opening?.answers ?? {}).length > 0
  // Show the latest input (a visit, opinions, a correction) next to the step buttons, where the next handler decides.
  const entriesWithAnswers = entries
    .map((entry, i) => ({
      entry,
      rows:
        i === 0 || formatOverriddenAnswers(guide, entries, i, localize).length > 0 ? [] : formatChangedAnswers(guide, entries, i, localize),
    }))
    .filter(({ rows }) => rows.length > 0)
  const isLong = ({ entry, rows }: (typeof entriesWithAnswers)[number]) => entry.paper !== null && rows.length > maxInlineRows
  const recentEntries = entriesWithAnswers.filter((one) => !isLong(one)).slice(-maxRecentEntries)
  const letter = entriesWithAnswers.findLast(isLong)?.entry
  /**
   * Returns an entry's timeline rows and labels superseded answers. For the opening entry it returns only those, because the rest is shown
   * above.
   */
  const timelineRows = (i: number) => {
    const overruled = formatOverriddenAnswers(guide, entries, i, localize)
    return (i === 0 ? overruled : formatChangedAnswers(guide, entries, i, localize)).map(([question, answer]): [string, string] => [
      overruled.some((row) => String(row) === String([question, answer])) ? t('console.cases.former', { question }) : question,
      answer,
    ])
  }
  const report = whole.procedure === 'whistle' && whole.end === null && opening?.answers['report']
  // The case that a complaint refers to is readable only while the complaint is open.
  const about = whole.end === null ? findComplaintTarget(whole) : undefined
  if (isCopying)
    return (
      <NewCaseForm
        organisationId={organisationId}
        procedure={guide.code}
        like={whole}
        onOpened={(id) => address.set({ case: id })}
        onClose={() => setCopying(false)}
      />
    )
  return (
    <div className="stack">
      <p>
        <b>{[isAboutMember(whole.procedure) && subjectNameIn(opening?.answers), localize(whole.words)].filter(Boolean).join(' · ')}</b> ·{' '}
        {localize(whole.stateWords)}
        {whole.until !== undefined && ` · ${t('console.cases.standsUntil', { day: formatDate(whole.until, language) })}`}
      </p>
      {whole.waitsFor.map(({ name, stands, due, time, late, yours }) => (
        <p key={`${name.zh} ${stands?.zh}`} className={yours ? undefined : 'quiet'}>
          {yours ? t('console.cases.yours') : localize(name)}
          {stands && ` · ${localize(stands)}`}
          {due !== null && ` · ${t('console.cases.until', { day: formatDeadline(due, time, language) })}`}{' '}
          {late === true && <span className="flag late">{t('shared.turn.late')}</span>}
        </p>
      ))}
      {whole.notice && (
        <p>
          <b>{localize(whole.notice)}</b>
        </p>
      )}
      {whole.warnings?.map((warning) => (
        <p key={warning.zh} className="late">
          {localize(warning)}
        </p>
      ))}
      {whole.alike.length > 0 && <p className="late">{t('console.cases.alike', { numbers: whole.alike.map(numberInParts).join('、') })}</p>}
      {whole.parts?.map(({ id, words, stateWords }) => (
        <p key={id}>
          <Button type="link" onClick={() => address.set({ case: id })}>
            {localize(words)}
          </Button>
          {localize(stateWords)}
        </p>
      ))}
      <Suspense fallback={<Loading />}>{panel && <panel.Panel organisationId={organisationId} caseDetail={whole} />}</Suspense>
      {recentEntries.map(({ entry, rows }) => (
        <div key={entry.id} className="last-word">
          <p>
            <b>{localize(entry.by)}</b> <span className="quiet">{localize(entry.words)}</span>
          </p>
          <AnswerRows rows={rows} />
        </div>
      ))}
      {letter?.paper && (
        <p>
          <DocumentLink organisationId={organisationId} caseId={whole.id} entryId={letter.id} name={localize(letter.paper)} />
        </p>
      )}
      <CaseSteps organisationId={organisationId} whole={whole} guide={guide} />
      <VoidStep key={whole.id} organisationId={organisationId} caseId={whole.id} entryId={whole.ownEntryId} Form={CaseForm} />
      <Suspense>{whole.certified === true && <CertificatePart organisationId={organisationId} whole={whole} />}</Suspense>
      <Suspense>
        {isElection(whole.procedure) && <ElectionPart organisationId={organisationId} whole={whole} PlaceLink={PlaceLink} />}
      </Suspense>
      {isOwn && !isElection(whole.procedure) && openingFields.length > 0 && !openingFields.some(([, { type }]) => type === 'own') && (
        <p>
          <Button onClick={() => setCopying(true)}>{t('console.cases.another')}</Button>
        </p>
      )}
      {opening !== undefined && (
        <>
          <FormAnswers guide={guide} form={opening.form} answers={prefillFromEntries(guide, entries, opening.form)} />
          <Attachments
            answers={latestFormAnswers(entries, opening.form)}
            fetch={(fileId) => callForFile(getCaseFile, { params: { organisationId, caseId: whole.id, fileId } })}
          />
          {typeof report === 'string' && (
            <Link href={`/reports?view=all&q=${encodeURIComponent(report)}`}>{t('console.cases.whistled')}</Link>
          )}
          {about !== undefined && (
            <Button type="link" onClick={() => address.set({ case: about.entryId })}>
              {t('console.cases.complainedOf')}
            </Button>
          )}
          {whole.procedure === 'complaint' && <RevealReporter organisationId={organisationId} caseId={whole.id} />}
          {hasApplicant && <RevealNumbers organisationId={organisationId} whole={whole} guide={guide} />}
        </>
      )}
      {guide.local && <PublicComments about={whole.id} className="last-word" />}
      {whole.clocks.map(({ words, sentence }) => (
        <p key={words.zh} className="quiet">
          {localize(words)}：{localize(sentence)}
        </p>
      ))}
      <h3>{t('console.cases.happened')}</h3>
      <ol className="time-line follows">
        {entries
          .map((entry, i) => ({ entry, i }))
          .toReversed()
          .map(({ entry, i }) => (
            <li key={entry.id}>
              <b>{localize(entry.words)}</b>{' '}
              <span className="quiet">{[formatEntryTime(guide, entry), localize(entry.by)].join(' · ')}</span>{' '}
              {!recentEntries.some((one) => one.entry === entry) && <AnswerRows rows={timelineRows(i)} />}
              {entry.voided && <FormAnswers guide={guide} {...entry.voided} />}
              {(entry.paper !== null || (entry === opening && hasApplicant && kindOf(whole.procedure) !== 'past')) && (
                <DocumentLink
                  organisationId={organisationId}
                  caseId={whole.id}
                  entryId={entry.id}
                  name={entry.paper === null ? t('console.cases.receipt') : localize(entry.paper)}
                />
              )}
            </li>
          ))}
      </ol>
      <p className="quiet">{numberInParts(whole.number)}</p>
      <ErasePersonalData organisationId={organisationId} whole={whole} />
    </div>
  )
}

function FormAnswers({ guide, form, answers }: { guide: Guide; form: string | null; answers: Answers }) {
  const localize = useLocalize()
  return <AnswerRows rows={formatCaseAnswers(formOf(guide, form), answers, localize)} />
}

const AnswerRows = ({ rows }: { rows: readonly [question: string, answer: string][] }) =>
  rows.length === 0 ? null : <DescriptionList facts={rows} />

/** Reveals masked numbers. The request carries a purpose for the audit log. */
function RevealNumbers({ organisationId, whole, guide }: { organisationId: string; whole: CaseDetail; guide: Guide }) {
  const t = useT()
  const localize = useLocalize()
  const reading = useAction(revealCase)
  const [answers, setAnswers] = useState<Answers>()
  if (answers !== undefined) {
    const numbers = formatCaseAnswers(formOf(guide, guide.opens), answers, localize).filter(([, answer]) =>
      /\d{10}/.test(answer.replaceAll(' ', '')),
    )
    return (
      <p>
        {t('console.cases.inFull')} <b>{numbers.map(([, answer]) => answer).join(' · ')}</b>
      </p>
    )
  }
  return (
    <p>
      <Button
        type="link"
        loading={reading.busy}
        onClick={() => {
          reading.run({ params: { organisationId, caseId: whole.id }, purpose: t('console.cases.purpose') }).then(
            (read) => setAnswers(read.answers),
            () => {},
          )
        }}
      >
        {t('console.cases.reveal')}
      </Button>
    </p>
  )
}

/** Lets the office that holds the case file erase its personal data after the case is closed. */
function ErasePersonalData({ organisationId, whole }: { organisationId: string; whole: CaseDetail }) {
  const t = useT()
  const language = useLanguage()
  const erasing = useAction(eraseCase)
  const [isOpen, setOpen] = useState(false)
  const draft = useDraft(`erase.${whole.id}`, { purpose: '' })
  const [gone, setGone] = useState<string>()
  if (whole.personal === 'erased') {
    return (
      <p role="status">
        {t('console.cases.erased')} {gone !== undefined && t('console.cases.eraseGone', { day: formatDate(gone, language) })}
      </p>
    )
  }
  if (whole.erasableOn !== undefined)
    return <p className="quiet">{t('console.cases.retained', { day: formatDate(whole.erasableOn, language) })}</p>
  if (whole.personal === 'kept') return null
  if (!isOpen) {
    return (
      <Button type="link" danger onClick={() => setOpen(true)}>
        {t('console.cases.erase')}
      </Button>
    )
  }
  return (
    <Form
      layout="compact"
      draft={draft}
      fields={{ purpose: { type: 'text', label: t('console.cases.eraseWhy'), longest: 200, wide: true } }}
      ready={draft.value.purpose.trim() !== ''}
      action={erasing}
      submitLabel={t('console.cases.eraseSure')}
      danger
      onSend={({ purpose }) => erasing.run({ params: { organisationId, caseId: whole.id }, purpose })}
      onDone={(done) => setGone(done.gone)}
      onLeave={() => setOpen(false)}
    />
  )
}

function DocumentLink({
  organisationId,
  caseId,
  entryId,
  name,
}: {
  organisationId: string
  caseId: string
  entryId: string
  name: string
}) {
  const input = { params: { organisationId, caseId, entryId } }
  return (
    <a
      href={buildApiUrl(getCasePaper, input)}
      onClick={(event) => {
        event.preventDefault()
        void callForFile(getCasePaper, input).then(openFile)
      }}
    >
      {name}
    </a>
  )
}
