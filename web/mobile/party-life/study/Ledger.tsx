/**
 * Study ledger (学习台账): the member's collective study hours for a year, calculated from gatherings and classes, and the hours still
 * required.
 */
import { useState } from 'react'
import { Link } from 'wouter'
import { getMyLedger, getMyLedgerPaper, studyForms } from '#contract/party-life/study'
import { callForFile } from '../../../shared/client.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { saveToDownloads, useFileDownload } from '../../../shared/download.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { formatShortDay, thisYear } from '../../ui/days.ts'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { RuleSheet } from '../../ui/RuleSheet.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { Section } from '../../ui/Section.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { YearChoice } from '../../ui/YearChoice.tsx'
import { formatStudyHours } from './format.ts'
import './study.css'

export function Ledger() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const now = thisYear()
  const years = [now, String(Number(now) - 1)]
  const [year, setYear] = useState(now)
  const [isRuleOpen, setRuleOpen] = useState(false)
  const request = useOperation(getMyLedger, { query: { year } })
  return (
    <Page title={t('mobile.study.ledger')} back="/study">
      <YearChoice year={year} years={years} onChange={setYear} />
      <QueryBoundary request={request}>
        {(ledger) => (
          <>
            <section className="card" aria-label={t('mobile.study.ledger')}>
              <p className="study-hours">
                <b>{formatStudyHours(ledger.learning.tenths)}</b> / {formatStudyHours(ledger.learning.requiredTenths)}{' '}
                {t('mobile.study.hours')}
              </p>
              <p>{localize(ledger.learning.sentence)}</p>
              <button type="button" className="text more" onClick={() => setRuleOpen(true)}>
                {t('mobile.duty.why')}
              </button>
              <ReadAloud text={localize(ledger.learning.sentence)} />
            </section>
            {ledger.items.length + ledger.classes.length + (ledger.imported?.length ?? 0) === 0 ? (
              <Empty text={t('mobile.study.ledgerEmpty')} />
            ) : (
              <ul className="rows card">
                {ledger.classes.map((row) => (
                  <li key={row.caseId}>
                    <Link href={`/cases/${row.caseId}`}>
                      <span>
                        {row.title}
                        <small>
                          {formatShortDay(row.lastDay, language)} · {t(studyForms.words.TRAINING)}
                        </small>
                      </span>
                      <b>{t('mobile.study.minutes', { minutes: row.minutes })}</b>
                    </Link>
                  </li>
                ))}
                {ledger.items.map((row) => (
                  <li key={row.gatheringId}>
                    <Link href={`/meetings/${row.organisationId}/${row.gatheringId}`}>
                      <span>
                        {row.studied.length === 0 ? row.title : row.studied.join(t('mobile.study.and'))}
                        <small>
                          {formatShortDay(row.heldOn, language)} {row.title}
                          {row.training ? `，${t(studyForms.words.TRAINING)}` : ''}
                        </small>
                      </span>
                      <b>{t('mobile.study.minutes', { minutes: row.minutes })}</b>
                    </Link>
                  </li>
                ))}
                {ledger.imported?.map((row) => (
                  <li key={row.id}>
                    <div>
                      <span>
                        {row.title || t(studyForms.words[row.training ? 'TRAINING' : 'COLLECTIVE'])}
                        <small>
                          {row.period} · {t('shared.imported')}
                        </small>
                      </span>
                      <b>{t('mobile.study.minutes', { minutes: row.minutes })}</b>
                    </div>
                  </li>
                ))}
              </ul>
            )}
            {ledger.online.length > 0 && (
              <Section title={t('course.online', { hours: formatStudyHours(ledger.onlineTenths) })}>
                <LinkList
                  rows={ledger.online.map(({ packId, title, completedOn, minutes, isRequired }) => ({
                    href: `/study/${packId}`,
                    name: title,
                    note: [
                      formatShortDay(completedOn, language),
                      t('mobile.study.minutes', { minutes }),
                      t(isRequired ? 'course.required' : 'course.onlyMine'),
                    ].join(' · '),
                  }))}
                />
              </Section>
            )}
            <DownloadLedgerButton year={year} />
            <p className="quiet">{t('mobile.study.ledgerNote')}</p>
            {isRuleOpen && (
              <RuleSheet ruleId={ledger.learning.ruleId} sentence={ledger.learning.sentence} onClose={() => setRuleOpen(false)} />
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

/** Downloads the ledger as an A4 PDF. */
function DownloadLedgerButton({ year }: { year: string }) {
  const t = useT()
  const { take, taking, problem } = useFileDownload(
    (of: string) => callForFile(getMyLedgerPaper, { query: { year: of } }),
    (pdf) => saveToDownloads(new File([pdf], t('mobile.study.paperName', { year }), { type: pdf.type })),
  )

  return (
    <>
      <ErrorMessage problem={problem} />
      <button type="button" className="button outline wide" disabled={taking !== undefined} onClick={() => take(year)}>
        {t('mobile.study.paper')}
      </button>
    </>
  )
}
