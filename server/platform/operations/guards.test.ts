/**
 * The server does not start unless each access rule beyond role and scope has a guard. Otherwise an operation could declare `notSameAs` and
 * use an ordinary handler that never enforces it.
 */
import { expect, test } from 'vitest'
import { operations } from '#contract'
import { handle, handleGuarded, handleInBatches, handleStream } from '#platform'

const noop = () => Promise.resolve(undefined)
const guards = {
  notSameAs: { hands: () => Promise.resolve({}) },
  side: { sides: () => Promise.resolve([]) },
  only: { named: () => Promise.resolve(true) },
}

test.each(['notSameAs', 'side', 'only'] as const)('an operation that declares `%s` fails at start-up without a matching guard', (rule) => {
  const other = rule === 'side' ? 'notSameAs' : 'side'
  const declaring = operations.filter(({ access }) => rule in access)
  expect(declaring.length).toBeGreaterThan(0)
  for (const operation of declaring) {
    expect(() => handle(operation, noop)).toThrow(/handleGuarded/)
    expect(() => handleInBatches(operation, 1, () => Promise.resolve([]))).toThrow(/handleGuarded/)
    expect(() => handleStream(operation, () => {})).toThrow(/handleGuarded/)
    expect(() => handleGuarded(operation, guards[other], noop)).toThrow(/handleGuarded/)
    expect(() => handleGuarded(operation, { ...guards.side, ...guards.notSameAs, ...guards.only }, noop)).not.toThrow()
  }
})
