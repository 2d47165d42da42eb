import { useEffect, useRef } from 'react'
import { isAgency } from '#contract/roles'
import { formatDateTime } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import type { Post } from '../../shared/session.tsx'
import {
  type Figure,
  type Governance,
  toAreaFigures,
  formatFigure,
  incidentsLine,
  isReportFigure,
  measureOf,
  countAtThisLevel,
  getFigureValue,
  getShownValue,
} from './lines.ts'
import { listChildAreas } from '../../shared/portal/overview/figures.ts'
import { ChildAreaTable } from './ChildAreas.tsx'
import { CaseRecords, IncidentRecords, ReportRecords } from './Records.tsx'
import { useLineName } from './useLineName.ts'

interface FigureDetailProps {
  governance: Governance
  figure: Figure
  post: Post
  onClose: () => void
}

/** Detail panel for a figure: its definition, its breakdown, and the records that the user may see. */
export function FigureDetail({ governance, figure, post, onClose }: FigureDetailProps) {
  const t = useT()
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  const name = `${useLineName(governance)(figure.line)} · ${t(measureOf(figure).words)}`
  const { organisationId, area, opensReports } = governance
  const below = listChildAreas(governance)
  const value = getFigureValue(toAreaFigures(governance), figure) ?? null
  const own = countInOwnTree(governance, figure)
  // The count is the key, so that the list reloads when the count changes.
  const records = isReportFigure(figure) ? (
    opensReports && value ? (
      <ReportRecords key={value} organisationId={post.organisationId} area={area?.code} view={figure.measure} />
    ) : null
  ) : figure.line === incidentsLine ? (
    value !== 0 && <IncidentRecords key={value} areaCode={area?.code} measure={figure.measure} />
  ) : own > 0 ? (
    <CaseRecords key={own} organisationId={organisationId} figure={figure} />
  ) : null
  return (
    <section className="opening" aria-label={name}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {name} <b>{formatFigure(getShownValue(toAreaFigures(governance), figure))}</b>
        </h2>
        <button type="button" onClick={onClose}>
          {t('screen.opening.close')}
        </button>
      </header>
      <FigureDefinition governance={governance} figure={figure} post={post} />
      <div className="opening-rows">
        {below.length > 0 && <ChildAreaTable below={below} figures={[figure]} rest={countAtThisLevel(governance, figure)} />}
        {records}
      </div>
    </section>
  )
}

/** Returns the number of cases in the user's own organisation tree. */
const countInOwnTree = ({ own }: Governance, figure: Figure) => getFigureValue({ systems: own, reports: null }, figure) ?? 0

function FigureDefinition({ governance, figure, post }: Omit<FigureDetailProps, 'onClose'>) {
  const t = useT()
  const language = useLanguage()
  const { area, shortName, systems, opensReports, asOf } = governance
  const own = countInOwnTree(governance, figure)
  const other = (getFigureValue(toAreaFigures(governance), figure) ?? 0) - own
  const [party, offices] = (isAgency({ kind: post.organisationKind }) ? [other, own] : [own, other]).map(formatFigure)
  const kinds = isReportFigure(figure)
    ? []
    : (systems.find(({ code }) => code === figure.line)?.kinds ?? []).map(
        ({ words, figures }) => `${t(words)} ${formatFigure(figures[figure.measure])}`,
      )
  const scope = isReportFigure(figure)
    ? [t('screen.governance.where'), t('screen.governance.small'), opensReports ? '' : t('screen.governance.atCentre')]
    : figure.line === incidentsLine
      ? [t('screen.governance.incidentScope')]
      : area === null
        ? [t('screen.opening.scopeText', { name: placeName(shortName) })]
        : [t('screen.governance.trees', { name: placeName(area.name), party, offices }), other > 0 ? t('screen.governance.theirs') : '']
  const source = isReportFigure(figure) ? 'fromReports' : figure.line === incidentsLine ? 'fromIncidents' : 'fromCases'
  const facts = [
    ['definition', t(measureOf(figure).means)],
    ['arithmetic', kinds.length > 1 ? kinds.join(' + ') : t('screen.opening.counted')],
    ['scope', scope.join(language === 'zh' ? '' : ' ')],
    ['source', t(`screen.governance.${source}`)],
    ['freshness', t('screen.opening.freshnessText', { time: formatDateTime(asOf.at, language) })],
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
