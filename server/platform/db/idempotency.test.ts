/** A replay gets the same response; a request for another record or with a stale version gets an error. */
import { expect, test } from 'vitest'
import { hashOf, checkIdempotency } from '#platform'

const before = { branchId: 'one', text: 'Roads', contentHash: hashOf('Roads'), version: 2 }
const refusal = (ask: () => unknown) => {
  try {
    return ask()
  } catch (error) {
    return (error as { code: string }).code
  }
}

test.each([
  ['a new record', undefined, 'one', 'Roads', undefined, undefined],
  ['the same again, whatever version it names', before, 'one', 'Roads', 1, before],
  ['a change of the version last seen', before, 'one', 'Wells', 2, undefined],
  ['a change of what is gone', undefined, 'one', 'Wells', 2, 'NOT_FOUND'],
  ['a change of an older version', before, 'one', 'Wells', 1, 'STALE_VERSION'],
  ['a new record under an id in use', before, 'one', 'Wells', undefined, 'ID_TAKEN'],
  ['the record of somebody else', before, 'two', 'Roads', 2, 'ID_TAKEN'],
])('%s', (_what, known, branchId, text, version, answer) => {
  expect(refusal(() => checkIdempotency(known, { branchId }, { text }, version))).toBe(answer)
  expect(refusal(() => checkIdempotency(known, { branchId }, { contentHash: hashOf(text) }, version))).toBe(answer)
})
