/** Checks which steps a review's state allows. The state machine is in `contract/steps.ts`. */
import { reviewStates } from '#contract/party-life/reviews'
import { type ReviewState, type ReviewStep, reviewSteps } from '#contract/steps'
import { assertState } from '#platform'
import { lowerFirstLetters } from '#rules'

export type State = ReviewState

const stateLabels = { record: { zh: '本次评议', en: 'this review' }, states: lowerFirstLetters(reviewStates.words) }

/** @throws DomainError WRONG_STATE with the states in which the step is allowed */
export const assertStepAllowed = (step: ReviewStep, state: State): void => assertState(stateLabels, reviewSteps[step], state)
