/**
 * Study ledger (学习台账): the member's collective study hours for a year, calculated from confirmed gatherings, and the hours still
 * required.
 */
import { useState } from 'react'
import { Link } from 'wouter'
import { getMyLedger, getMyLedgerPaper, studyForms } from '#contract/party-life/study'
import { callForFile } from '../../../shared/client.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { keepFile, useFile } from '../../../shared/download.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { showShortDay, thisYear } from '../../ui/days.ts'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { Why } from '../../ui/Why.tsx'
import { ErrorMessage } from '../../ui/Wrong.tsx'
import { YearChoice } from '../../ui/YearChoice.tsx'
import { showHours } from './words.ts'
import './study.css'

export function Ledger() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const now = thisYear()
  const years = [now, String(Number(now) - 1)]
  const [year, setYear] = useState(now)
  const [asking, setAsking] = useState(false)
  const request = useOperation(getMyLedger, { query: { year } })
  return (
    <Page title={t('mobile.study.ledger')} back="/study">
      <YearChoice year={year} years={years} onChange={setYear} />
      <QueryBoundary asked={request}>
        {(ledger) => (
          <>
            <section className="card" aria-label={t('mobile.study.ledger')}>
              <p className="study-hours">
                <b>{showHours(ledger.learning.tenths)}</b> / {showHours(ledger.learning.requiredTenths)} {t('mobile.study.hours')}
              </p>
              <p>{localize(ledger.learning.sentence)}</p>
              <button type="button" className="text more" onClick={() => setAsking(true)}>
                {t('mobile.duty.why')}
              </button>
              <ReadAloud text={localize(ledger.learning.sentence)} />
            </section>
            {ledger.items.length === 0 ? (
              <Empty text={t('mobile.study.ledgerEmpty')} />
            ) : (
              <ul className="rows card">
                {ledger.items.map((row) => (
                  <li key={row.gatheringId}>
                    <Link href={`/meetings/${row.organisationId}/${row.gatheringId}`}>
                      <span>
                        {row.studied.length === 0 ? row.title : row.studied.join(t('mobile.study.and'))}
                        <small>
                          {showShortDay(row.heldOn, language)} · {row.title}
                          {row.training ? ` · ${t(studyForms.words.TRAINING)}` : ''}
                        </small>
                      </span>
                      <b>{t('mobile.study.minutes', { minutes: row.minutes })}</b>
                    </Link>
                  </li>
                ))}
              </ul>
            )}
            <Paper year={year} />
            <p className="quiet">{t('mobile.study.ledgerNote')}</p>
            {asking && <Why ruleId={ledger.learning.ruleId} sentence={ledger.learning.sentence} onClose={() => setAsking(false)} />}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

/** Downloads the ledger as an A4 PDF. */
function Paper({ year }: { year: string }) {
  const t = useT()
  const { take, taking, problem } = useFile(
    (of: string) => callForFile(getMyLedgerPaper, { query: { year: of } }),
    (paper) => keepFile(new File([paper], t('mobile.study.paperName', { year }), { type: paper.type })),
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
