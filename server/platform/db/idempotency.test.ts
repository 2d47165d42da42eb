/** A replay gets the same response; a request for another record or with a stale version gets an error. */
import { expect, test } from 'vitest'
import { hashOf, checkIdempotency } from '#platform'

const before = { branchId: 'one', text: 'Roads', contentHash: hashOf('Roads'), version: 2 }
const resultOrErrorCode = (work: () => unknown) => {
  try {
    return work()
  } catch (error) {
    return (error as { code: string }).code
  }
}

test.each([
  ['a new record is accepted', undefined, 'one', 'Roads', undefined, undefined],
  ['a replay returns the stored row, whatever its version', before, 'one', 'Roads', 1, before],
  ['an update of the current version is accepted', before, 'one', 'Wells', 2, undefined],
  ['an update of a missing record gives NOT_FOUND', undefined, 'one', 'Wells', 2, 'NOT_FOUND'],
  ['an update of an older version gives STALE_VERSION', before, 'one', 'Wells', 1, 'STALE_VERSION'],
  ['a new record with a used id gives ID_TAKEN', before, 'one', 'Wells', undefined, 'ID_TAKEN'],
  ['a record of another owner gives ID_TAKEN', before, 'two', 'Roads', 2, 'ID_TAKEN'],
])('%s', (_what, stored, branchId, text, version, expected) => {
  expect(resultOrErrorCode(() => checkIdempotency(stored, { branchId }, { text }, version))).toBe(expected)
  expect(resultOrErrorCode(() => checkIdempotency(stored, { branchId }, { contentHash: hashOf(text) }, version))).toBe(expected)
})
