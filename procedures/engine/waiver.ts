/** States that a local rule may skip, such as the second of three reviews. */
import { type RuleContext, ruleInteger } from '#rules'
import type { State } from './procedure.ts'

/** Returns the machine step that skips a state on this day and in this area, or undefined if the state applies. */
export function findWaiverStep(state: Pick<State, 'waiver'> | undefined, when: RuleContext): string | undefined {
  if (state?.waiver === undefined) return undefined
  const { step, rule, below } = state.waiver
  const [ruleId = '', parameter = ''] = rule.split('.')
  return ruleInteger(ruleId, parameter, when) < below ? step : undefined
}
