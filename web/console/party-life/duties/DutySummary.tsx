import type { z } from 'zod'
import { dutyStates, type summariseDuties } from '#contract/party-life/duties'
import { useT } from '../../../shared/i18n.ts'
import { periodNameWithYear } from '../../../shared/period.ts'
import { useRuleName } from '../../../shared/party-life/duties/ruleName.ts'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { dutyTones } from './columns.tsx'
import { DataTable } from '../../ui/list/DataTable.tsx'

interface DutySummaryProps {
  items: z.output<typeof summariseDuties.returns>['items']
  chosen: { ruleId?: string | undefined; period?: string | undefined; state?: string | undefined }
  /** Called with an empty filter when the user clicks the selected count again. */
  onChoose: (chosen: { rule?: string; period?: string; state?: string }) => void
}

const visibleStates = dutyStates.filter((state) => state !== 'NOT_APPLICABLE')

/** Shows the current period's counts by rule. Each count filters the list. There are deliberately no percentages or rankings. */
export function DutySummary({ items, chosen, onChoose }: DutySummaryProps) {
  const t = useT()
  const isChosen = (item: { ruleId: string; period: string }, state: string) =>
    chosen.ruleId === item.ruleId && chosen.period === item.period && chosen.state === state
  const nameOf = useRuleName()
  const nonEmpty = items.filter((item) => visibleStates.some((each) => (item.counts[each] ?? 0) > 0))
  if (nonEmpty.length === 0) return null
  const states = visibleStates.filter((each) => nonEmpty.some((item) => (item.counts[each] ?? 0) > 0))
  return (
    <div className="summary card">
      <DataTable
        embedded
        label={t('console.duties.summary')}
        rows={nonEmpty}
        idOf={(item) => `${item.ruleId}${item.period}`}
        columns={[
          {
            key: 'rule',
            title: t('console.duties.rule'),
            namesRow: true,
            cell: (item) => (
              <>
                {nameOf(item)} <small>{item.citation}</small>
              </>
            ),
          },
          {
            key: 'period',
            title: t('console.duties.period'),
            cell: (item) => (item.period === '-' ? t('console.duties.standing') : periodNameWithYear(item.period, t)),
          },
          ...states.map((each) => ({
            key: each,
            title: <StatusBadge tone={dutyTones[each]}>{t(dutyStates.words[each])}</StatusBadge>,
            number: true,
            cell: (item: (typeof nonEmpty)[number]) =>
              (item.counts[each] ?? 0) === 0 ? (
                <span className="quiet">0</span>
              ) : (
                <button
                  type="button"
                  className="link"
                  aria-pressed={isChosen(item, each)}
                  aria-label={t('console.duties.open', {
                    count: item.counts[each] ?? 0,
                    rule: nameOf(item),
                    state: t(dutyStates.words[each]),
                  })}
                  onClick={() => onChoose(isChosen(item, each) ? {} : { rule: item.ruleId, period: item.period, state: each })}
                >
                  {item.counts[each]}
                </button>
              ),
          })),
        ]}
      />
    </div>
  )
}
