/** The cells of an answer as one flat list, and small-cell suppression over it. */
import { mayShowCount } from '#platform'

/** Every combination of the dimensions' keys. The total of a dimension is the key null, after its values. */
export class Grid {
  readonly size: number
  readonly #keys: (string | null)[][]
  readonly #positions: Map<string | null, number>[]
  /** The distance between two cells that differ by one step of a dimension. */
  readonly #strides: number[]

  constructor(keys: readonly (readonly string[])[]) {
    this.#keys = keys.map((values) => [...values, null])
    this.#positions = this.#keys.map((values) => new Map(values.map((key, position) => [key, position])))
    const product = (from: number) => this.#keys.slice(from).reduce((cells, { length }) => cells * length, 1)
    this.#strides = keys.map((_, n) => product(n + 1))
    this.size = product(0)
  }

  indexOf(keys: readonly (string | null)[]): number {
    return keys.reduce((index, key, n) => index + (this.#positions[n]?.get(key) ?? Number.NaN) * (this.#strides[n] ?? 0), 0)
  }

  keysAt(index: number): (string | null)[] {
    return this.#keys.map((values, n) => values[Math.floor(index / (this.#strides[n] ?? 1)) % values.length] ?? null)
  }

  /** Lists the lines of cells that differ only in this dimension. The last cell of a line is its total. */
  linesAlong(dimension: number): number[][] {
    const [length, stride] = [this.#keys[dimension]?.length ?? 1, this.#strides[dimension] ?? 1]
    const starts = Array.from({ length: this.size }, (_, index) => index).filter((index) => Math.floor(index / stride) % length === 0)
    return starts.map((start) => Array.from({ length }, (_, step) => start + step * stride))
  }
}

/** Chooses one more cell to hide if the hidden cells of a line could be worked out from the others. */
function findComplement(line: readonly number[], people: ArrayLike<number>, hidden: ReadonlySet<number>): number | undefined {
  const [parts, total = 0] = [line.slice(0, -1), line.at(-1)]
  const countOf = (index: number) => people[index] ?? 0
  const hiddenParts = parts.filter((index) => hidden.has(index))
  const isSafe = hidden.has(total)
    ? hiddenParts.length > 0
    : hiddenParts.length === 0 || (hiddenParts.length > 1 && mayShowCount(hiddenParts.reduce((sum, index) => sum + countOf(index), 0)))
  if (isSafe) return undefined
  const shown = parts.filter((index) => !hidden.has(index) && countOf(index) > 0)
  const smallest = shown.reduce<number | undefined>(
    (best, index) => (best === undefined || countOf(index) < countOf(best) ? index : best),
    undefined,
  )
  return smallest ?? (hidden.has(total) ? undefined : total)
}

/**
 * Chooses the cells to hide: those about one to four people, and then the smallest others until no line gives one away by subtraction.
 * @param people the number of people in each cell
 * @param lines the lines whose cells add up to their last
 */
export function chooseHiddenFigures(people: ArrayLike<number>, lines: readonly (readonly number[])[]): Set<number> {
  const hidden = new Set(
    Array.from(people, (count, index) => (count > 0 && !mayShowCount(count) ? index : -1)).filter((index) => index >= 0),
  )
  for (let before = 0; hidden.size > before;) {
    before = hidden.size
    for (const line of lines)
      for (let next = findComplement(line, people, hidden); next !== undefined; next = findComplement(line, people, hidden))
        hidden.add(next)
  }
  return hidden
}
