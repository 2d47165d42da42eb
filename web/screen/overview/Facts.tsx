import { useT } from '../../shared/i18n.ts'
import { thisMonth } from '../gathering/month.ts'
import { count } from './figures.ts'
import type { Overview } from './figures.ts'
import type { Opening } from './openings.ts'

interface FactsProps {
  overview: Overview
  open: Opening | null
  onOpen: (opening: Opening) => void
}

/** Summary row with today's activity and the size of the organisation. Selecting a figure opens its details. */
export function Facts({ overview, open, onOpen }: FactsProps) {
  const t = useT()
  const { begun, signIns, branches, members, floating } = overview.measures
  const facts = [
    ['todayGatherings', count(begun)],
    ['todaySignIns', count(signIns)],
    ['branches', count(branches)],
    ['members', count(members)],
    ['floating', floating === null ? null : count(floating)],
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
