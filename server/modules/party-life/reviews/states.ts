/** What may be done with a review where it stands. Its life is in `contract/steps.ts`. */
import { reviewStates } from '#contract/party-life/reviews'
import { type ReviewState, type ReviewStep, reviewSteps } from '#contract/steps'
import { assertState } from '#platform'
import { withinEach } from '#rules'

export type State = ReviewState

const life = { record: { zh: '这次评议', en: 'this review' }, states: withinEach(reviewStates.words) }

/** @throws DomainError WRONG_STATE saying in which states it is possible */
export const assertMay = (step: ReviewStep, state: State): void => assertState(life, reviewSteps[step], state)
