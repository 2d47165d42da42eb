/**
 * Step hooks for dispositions (组织处置). The vote is read from the meeting record, and membership ends on the day the decision is
 * announced.
 */
import type { StepHooks } from '#modules/core/cases'
import { canHappen, changeStanding } from '#modules/directory/members'
import { domainError, validationError } from '#platform'
import { appealBy, dayOf, mendedBy } from '#rules'
import { isOffered, type Measure, memberIn, mustStillHold, paperOf, subjectOf, subjectOfNew, voteOn } from './about.ts'

const kinds: Readonly<Record<string, 'RESIGNED' | 'REMOVED' | 'CORRECTED_IN'>> = {
  resigned: 'RESIGNED',
  removed: 'REMOVED',
  overturn: 'CORRECTED_IN',
}
const afterVote = ['approve', 'confirm', 'insist', 'giveTime', 'resigned', 'removed']
/** Steps against the member. They require that the person is still a member. */
const against = ['allow', 'voted', 'notMended', ...afterVote]

export const ofDispositions: Partial<StepHooks> = {
  isOffered,
  async opens(ctx, _services, { organisation }, said) {
    await subjectOfNew(ctx, organisation, 'disposition', said)
    return { isVoted: false }
  },
  async brings(ctx, whole, step, said) {
    const [{ county, rows, life }, today] = [whole, dayOf(ctx.now)]
    if (against.includes(step) && !canHappen('REMOVED', await subjectOf(ctx, whole)))
      throw domainError('WRONG_STATE', '此人已经不是党员，这件不必再办，请终止处置。', 'They are no member any more; drop it.')
    if (afterVote.includes(step)) await mustStillHold(ctx, whole)
    if (step === 'voted')
      return { vote: await voteOn(ctx, whole, life.answers['measure'] as Measure, rows.at(-1)?.on ?? today), isVoted: true }
    if (step === 'stays') return { measure: 'REMOVE' }
    if (step === 'resigned' || step === 'removed') return { sum: appealBy(today, county).sentence }
    const { day, sentence } = mendedBy(today, county)
    if (step === 'giveTime' && String(said['mendBy']) > day)
      throw validationError('INVALID', 'body.answers.mendBy', `${sentence.zh}。`, `${sentence.en}.`)
    return {}
  },
  async moved(ctx, services, whole, [taken]) {
    const kind = kinds[taken?.step ?? '']
    if (kind === undefined) return
    await changeStanding(ctx, services, whole.county, memberIn(whole.life.answers).memberId, {
      kind,
      on: dayOf(ctx.now),
      paper: paperOf(whole),
    })
  },
}
