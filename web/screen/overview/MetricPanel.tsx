import { useEffect, useRef } from 'react'
import { figureLabels } from '#contract/data/figures'
import { measures as defined } from '#contract/portal/measures'
import { dayOf, formatDate, formatDateTime } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { MonthlyChart } from './MonthlyChart.tsx'
import { Gatherings } from '../gathering/Gatherings.tsx'
import { thisMonth } from '../gathering/month.ts'
import { ScreenLink } from '../steer/ScreenLink.tsx'
import { Duties } from './Duties.tsx'
import { formatCount, remainderOfMonth } from '../../shared/portal/overview/figures.ts'
import type { Overview } from '../../shared/portal/overview/figures.ts'
import { GatheringsByKind } from './GatheringsByKind.tsx'
import { contributionOf, isMonthly, isToday, labelOf } from './metrics.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import type { Metric } from './metrics.ts'
import { DutyProgress } from './DutyProgress.tsx'

interface MetricPanelProps {
  opening: Metric
  overview: Overview
  onClose: () => void
}

/** Detail panel for a figure: definition, calculation, source, data age and breakdown. */
export function MetricPanel({ opening, overview, onClose }: MetricPanelProps) {
  const t = useT()
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  const name = isMonthly(opening) ? t(labelOf(opening, overview.month === thisMonth())) : t(`screen.unit.${opening}`)
  return (
    <section className="opening" aria-label={name} data-opening={opening}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {isMonthly(opening) && name} <b>{formatMetricValue(opening, overview) ?? t('screen.floatingHidden')}</b>{' '}
          {!isMonthly(opening) && name}
        </h2>
        <button type="button" onClick={onClose}>
          {t('screen.opening.close')}
        </button>
      </header>
      <div className="opening-about">
        <MetricDefinition opening={opening} overview={overview} />
        {isMonthly(opening) && <MonthlyChart figure={opening} overview={overview} />}
      </div>
      <div className="opening-rows">
        {opening === 'duties' && <DutyProgress organisationId={overview.organisationId} month={overview.month} />}
        {opening === 'gatherings' && <GatheringsByKind measures={overview.measures} />}
        {!isToday(opening) && overview.children.length > 0 && <BreakdownTable opening={opening} overview={overview} />}
        <Records opening={opening} overview={overview} />
      </div>
    </section>
  )
}

function formatMetricValue(opening: Metric, overview: Overview): string | null {
  const { measures } = overview
  if (isToday(opening)) return formatCount(opening === 'todayGatherings' ? measures.begun : measures.signIns)
  return contributionOf(opening, overview).value ?? (opening === 'floating' ? null : '—')
}

function MetricDefinition({ opening, overview }: Omit<MetricPanelProps, 'onClose'>) {
  const t = useT()
  const language = useLanguage()
  const { value, arithmetic } = contributionOf(opening, overview)
  const { at } = overview.asOf
  const facts = [
    ['definition', t(`screen.define.${opening}`)],
    ['arithmetic', arithmetic === null || value === null ? t('screen.opening.counted') : `${arithmetic} = ${value}`],
    [
      'scope',
      `${t('screen.opening.scopeText', { name: placeName(overview.name) })} · ${isToday(opening) ? formatDate(at, language) : overview.month}`,
    ],
    ['source', t(isMonthly(opening) || isToday(opening) ? 'screen.opening.fromRecords' : 'screen.opening.fromRegister')],
    ['freshness', t('screen.opening.freshnessText', { time: formatDateTime(at, language) })],
  ] as const
  return (
    <dl className="facts">
      {facts.map(([term, text]) => (
        <div key={term}>
          <dt>{t(`screen.opening.${term}`)}</dt>
          <dd>{text}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Lists the records behind a figure, using its measure's query. Members are only counted, never listed. */
function Records({ opening, overview: { organisationId, month, asOf } }: Omit<MetricPanelProps, 'onClose'>) {
  const t = useT()
  // `ASKED` selects met, open and missed duties, which matches the percentage's denominator.
  if (opening === 'duties') return <Duties organisationId={organisationId} query={{ endsIn: month, state: 'ASKED', reach: 'below' }} />
  if (!isMonthly(opening) && !isToday(opening)) return null
  const { query } = defined[isToday(opening) ? 'begun' : 'gatherings'].lists({ organisationId, month, day: dayOf(new Date(asOf.at)) })
  return <Gatherings organisationId={organisationId} query={query} title={t('screen.opening.records')} showBranch />
}

function BreakdownTable({ opening, overview }: Omit<MetricPanelProps, 'onClose'>) {
  const t = useT()
  const rows = overview.children.map((child) => ({ ...child, ...contributionOf(opening, child) }))
  const remainder = contributionOf(opening, remainderOfMonth(overview))
  const showsCalculation = [...rows, remainder].some(({ arithmetic }) => arithmetic !== null)
  return (
    <ScrollRegion className="rows" label={t('screen.opening.rows')}>
      <h2>{t('screen.opening.rows')}</h2>
      <table>
        <caption>{t('screen.opening.order')}</caption>
        <thead>
          <tr>
            <th scope="col">{t('screen.opening.organisation')}</th>
            {showsCalculation && <th scope="col">{t('screen.opening.working')}</th>}
            <th scope="col">{t('screen.opening.value')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ organisationId, name, value, arithmetic }) => (
            <tr key={organisationId}>
              <th scope="row">
                <ScreenLink to={`/o/${organisationId}`} way={organisationId}>
                  {placeName(name)}
                </ScreenLink>
              </th>
              {showsCalculation && <td className="quiet">{arithmetic ?? ''}</td>}
              <td>{value ?? (opening === 'floating' ? t('screen.floatingHidden') : '—')}</td>
            </tr>
          ))}
          {remainder.value !== null && remainder.value !== '0' && (
            <tr>
              <th scope="row">{t(figureLabels.remainder)}</th>
              {showsCalculation && <td className="quiet">{remainder.arithmetic}</td>}
              <td>{remainder.value}</td>
            </tr>
          )}
        </tbody>
      </table>
    </ScrollRegion>
  )
}
