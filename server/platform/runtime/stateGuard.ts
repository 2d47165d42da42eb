/** Checks that a record's state allows a step. */
import { domainError, type LocalizedText } from './errors.ts'

interface Lifecycle<State extends string> {
  /** The record's name as used inside a message: “this review”. */
  record: LocalizedText
  states: Readonly<Record<State, LocalizedText>>
}

/** @throws DomainError WRONG_STATE naming the current state and the states that allow the step */
export function assertState<State extends string>(
  { record, states }: Lifecycle<State>,
  step: LocalizedText & { from: readonly State[] },
  state: State,
): void {
  if (step.from.includes(state)) return
  throw domainError(
    'WRONG_STATE',
    `${record.zh}现在是“${states[state].zh}”，不能${step.zh}。只有${step.from.map((each) => `“${states[each].zh}”`).join('、')}时可以。`,
    `Now ${record.en} is ${states[state].en}; one can ${step.en} only while it is ${step.from.map((each) => states[each].en).join(', ')}.`,
  )
}
