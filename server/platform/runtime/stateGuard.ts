/** Whether a step can be taken where a record stands. */
import { cannot, type Sentence } from './errors.ts'

interface Life<State extends string> {
  /** The record in the middle of a sentence: “this review”. */
  record: Sentence
  states: Readonly<Record<State, Sentence>>
}

/** @throws DomainError WRONG_STATE saying where the record stands, and where the step is possible */
export function mustBeAt<State extends string>(
  { record, states }: Life<State>,
  step: Sentence & { from: readonly State[] },
  state: State,
): void {
  if (step.from.includes(state)) return
  throw cannot(
    'WRONG_STATE',
    `${record.zh}现在是“${states[state].zh}”，不能${step.zh}。只有${step.from.map((each) => `“${states[each].zh}”`).join('、')}时可以。`,
    `Now ${record.en} is ${states[state].en}; one can ${step.en} only while it is ${step.from.map((each) => states[each].en).join(', ')}.`,
  )
}
