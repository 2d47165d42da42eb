/** Deterministic random numbers from a string seed, so that draws and demo data are the same on every machine. */
export class SeededRandom {
  #state: number

  constructor(seed: string) {
    // FNV-1a hashes the seed; mulberry32 generates the numbers.
    let hash = 0x811c9dc5
    for (const unit of seed) hash = Math.imul(hash ^ (unit.codePointAt(0) ?? 0), 0x01000193)
    this.#state = hash >>> 0
  }

  /** Returns a number in [0, 1). */
  throw(): number {
    this.#state = (this.#state + 0x6d2b79f5) >>> 0
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296
  }

  /** Returns an integer from 0 to `n` − 1. */
  below(n: number): number {
    return Math.floor(this.throw() * n)
  }

  /** Returns true with a probability of `n` in 1000. */
  permille(n: number): boolean {
    return this.throw() * 1000 < n
  }

  /**
   * Picks one item.
   * @throws Error if the list is empty
   */
  of<T>(choices: readonly T[]): T {
    const chosen = choices[this.below(choices.length)]
    if (chosen === undefined) throw new Error('nothing to choose from')
    return chosen
  }

  /** Draws up to `count` distinct positions below `among`: those of the first items that `shuffled` returns for a list of that length. */
  drawPositions(among: number, count: number): number[] {
    const left = Array.from({ length: among }, (_, position) => position)
    return left.slice(0, count).flatMap(() => left.splice(this.below(left.length), 1))
  }

  /** Returns a shuffled copy (Fisher–Yates). */
  shuffled<T>(all: readonly T[]): T[] {
    const left = [...all]
    return all.flatMap(() => left.splice(this.below(left.length), 1))
  }
}
