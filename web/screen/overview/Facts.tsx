import { useT } from '../../shared/i18n.ts'
import { thisMonth } from '../gathering/month.ts'
import { formatCount } from '../../shared/portal/overview/figures.ts'
import type { Overview } from '../../shared/portal/overview/figures.ts'
import type { Metric } from './metrics.ts'

interface FactsProps {
  overview: Overview
  open: Metric | null
  onOpen: (opening: Metric) => void
}

/** Summary row with today's activity and the size of the organisation. Selecting a figure opens its details. */
export function Facts({ overview, open, onOpen }: FactsProps) {
  const t = useT()
  const { begun, signIns, branches, members, floating } = overview.measures
  const facts = [
    ['todayGatherings', formatCount(begun)],
    ['todaySignIns', formatCount(signIns)],
    ['branches', formatCount(branches)],
    ['members', formatCount(members)],
    ['floating', floating === null ? null : formatCount(floating)],
  ] as const
  return (
    <section className="figures" aria-label={t('screen.facts.title')}>
      {overview.month !== thisMonth() && <span className="quiet">{t('screen.facts.now')}</span>}
      {facts.map(([opening, value]) => (
        <button
          key={opening}
          type="button"
          aria-expanded={open === opening}
          onClick={() => onOpen(opening)}
          data-testid={`fact-${opening}`}
        >
          {value === null ? (
            <span className="quiet">{t('screen.floatingFew')}</span>
          ) : (
            <>
              <b>{value}</b> {t(`screen.unit.${opening}`)}
            </>
          )}
        </button>
      ))}
    </section>
  )
}
