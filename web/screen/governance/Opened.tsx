import { useEffect, useRef } from 'react'
import { isAgency } from '#contract/roles'
import { showMoment } from '../../shared/dates.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import type { Post } from '../../shared/session.tsx'
import { type Figure, type Governance, hereOf, inDigits, isOfReports, measureOf, restOf, valueOf } from './lines.ts'
import { PlaceRows } from './Places.tsx'
import { CaseRecords, ReportRecords } from './Records.tsx'
import { useLineName } from './useLineName.ts'

interface OpenedProps {
  governance: Governance
  figure: Figure
  post: Post
  onClose: () => void
}

/** Detail panel for a figure: its definition, its breakdown, and the records that the user may see. */
export function Opened({ governance, figure, post, onClose }: OpenedProps) {
  const t = useT()
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  const name = `${useLineName(governance)(figure.line)} · ${t(measureOf(figure).words)}`
  const { organisationId, area, below, opensReports } = governance
  const value = valueOf(hereOf(governance), figure) ?? null
  const own = ownPart(governance, figure)
  // The count is the key, so that the list reloads when the count changes.
  const records = isOfReports(figure) ? (
    opensReports && value ? (
      <ReportRecords key={value} organisationId={post.organisationId} area={area?.code} view={figure.measure} />
    ) : null
  ) : own > 0 ? (
    <CaseRecords key={own} organisationId={organisationId} figure={figure} />
  ) : null
  return (
    <section className="opening" aria-label={name}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {name} <b>{inDigits(value)}</b>
        </h2>
        <button type="button" onClick={onClose}>
          {t('screen.opening.close')}
        </button>
      </header>
      <About governance={governance} figure={figure} post={post} />
      <div className="opening-rows">
        {below.length > 0 && <PlaceRows below={below} figures={[figure]} rest={restOf(governance, figure)} />}
        {records}
      </div>
    </section>
  )
}

/** Returns the number of cases in the user's own organisation tree. */
const ownPart = ({ own }: Governance, figure: Figure) => valueOf({ systems: own, reports: null }, figure) ?? 0

function About({ governance, figure, post }: Omit<OpenedProps, 'onClose'>) {
  const t = useT()
  const language = useLanguage()
  const { area, shortName, systems, opensReports, asOf } = governance
  const own = ownPart(governance, figure)
  const other = (valueOf(hereOf(governance), figure) ?? 0) - own
  const [party, offices] = (isAgency({ kind: post.organisationKind }) ? [other, own] : [own, other]).map(inDigits)
  const kinds = isOfReports(figure)
    ? []
    : (systems.find(({ code }) => code === figure.line)?.kinds ?? []).map(
        ({ words, figures }) => `${t(words)} ${inDigits(figures[figure.measure])}`,
      )
  const scope = isOfReports(figure)
    ? [t('screen.governance.where'), t('screen.governance.small'), opensReports ? '' : t('screen.governance.atCentre')]
    : area === null
      ? [t('screen.opening.scopeText', { name: shortName })]
      : [t('screen.governance.trees', { name: area.name, party, offices }), other > 0 ? t('screen.governance.theirs') : '']
  const facts = [
    ['definition', t(measureOf(figure).means)],
    ['arithmetic', kinds.length > 1 ? kinds.join(' + ') : t('screen.opening.counted')],
    ['scope', scope.join(language === 'zh' ? '' : ' ')],
    ['source', t(isOfReports(figure) ? 'screen.governance.fromReports' : 'screen.governance.fromCases')],
    ['freshness', t('screen.opening.freshnessText', { time: showMoment(asOf.at, language) })],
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
