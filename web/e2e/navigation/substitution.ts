/** Rewrites one user's request for another user. */
import type { AnyInput } from '../../shared/client.ts'
import type { Post } from './users.ts'

/** Ids, and the codes of counties and areas. */
const isIdentifier = (value: unknown): value is string =>
  typeof value === 'string' && /^([\da-f]{8}-[\da-f-]{27}|\d{6}|\d{12})$/.test(value)

/**
 * A page takes an identifier from the post or from an earlier response. Its substitute is the value at the same place in the other user's
 * post or response.
 */
export class Substitution {
  /** If an identifier appears in several places, the least nested one counts. */
  readonly #substitutes = new Map<string, { value: unknown; depth: number }>()

  constructor(recorded: Post, replayed: Post) {
    this.learn(recorded, replayed)
  }

  /** Pairs the identifiers in the two users' responses to one request. */
  learn(recorded: unknown, replayed: unknown, depth = 0): void {
    if (isIdentifier(recorded)) {
      if (depth < (this.#substitutes.get(recorded)?.depth ?? Infinity)) this.#substitutes.set(recorded, { value: replayed, depth })
    } else if (typeof recorded === 'object' && recorded !== null) {
      for (const [key, value] of Object.entries(recorded))
        this.learn(value, (replayed as Record<string, unknown> | undefined)?.[key], depth + 1)
    }
  }

  /** @returns undefined if the input has an identifier whose substitute is not known */
  apply(input: AnyInput): AnyInput | undefined {
    let isComplete = true
    const json = JSON.stringify(input, (_key, value: unknown) => {
      if (!isIdentifier(value)) return value
      const substitute = this.#substitutes.get(value)?.value
      isComplete &&= isIdentifier(substitute)
      return substitute
    })
    return isComplete ? (JSON.parse(json) as AnyInput) : undefined
  }
}
