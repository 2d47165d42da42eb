/** Drives the annual statistics and the national roster through the API. */
import { type NationalItem, nationalItems } from '#contract/membership/national'
import { getStatistics, getUnitTables, listCounted, lockStatistics } from '#contract/membership/statistics'
import type { Node } from '#platform'
import type { Person } from '../harness/person.ts'
import { readRows } from '../readers/workbook.ts'

export interface Balance {
  /** Members at the end of the year before and of this one, counted from the affiliations. */
  beginning: number
  end: number
  /** The net change in the ledger. `reasons` has its parts: ADMITTED, MOVED_IN, BRANCH_OUT …, and `late.DIED` for a late report (补报). */
  changes: number
  reasons: Record<string, number>
  /** Number of people for whom affiliations and ledger disagree; 0 when every branch balances. */
  unexplained: number
  sentence: string
}

/** Reads the opening count, changes and closing count of a past or current year. @param reader an officer at the organisation or above */
export async function fetchYearBalance(reader: Person, { id }: Pick<Node, 'id'>, year: number): Promise<Balance> {
  const { figures } = await reader.call(getStatistics, { params: { organisationId: id, year } })
  if (figures === null) throw new Error('the statistics are not calculated yet')
  const { beginning, end, changes, unexplained, sentence } = figures
  return {
    beginning,
    end,
    changes: changes.reduce((sum, { count }) => sum + count, 0),
    reasons: Object.fromEntries(changes.map(({ cell, count }) => [cell.replace('change.', ''), count])),
    unexplained: unexplained.reduce((sum, { count }) => sum + Math.abs(count), 0),
    sentence: sentence.zh,
  }
}

/**
 * Reads the tables by unit as `tables[key][unit's name or 合计][heading]`, without the figures that are 0.
 * @returns also the checks that failed, and the keys of those that lack figures
 */
export async function fetchUnitTables(reader: Person, { id }: Pick<Node, 'id'>, year: number) {
  const { tables, checks } = await reader.call(getUnitTables, { params: { organisationId: id, year } })
  if (tables === null) throw new Error('the tables are not calculated yet')
  const byKey: Record<string, Record<string, Record<string, number | null>>> = {}
  for (const { key, columns, total, rows } of tables)
    for (const { name, counts } of [{ name: '合计', counts: total }, ...rows])
      (byKey[key] ??= {})[name] = Object.fromEntries(
        columns.flatMap(({ words }, n) => (counts[n] === 0 ? [] : [[words.zh, counts[n] ?? null]])),
      )
  return {
    tables: byKey,
    failed: checks.filter(({ state }) => state === 'FAILED'),
    unknown: checks.filter(({ state }) => state === 'UNKNOWN').map(({ key }) => key),
  }
}

/** @param committee an administrator of the organisation or above it */
export const lockYear = (committee: Person, { id }: Pick<Node, 'id'>, year: number): Promise<unknown> =>
  committee.call(lockStatistics, { params: { organisationId: id, year }, body: {} })

/** Lists the names counted in a cell, such as `members`, `change.DIED`, `unexplained.MORE` or `before.gender.2`. */
export async function listNamesInCell(
  reader: Person,
  { id }: Pick<Node, 'id'>,
  year: number,
  cell: string,
  limit = 200,
): Promise<string[]> {
  const names: string[] = []
  for (let cursor: string | null = '0~0'; cursor !== null;) {
    const query: { cell: string; limit: number; cursor: string } = { cell, limit, cursor }
    const { items, next } = await reader.call(listCounted, { params: { organisationId: id, year }, query })
    names.push(...items.map(({ name }) => name))
    cursor = next
  }
  return names
}

export type RosterRow = Partial<Record<NationalItem, string>>

/** Builds a roster upload as the page does, with a column for each item that any row has. */
export function buildRosterUpload(rows: readonly RosterRow[]) {
  const items = nationalItems.filter((item) => rows.some((row) => item in row))
  return { items, rows: rows.map((row, n) => ({ line: n + 2, cells: items.map((item) => row[item] ?? '').join('\t') })) }
}

/** Reads a workbook's first sheet as strings, starting with the header row. */
export async function readSheetCells(file: unknown): Promise<string[][]> {
  const rows = await readRows(file)
  return rows.map((row) =>
    row
      .slice(0, row.findLastIndex((cell) => cell !== null) + 1)
      .map((cell) => (cell instanceof Date ? cell.toISOString().slice(0, 10) : String(cell ?? ''))),
  )
}
