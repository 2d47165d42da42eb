/** Shows a case's status and history. Used both for signed-in users and for tracking by case number. */
import { listMyCases, numberInParts } from '#contract/core/cases'
import { lazy, type ReactNode, Suspense } from 'react'
import { Link, useSearch } from 'wouter'
import { Attachments } from '../../../shared/core/cases/Attachments.tsx'
import { isAboutMember } from '../../../shared/core/cases/membership.ts'
import {
  formatAgreedDetails,
  formatCaseAnswers,
  type CaseDetail,
  findComplaintTarget,
  formOf,
  type Guide,
  formatEntryTime,
} from '../../../shared/core/cases/caseAnswers.ts'
import type { Problem } from '../../../shared/client.ts'
import { formatDate, formatDeadline } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useLargeText } from '../../../shared/appearance.ts'
import { useOperation } from '../../../shared/query.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { Facts } from '../../ui/Facts.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { LatestReply } from './LatestReply.tsx'

const CertificateCard = lazy(async () => ({ default: (await import('./CertificateCard.tsx')).CertificateCard }))

interface CaseStatusViewProps {
  whole: CaseDetail
  /** The procedure's form definitions; undefined while loading. */
  guide: Guide | undefined
  /** Returns the path of a step's form. */
  stepAt: (step: string) => string
  /** Returns the path of one part of a life-event bundle (一件事). */
  partAt: (part: { id: string; number: string }) => string
  /** Submits a step that has no form with a single tap. Used in time-critical procedures. */
  atOnce?: { take: (step: string) => void; busy: boolean; problem: Problem | null }
  /** Fetches the document that an entry produced. */
  paper: (entryId: string) => Promise<File>
  /** Fetches an attachment. */
  file?: (fileId: string) => Promise<File>
  /** The receipt code, if the case was opened with one. */
  secret?: string
  /** Rendered between the status and the history. */
  afterwards?: ReactNode
  children?: ReactNode
}

export function CaseStatusView({ whole, guide, stepAt, partAt, atOnce, paper, file, secret, afterwards, children }: CaseStatusViewProps) {
  const t = useT()
  const localize = useLocalize()
  const isLargeText = useLargeText()
  const language = useLanguage()
  const download = useFileDownload(paper)
  const { stateWords, end, waitsFor, agreed, clocks, entries, number, steps, organisationId } = whole
  const waitsForUser = waitsFor.some(({ yours }) => yours)
  // With parallel handlers, show the user's own progress instead of the slowest handler's.
  const heading = localize(waitsFor.find(({ yours }) => yours)?.stands ?? stateWords)
  const waits = waitsFor
    .toSorted((a, b) => Number(b.yours) - Number(a.yours))
    .map(({ name, stands = stateWords, due, time, late, yours }) => {
      const day = due === null ? '' : formatDeadline(due, time, language)
      const line = yours
        ? t(due === null ? 'mobile.services.yourTurn' : 'mobile.services.yourTurnBy', { day })
        : t(due === null ? 'mobile.services.with' : 'mobile.services.withUntil', { name: localize(name), day })
      return {
        line: localize(stands) === heading ? line : `${localize(stands)} · ${line}`,
        late: late === true ? t('shared.turn.late') : '',
      }
    })
  // A case that an office opens for its own area has no applicant.
  const isApplied = organisationId === null && guide?.own !== null
  const isOwn = !new URLSearchParams(useSearch()).has('of')
  const mayComplain = isOwn && isApplied && number !== '' && guide?.of === 'place' && !guide.voluntary && guide.code !== 'service-complaint'
  // The bureau can read the original case only while the complaint is open. A complaint's receipt code gives no access to it.
  const originalCase = secret === undefined ? findComplaintTarget(whole) : undefined
  const myCases = useOperation(listMyCases, {}, { enabled: isOwn && originalCase !== undefined }).data?.items
  const canReadOriginal = isOwn ? myCases?.some(({ id }) => id === originalCase?.entryId) === true : end === null
  // Show the key facts at the top for time-critical cases and for decisions about a member.
  const ofMember = isAboutMember(whole.procedure)
  const facts =
    guide !== undefined && (agreed || ofMember || (guide.byMinutes && !isApplied)) ? formatAgreedDetails(guide, entries, localize) : []
  return (
    <>
      <section className="card stands" aria-label={t('mobile.services.now')}>
        <h2>{heading}</h2>
        {waits.map(({ line, late }) => (
          <p key={line}>
            {line} {late !== '' && <span className="flag late">{late}</span>}
          </p>
        ))}
        {whole.warnings?.map((warning) => (
          <p key={warning.zh} className="late">
            {localize(warning)}
          </p>
        ))}
        {whole.notice && <p className="note">{localize(whole.notice)}</p>}
        {isOwn && whole.procedure === 'transfer' && whole.state === 'ACCEPTED' && <p className="lead">{t('mobile.members.report')}</p>}
        {isOwn && whole.procedure === 'talent' && whole.state === 'INSIDE' && <p>{t('mobile.services.judged')}</p>}
        {facts.length > 0 && <Facts rows={facts} />}
        {steps
          .filter(({ quiet }) => !quiet)
          .map(({ step, words, form }, n) => {
            const className = waitsForUser && n === 0 ? 'button wide' : 'button outline wide'
            // The next step's button appears in the same position, so ignore the second tap of a double tap.
            return form === null && atOnce !== undefined && guide?.byMinutes === true ? (
              <button
                key={step}
                type="button"
                className={className}
                disabled={atOnce.busy}
                onClick={({ detail }) => detail < 2 && atOnce.take(step)}
              >
                {localize(words)}
              </button>
            ) : (
              <Link key={step} href={stepAt(step)} className={className}>
                {localize(words)}
              </Link>
            )
          })}
        {atOnce !== undefined && <ErrorMessage problem={atOnce.problem} />}
        {clocks
          .filter(({ due }, n) => n === 0 || due !== null)
          .map(({ words, sentence, due }) => (
            <details key={words.zh}>
              <summary>{due === null ? t('mobile.services.howLong') : `${localize(words)} ${formatDate(due, language)}`}</summary>
              <p className="note">{localize(sentence)}</p>
            </details>
          ))}
        {isLargeText && (
          <ReadAloud
            text={[heading, ...waits.map(({ line, late }) => `${line}${late}`), ...facts.map((fact) => fact.join('：'))].join('\n')}
          />
        )}
      </section>
      <Suspense>{whole.certified === true && <CertificateCard whole={whole} secret={secret} paper={paper} />}</Suspense>
      <LinkList
        rows={(whole.parts ?? []).map((part) => ({ href: partAt(part), name: localize(part.words), note: localize(part.stateWords) }))}
      />
      {originalCase !== undefined && canReadOriginal && (
        <LinkList
          rows={[
            { href: partAt({ id: originalCase.entryId, number: '' }), name: t('mobile.services.complainedOf'), note: originalCase.name },
          ]}
        />
      )}
      {organisationId === null && !agreed && <LatestReply whole={whole} guide={guide} />}
      {end === 'refused' && isApplied && <p className="note">{t('mobile.services.remedy')}</p>}
      {afterwards}
      <section className="card" aria-labelledby="line">
        <h2 id="line">{t('mobile.services.happened')}</h2>
        <ol className="time-line follows">
          {entries.toReversed().map(({ id, step, words, by, on, answers, form, paper: documentName, at }) => (
            <li key={id}>
              <b>{localize(words)}</b>
              <small>{[formatEntryTime(guide, { on, at }), localize(by)].join(' · ')}</small>
              {number !== '' && (documentName !== null || (step === 'open' && isApplied)) && (
                <button type="button" className="text" disabled={download.taking !== undefined} onClick={() => download.take(id)}>
                  {documentName === null ? t('mobile.services.receipt') : localize(documentName)}
                </button>
              )}
              {guide !== undefined && formatCaseAnswers(formOf(guide, form), answers, localize).length > 0 && (
                <details open={whole.procedure !== 'election' && (waitsForUser || !(isApplied || ofMember))}>
                  <summary>{t('mobile.services.said')}</summary>
                  <Facts rows={formatCaseAnswers(formOf(guide, form), answers, localize)} />
                  {file !== undefined && <Attachments answers={answers} fetch={file} />}
                </details>
              )}
            </li>
          ))}
        </ol>
        <ErrorMessage problem={download.problem} />
      </section>
      {number !== '' && <p className="note">{t('mobile.services.number', { number: numberInParts(number) })}</p>}
      {children}
      {mayComplain && (
        <p className="note">
          <Link href={`/services/service-complaint/apply?area=${whole.areaCode}&number=${number}`}>{t('mobile.services.complain')}</Link>
        </p>
      )}
    </>
  )
}
