/**
 * Annual ledger (年度台账) of one floating member: participation, duty status and reports. The member, the home and the host see the same
 * data.
 */
import { LeftOutlined, PrinterOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { Link } from 'wouter'
import type { z } from 'zod'
import { getRegistration } from '#contract/party-life/floating'
import { type Credit as CreditShape, getLedger, putOpinion, type YearLedger } from '#contract/party-life/participations'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { printView } from '../../../shared/print.ts'
import { periodNameWithYear } from '../../../shared/period.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useToday } from '../../ui/field/today.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { useToast } from '../../ui/toast.tsx'
import { StatusBadge, type Tone } from '../../ui/list/StatusBadge.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { RuleExplanation } from '../../ui/list/RuleExplanation.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { useParticipationColumns } from './Participations.tsx'
import { defaultSideOf, pathToRegistration, sides } from './sections.ts'

type LedgerData = z.output<typeof YearLedger>
type Credit = z.output<typeof CreditShape>

const creditTones: Record<Credit['credit'], Tone> = {
  MET_AT_HOME: 'ok',
  MET_AT_HOST: 'ok',
  EXCUSED: 'calm',
  OPEN: 'wait',
  NOT_YET: 'calm',
}

export function Ledger({ organisation, registrationId }: { organisation: Organisation; registrationId: string }) {
  const t = useT()
  const address = useUrlState()
  const side = sides.find((each) => each === address.get('side')) ?? defaultSideOf(organisation)
  const thisYear = useToday().slice(0, 4)
  const params = { organisationId: organisation.id, registrationId }
  const registration = useOperation(getRegistration, { params })
  const firstYear = Number((registration.data?.outOn ?? thisYear).slice(0, 4))
  const years = Array.from({ length: Math.max(1, Number(thisYear) - firstYear + 1) }, (_, n) => String(Number(thisYear) - n))
  const year = years.find((each) => each === address.get('year')) ?? thisYear
  const request = useOperation(getLedger, { params: { ...params, year } })
  return (
    <div className="page stack">
      <Link className="back" href={pathToRegistration(organisation.id, side, registrationId)}>
        <LeftOutlined aria-hidden /> {t('console.floating.backToList')}
      </Link>
      <div className="toolbar">
        <NativeSelect
          aria-label={t('console.floating.took.year')}
          value={year}
          options={years}
          nameOf={(each) => t('console.papers.yearOf', { year: each })}
          onChoose={(each) => address.set({ year: each })}
        />
        <span className="toolbar-end">
          <Button icon={<PrinterOutlined aria-hidden />} onClick={printView}>
            {t('console.print')}
          </Button>
        </span>
      </div>
      <QueryBoundary request={request}>
        {(ledger) => (
          <LedgerContent
            key={ledger.year}
            organisationId={organisation.id}
            registrationId={registrationId}
            ledger={ledger}
            isHost={registration.data?.may.includes('ASSIGN') ?? false}
          />
        )}
      </QueryBoundary>
    </div>
  )
}

interface LedgerContentProps {
  organisationId: string
  registrationId: string
  ledger: LedgerData
  isHost: boolean
}

function LedgerContent({ organisationId, registrationId, ledger, isHost }: LedgerContentProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const creditColumns = useCreditColumns()
  const participationColumns = useParticipationColumns()
  return (
    <article className="sheet card">
      <h3>{t('console.floating.ledger.title', { name: ledger.name, year: ledger.year })}</h3>
      <p className="quiet">{t('console.floating.ledger.between', { home: ledger.homeName, host: ledger.hostName || '—' })}</p>
      <p>{localize(ledger.dues)}</p>
      <section aria-labelledby="credits">
        <h4 id="credits">{t('console.floating.ledger.credits')}</h4>
        {ledger.credits.length === 0 ? (
          <p className="quiet">{t('console.floating.ledger.noCredits')}</p>
        ) : (
          [...Map.groupBy(ledger.credits, ({ ruleId }) => ruleId)].map(([ruleId, credits]) => (
            <section key={ruleId} aria-label={credits[0]?.ruleName ?? ruleId}>
              <h5>{credits[0]?.ruleName}</h5>
              <DataTable label={credits[0]?.ruleName ?? ruleId} columns={creditColumns} rows={credits} idOf={({ period }) => period} />
              <RuleExplanation ruleId={ruleId} />
            </section>
          ))
        )}
      </section>
      <section aria-labelledby="took">
        <h4 id="took">{t('console.floating.ledger.took', { count: ledger.participations.length })}</h4>
        {ledger.participations.length === 0 ? (
          <p className="quiet">{t('console.floating.ledger.tookNothing')}</p>
        ) : (
          <DataTable
            label={t('console.floating.section.participations')}
            columns={participationColumns.filter(({ key }) => key !== 'name' && key !== 'home')}
            rows={ledger.participations}
            idOf={({ id }) => id}
          />
        )}
      </section>
      <section aria-labelledby="reports">
        <h4 id="reports">{t('console.floating.ledger.reports')}</h4>
        {ledger.reports.length === 0 && <p className="quiet">{t('console.floating.ledger.noReports')}</p>}
        {ledger.reports.map((report) => (
          <div key={`${report.on}${report.text}`}>
            <p className="quiet">{formatDate(report.on, language)}</p>
            <p className="prose">{report.text}</p>
          </div>
        ))}
      </section>
      <section aria-labelledby="opinion">
        <h4 id="opinion">{t('console.floating.ledger.opinion')}</h4>
        {ledger.opinion !== null ? (
          <>
            <p className="prose">{ledger.opinion.text}</p>
            <p className="quiet">
              {ledger.opinion.hostName} · {ledger.opinion.byName} · {formatDateTime(ledger.opinion.at, language)}
            </p>
          </>
        ) : (
          !isHost && <p className="quiet">{t('console.floating.ledger.noOpinion')}</p>
        )}
        {isHost && <OpinionForm organisationId={organisationId} registrationId={registrationId} ledger={ledger} />}
      </section>
    </article>
  )
}

function useCreditColumns(): Column<Credit>[] {
  const t = useT()
  const localize = useLocalize()
  return [
    {
      key: 'period',
      title: t('console.floating.ledger.period'),
      cell: ({ period }) => (period === '-' ? t('console.duties.standing') : periodNameWithYear(period, t)),
    },
    {
      key: 'state',
      title: t('console.floating.state'),
      cell: ({ credit }) => <StatusBadge tone={creditTones[credit]}>{t(`console.floating.ledger.credit.${credit}`)}</StatusBadge>,
    },
    { key: 'because', title: t('console.floating.ledger.because'), cell: ({ sentence }) => localize(sentence) },
  ]
}

/** Edits the host's yearly opinion for the review at the home branch. The host can correct it until the review. */
function OpinionForm({ organisationId, registrationId, ledger }: Omit<LedgerContentProps, 'isHost'>) {
  const t = useT()
  const toast = useToast()
  const { year, name, homeName, opinion, opinionVersion } = ledger
  const writing = useAction(putOpinion)
  const draft = useDraft(`float.opinion.${registrationId}.${year}`, { text: opinion?.text ?? '', version: opinionVersion })
  return (
    <Form
      draft={draft}
      fields={{
        text: {
          type: 'text',
          label: t('console.floating.ledger.writeOpinion'),
          hint: t('console.floating.ledger.opinionHint'),
          wide: true,
          longest: 1000,
          lines: 4,
        },
      }}
      ready={draft.value.text.trim() !== '' && draft.changed}
      action={writing}
      onSend={(body) => writing.run({ params: { organisationId, registrationId, year: String(year) }, body })}
      onDone={() => toast(t('console.floating.ledger.opinionSaved', { name }))}
      submitLabel={t('console.floating.ledger.sendOpinion', { home: homeName })}
    />
  )
}
