/** Checks which steps a gathering's state allows. The state machine is in `contract/steps.ts`. */
import { gatheringStates } from '#contract/party-life/meetings'
import { gatheringMay, type GatheringStep, gatheringSteps } from '#contract/steps'
import { type Context, assertState } from '#platform'
import { type GatheringState, withinEach } from '#rules'

export type State = GatheringState

const life = { record: { zh: '这次活动', en: 'this gathering' }, states: withinEach(gatheringStates.words) }

/** @throws DomainError WRONG_STATE with the states in which the step is allowed */
export const assertMay = (step: GatheringStep, state: State): void => assertState(life, gatheringSteps[step], state)

type Shown = Parameters<typeof gatheringMay>[0] & { organisationId: string }

/**
 * Lists the steps that the caller may take now.
 * @param canConfirm whether the caller is a confirmer of the record
 */
export function mayDo({ caller: { account, post } }: Context, gathering: Shown, confirms: boolean): GatheringStep[] {
  if (post === null) return []
  const asker = { role: post.role, isAtHome: post.node.id === gathering.organisationId, memberId: account?.subjectId ?? null }
  return gatheringMay(gathering, asker, confirms)
}
