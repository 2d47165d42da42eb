/**
 * External audit witness (审计见证), which detects changes to the audit log. Shows its status, verification reports and a printable
 * checkpoint.
 */
import { PrinterOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { Link } from 'wouter'
import type { z } from 'zod'
import { auditFaults, type AuditReport, type AuditWitness, getWitness, verifyAudit } from '#contract/portal/audit'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { printView } from '../../../../shared/print.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'
import { StatusBadge, type Tone } from '../../../ui/list/StatusBadge.tsx'
import { pageTitle, pathOf } from '../../../ui/navigation.ts'

type Witness = z.output<typeof AuditWitness>
type Report = z.output<typeof AuditReport>

/** Kinds of finding whose audit rows still exist and can be linked. */
const linkableFindings: readonly Report['findings'][number]['what'][] = ['ROW_CHANGED', 'ROW_INSERTED', 'NOT_WITNESSED']
const fastPollMilliseconds = 1000
const pollMilliseconds = 30_000
const tones: Record<Witness['state'], Tone> = { HERE: 'ok', AWAY: 'bad', NONE: 'bad' }

export function WitnessPart() {
  const request = useOperation(getWitness, {}, { refetchInterval: pollMilliseconds })
  // Poll faster while a verification is running.
  useOperation(getWitness, {}, { refetchInterval: fastPollMilliseconds, enabled: (request.data?.verifying ?? null) !== null })
  return (
    <div className="page">
      <QueryBoundary request={request}>{(witness) => <WitnessStatus witness={witness} />}</QueryBoundary>
    </div>
  )
}

function WitnessStatus({ witness }: { witness: Witness }) {
  const t = useT()
  const { run, busy, problem } = useAction(verifyAudit)
  const { state, why, verifying, end, reports } = witness
  return (
    <div className="stack cards reading">
      <section>
        <h2>{t(pageTitle('witness'))}</h2>
        <p>
          <StatusBadge tone={tones[state]}>
            <span>{t(`console.audit.state.${state}`)}</span>
          </StatusBadge>
        </p>
        {why !== null && <p className="quiet">{why}</p>}
        <p className="quiet">{t('console.audit.witnessNote')}</p>
        <div className="buttons">
          <Button
            type="primary"
            loading={busy || verifying !== null}
            disabled={state !== 'HERE'}
            onClick={() => void run({}).catch(() => {})}
          >
            {t('console.audit.verify')}
          </Button>
          {verifying !== null && (
            <span role="status">
              <progress value={verifying.done} max={Math.max(1, verifying.of)} aria-label={t('console.audit.verify')} />{' '}
              {t('console.audit.progress', verifying)}
            </span>
          )}
        </div>
        <FormError problem={problem} />
      </section>
      <section aria-label={t('console.audit.reports')}>
        <h2>{t('console.audit.reports')}</h2>
        {reports.length === 0 ? (
          <Empty text={t('console.audit.noReports')} />
        ) : (
          reports.map((report) => <VerificationReport key={report.at} report={report} />)
        )}
      </section>
      {end !== null && <PrintableCheckpoint end={end} />}
    </div>
  )
}

function VerificationReport({ report }: { report: Report }) {
  const t = useT()
  const language = useLanguage()
  const { at, checked, cycleNights, explained, findings } = report
  return (
    <article className="witness-report">
      <p>
        <StatusBadge tone={findings.length === 0 ? 'ok' : 'bad'}>
          <span>
            {t(findings.length === 0 ? 'console.audit.sound' : 'console.audit.unsound', {
              at: formatDateTime(at, language),
              checked,
              count: findings.length,
            })}
          </span>
        </StatusBadge>
      </p>
      {cycleNights !== undefined && <p className="quiet">{t('console.audit.partial', { nights: cycleNights })}</p>}
      {explained > 0 && <p className="quiet">{t('console.audit.explained', { count: explained })}</p>}
      {findings.map((finding) => (
        <details className="inset" key={`${finding.what} ${finding.from}`}>
          <summary>
            <b>{t(auditFaults.words[finding.what])}</b>{' '}
            {finding.from !== null && t(finding.from === finding.to ? 'console.audit.number' : 'console.audit.numbers', finding)}
            {finding.rows.length > 0 && ` · ${t('console.audit.count', { count: finding.count })}`}
          </summary>
          <p className="quiet">{t(`console.audit.meaning.${finding.what}`)}</p>
          <ul>
            {finding.strange?.map((what) => (
              <li key={what}>
                <code>{what}</code>
              </li>
            ))}
            {finding.rows.map((row) => (
              <li key={row.id}>
                {formatDateTime(row.at, language)}{' '}
                {linkableFindings.includes(finding.what) ? (
                  <Link href={`${pathOf('entries', '')}?members=1&entry=${row.transaction}~${row.id}`}>
                    <code>{row.id}</code>
                  </Link>
                ) : (
                  <code>{row.id}</code>
                )}
              </li>
            ))}
          </ul>
        </details>
      ))}
    </article>
  )
}

/** Shows the signed checkpoint. A printed copy can later prove that the journal before this point was changed. */
function PrintableCheckpoint({ end }: { end: NonNullable<Witness['end']> }) {
  const t = useT()
  return (
    <section aria-label={t('console.audit.paper')}>
      <h2>{t('console.audit.paper')}</h2>
      <p className="quiet">{t('console.audit.paperNote')}</p>
      <DescriptionList
        facts={[
          [t('console.audit.endNumber'), end.number],
          [t('console.audit.endHash'), <code key="hash">{end.hash}</code>],
          [t('console.looked.at'), <code key="at">{end.at}</code>],
          [t('console.audit.witnessSignature'), <code key="signature">{end.signature}</code>],
          [t('console.audit.witnessKey'), <code key="witness">{end.witnessKey}</code>],
          [t('console.audit.platformSignature'), <code key="platform">{end.platformSignature}</code>],
          [t('console.audit.platformKey'), <code key="key">{end.platformKey}</code>],
        ]}
      />
      <div className="buttons">
        <Button icon={<PrinterOutlined aria-hidden />} onClick={printView}>
          {t('console.print')}
        </Button>
      </div>
    </section>
  )
}
