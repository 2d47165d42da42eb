/**
 * What the contract promises beyond role and place is kept by the platform, or the server does not start.
 *
 * Seen to fail as the platform was: `notSameAs` was read by nothing, so an operation that promised it started with an ordinary handler.
 */
import { expect, test } from 'vitest'
import { operations } from '#contract'
import { handle, handleGuarded, handleInBatches, handleStream } from '#platform'

const nothing = () => Promise.resolve(undefined)
const guards = {
  notSameAs: { hands: () => Promise.resolve({}) },
  side: { sides: () => Promise.resolve([]) },
  only: { named: () => Promise.resolve(true) },
}

test.each(['notSameAs', 'side', 'only'] as const)(
  'an operation that promises `%s` does not start unless something can check it',
  (promise) => {
    const other = promise === 'side' ? 'notSameAs' : 'side'
    const promising = operations.filter(({ access }) => promise in access)
    expect(promising.length).toBeGreaterThan(0)
    for (const operation of promising) {
      expect(() => handle(operation, nothing)).toThrow(/handleGuarded/)
      expect(() => handleInBatches(operation, 1, () => Promise.resolve([]))).toThrow(/handleGuarded/)
      expect(() => handleStream(operation, () => {})).toThrow(/handleGuarded/)
      expect(() => handleGuarded(operation, guards[other], nothing)).toThrow(/handleGuarded/)
      expect(() => handleGuarded(operation, { ...guards.side, ...guards.notSameAs, ...guards.only }, nothing)).not.toThrow()
    }
  },
)
