/** Training classes (培训班): the hours of a class must not exceed the daily limit times its days. Source: EDU-TRAINING-DAY */
import { validationError } from '#platform'
import type { Answers } from '#procedures'
import { count, daysFrom } from '#rules'
import type { StepHooks } from './workflow/stepHooks.ts'

/**
 * Checks the hours of a class. Returns `{}`, because this hook adds no answers.
 * @param at county code
 * @throws DomainError INVALID
 */
async function refuseTooLong({ firstDay, lastDay, hours }: Answers, at: string): Promise<Answers> {
  if (typeof firstDay !== 'string' || typeof lastDay !== 'string') return {}
  const [days, daily] = [daysFrom(firstDay, lastDay), count('EDU-TRAINING-DAY', 'hours', { on: firstDay, at })]
  if (Number(hours) <= days * daily) return {}
  throw validationError(
    'INVALID',
    'body.answers.hours',
    `一天最多计${daily}学时，${days}天的班最多${days * daily}学时`,
    `A day counts ${daily} hours at most, so this class has ${days * daily} at most`,
  )
}

export const ofClasses: Partial<StepHooks> = {
  opens: (_ctx, _services, { organisation }, said) => refuseTooLong(said, organisation?.county ?? ''),
  brings: (_ctx, { county }, _step, said) => refuseTooLong(said, county),
}
