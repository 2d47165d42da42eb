/**
 * Keeps the results of DuckDB's statements. A fact file never changes: a refresh writes one with a new name. Statements that name their
 * files therefore always give the same rows, and a cached result is never out of date.
 */
import { hash } from 'node:crypto'
import { compileSql, type RawBuilder } from '#platform'

export class ResultCache<Result> {
  readonly #maxRows: number
  readonly #countRows: (result: Result) => number
  /** The least recently used comes first. */
  readonly #results = new Map<string, Result>()
  #rows = 0

  /** @param maxRows the most rows in all results together */
  constructor(maxRows: number, countRows: (result: Result) => number) {
    this.#maxRows = maxRows
    this.#countRows = (result) => 1 + countRows(result)
  }

  /** Returns the result of the same statements, or else computes it. Callers must not change it. */
  async get(statements: readonly RawBuilder<unknown>[], compute: () => Promise<Result>): Promise<Result> {
    const key = hash('sha256', JSON.stringify(statements.map(compileSql).map(({ sql, parameters }) => [sql, parameters])))
    const result = this.#results.get(key) ?? (await compute())
    this.#delete(key)
    this.#results.set(key, result)
    this.#rows += this.#countRows(result)
    for (const oldest of this.#results.keys()) if (this.#rows > this.#maxRows) this.#delete(oldest)
    return result
  }

  #delete(key: string): void {
    const result = this.#results.get(key)
    if (result !== undefined) this.#rows -= this.#countRows(result)
    this.#results.delete(key)
  }
}
