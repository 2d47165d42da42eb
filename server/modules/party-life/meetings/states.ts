/** Checks which steps a gathering's state allows. The state machine is in `contract/steps.ts`. */
import { gatheringStates } from '#contract/party-life/meetings'
import { gatheringMay, type GatheringStep, gatheringSteps } from '#contract/steps'
import { type Context, assertState } from '#platform'
import { type GatheringState, lowerFirstLetters } from '#rules'

export type State = GatheringState

const stateLabels = { record: { zh: '本次会议', en: 'this meeting' }, states: lowerFirstLetters(gatheringStates.words) }

/** @throws DomainError WRONG_STATE with the states in which the step is allowed */
export const assertStepAllowed = (step: GatheringStep, state: State): void => assertState(stateLabels, gatheringSteps[step], state)

type GatheringView = Parameters<typeof gatheringMay>[0] & { organisationId: string }

/**
 * Lists the steps that the caller may take now.
 * @param canConfirm whether the caller is a confirmer of the record
 */
export function allowedGatheringSteps(
  { caller: { account, post } }: Context,
  gathering: GatheringView,
  canConfirm: boolean,
): GatheringStep[] {
  if (post === null) return []
  const requester = { role: post.role, isAtHome: post.node.id === gathering.organisationId, memberId: account?.subjectId ?? null }
  return gatheringMay(gathering, requester, canConfirm)
}
