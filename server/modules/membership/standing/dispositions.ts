/**
 * Step hooks for dispositions (组织处置). The vote is read from the meeting record, and membership ends on the day the decision is
 * announced.
 */
import type { StepHooks } from '#modules/core/cases'
import { isDecisionApplicable, changeMemberStatus } from '#modules/directory/members'
import { domainError, validationError } from '#platform'
import { dispositionAppealDeadline, dayOf, correctionDeadline } from '#rules'
import {
  isOffered,
  type Measure,
  memberIn,
  assertResolutionStillPassed,
  formatDocumentReference,
  getCaseMember,
  getMemberForNewCase,
  getPassedVote,
} from './checks.ts'

const changeKindByStep: Readonly<Record<string, 'RESIGNED' | 'REMOVED' | 'CORRECTED_IN'>> = {
  resigned: 'RESIGNED',
  removed: 'REMOVED',
  overturn: 'CORRECTED_IN',
}
const stepsAfterVote = ['approve', 'confirm', 'insist', 'giveTime', 'resigned', 'removed']
/** Steps against the member. They require that the person is still a member. */
const adverseSteps = ['allow', 'voted', 'notMended', ...stepsAfterVote]

export const dispositionHooks: Partial<StepHooks> = {
  isOffered,
  async opens(ctx, _services, { organisation }, answers) {
    await getMemberForNewCase(ctx, organisation, 'disposition', answers)
    return { isVoted: false }
  },
  async brings(ctx, detail, step, answers) {
    const [{ county, rows, life }, today] = [detail, dayOf(ctx.now)]
    if (adverseSteps.includes(step) && !isDecisionApplicable('REMOVED', await getCaseMember(ctx, detail)))
      throw domainError('WRONG_STATE', '该人员已不是党员，请终止处置。', 'This person is no longer a member. Terminate the case.')
    if (stepsAfterVote.includes(step)) await assertResolutionStillPassed(ctx, detail)
    if (step === 'voted')
      return { vote: await getPassedVote(ctx, detail, life.answers['measure'] as Measure, rows.at(-1)?.on ?? today), isVoted: true }
    if (step === 'stays') return { measure: 'REMOVE' }
    if (step === 'resigned' || step === 'removed') return { sum: dispositionAppealDeadline(today, county).sentence }
    const { day, sentence } = correctionDeadline(today, county)
    if (step === 'giveTime' && String(answers['mendBy']) > day)
      throw validationError('INVALID', 'body.answers.mendBy', `${sentence.zh}。`, `${sentence.en}.`)
    return {}
  },
  async moved(ctx, services, detail, [taken]) {
    const kind = changeKindByStep[taken?.step ?? '']
    if (kind === undefined) return
    await changeMemberStatus(ctx, services, detail.county, memberIn(detail.life.answers).memberId, {
      kind,
      on: dayOf(ctx.now),
      paper: formatDocumentReference(detail),
      caseId: detail.id,
    })
  },
}
