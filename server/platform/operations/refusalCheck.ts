/** A check for tests: a refused request changes nothing, also if its handler uses several transactions. */
import { DomainError } from '../runtime/errors.ts'
import type { RunInTransaction } from './handle.ts'

/** @throws Error if `work` refuses the request after one of its transactions has committed an event */
export async function runCheckingRefusals<T>(work: (within: RunInTransaction) => Promise<T>, within: RunInTransaction): Promise<T> {
  let hasChanged = false
  const watched: RunInTransaction = (step) =>
    within((ctx) => {
      ctx.after(() => (hasChanged ||= ctx.emitted))
      return step(ctx)
    })
  try {
    return await work(watched)
  } catch (error) {
    if (hasChanged && error instanceof DomainError && error.status < 500 && !error.keepsWrites)
      throw new Error(`the request was refused with ${error.code} after it had committed a change`, { cause: error })
    throw error
  }
}
