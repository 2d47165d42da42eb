import type { z } from 'zod'
import { dutyStates, type summariseDuties } from '#contract/party-life/duties'
import { useT } from '../../../shared/i18n.ts'
import { periodNameWithYear } from '../../../shared/period.ts'
import { useRuleName } from '../../../shared/party-life/duties/ruleName.ts'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { dutyTones } from './columns.tsx'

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
      <table className="plain" aria-label={t('console.duties.summary')}>
        <thead>
          <tr>
            <th scope="col">{t('console.duties.rule')}</th>
            <th scope="col">{t('console.duties.period')}</th>
            {states.map((each) => (
              <th scope="col" key={each} data-number="">
                <StatusBadge tone={dutyTones[each]}>{t(dutyStates.words[each])}</StatusBadge>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nonEmpty.map((item) => (
            <tr key={`${item.ruleId}${item.period}`}>
              <th scope="row">
                {nameOf(item)} <small>{item.citation}</small>
              </th>
              <td>{item.period === '-' ? t('console.duties.standing') : periodNameWithYear(item.period, t)}</td>
              {states.map((each) => (
                <td key={each} data-number="">
                  {(item.counts[each] ?? 0) === 0 ? (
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
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
