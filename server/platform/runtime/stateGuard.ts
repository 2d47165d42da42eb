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
    `${record.zh}当前状态为“${states[state].zh}”，不能${step.zh}。仅${step.from.map((each) => `“${states[each].zh}”`).join('、')}状态可操作。`,
    `Cannot ${step.en}: ${record.en} is ${states[state].en}. Required status: ${step.from.map((each) => states[each].en).join(', ')}.`,
  )
}
