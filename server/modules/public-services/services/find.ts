/** Catalogue search. The catalogue is in memory, and scanning 4,760 rows takes one or two milliseconds. */
import type { z } from 'zod'
import { spell } from '#modules/directory/areas'
import type { QueryOf } from '#contract/operation'
import type { ItemRow, listItems } from '#contract/public-services/services'
import { invalidCursor } from '#platform'
import { type Findable, findable, findAmong } from '#procedures'
import { itemsOn, livesOn, versionsOf } from '#procedures/definitions'
import { type Item, type Life, procedureCodeOf } from '#procedures/services'

export type Row = z.output<typeof ItemRow>
type Query = QueryOf<typeof listItems>

const spellings = new Map<string, string>()

function speltOf(name: string): string {
  const known = spellings.get(name)
  if (known !== undefined) return known
  const { pinyin, initials } = spell(name)
  spellings.set(name, `${pinyin} ${initials}`)
  return `${pinyin} ${initials}`
}

export function rowOf(one: Item | Life): Row {
  const { version, name, about } = one
  const row = { version, name, about, spelt: speltOf(name.zh) }
  if ('parts' in one) {
    const status = one.parts.length > 0 ? 'IN_USE' : 'SUSPENDED'
    return { ...row, code: one.code, category: null, type: null, level: null, status, instant: false, example: false }
  }
  const { code, category, type, level, status, promised, example = false } = one
  return { ...row, code: procedureCodeOf(code), category, type, level, status, instant: promised === undefined, example }
}

const findableOf = ({ name, about, spelt }: Row): Findable => findable(name, about, spelt)
const findables = new WeakMap<Row, Findable>()
/** Rows cached by item array. The array stays the same object until the day or the catalogue changes. */
const made = new WeakMap<readonly Item[], { all: Row[]; real: Row[] }>()

/** Lists the catalogue rows of a day, life events first. @param withExamples true only in demo mode */
export function rowsOn(day: string, withExamples: boolean): readonly Row[] {
  const items = itemsOn(day)
  let rows = made.get(items)
  if (rows === undefined) {
    const all = [...livesOn(day), ...items].map(rowOf)
    for (const row of all) findables.set(row, findableOf(row))
    rows = { all, real: all.filter(({ example }) => !example) }
    made.set(items, rows)
  }
  return withExamples ? rows.all : rows.real
}

/** A date after every start date. */
const someDay = '9999-12-31'

/** Lists new items whose start date is still in the future. */
export const rowsAhead = (day: string): Row[] =>
  itemsOn(someDay).flatMap((item) => (versionsOf(item.code).some(({ from }) => from <= day) ? [] : { ...rowOf(item), status: 'AHEAD' }))

/** Returns the latest version, including future ones, of each item that matches the filters on this day. */
export function latestOf(filters: Omit<Query, 'cursor' | 'limit' | 'view'>, day: string, withExamples: boolean): Item[] {
  const latest = new Map(itemsOn(someDay).map((item) => [procedureCodeOf(item.code), item]))
  return search([...rowsAhead(day), ...rowsOn(day, withExamples)], { ...filters, view: 'all' }).flatMap(
    ({ code }) => latest.get(code) ?? [],
  )
}

/** The most requested items. Phones cache their guides and forms. Two separately defined procedures bring the total to eight. */
export const common = [
  'life.birth',
  'service.old-age-allowance',
  'service.resident-health-insurance',
  'service.residence-proof',
  'life.retirement',
  'life.death',
]

export function search(rows: readonly Row[], { q, category, type, level, view }: Omit<Query, 'cursor' | 'limit'>): Row[] {
  const wanted = rows.filter(
    (row) =>
      (view === 'all' || row.status === 'IN_USE') &&
      (category ?? row.category) === row.category &&
      (type ?? row.type) === row.type &&
      (level ?? row.level) === row.level,
  )
  if (view === 'common') return common.flatMap((code) => wanted.find((row) => row.code === code) ?? [])
  if (q === undefined) return wanted
  const found = findAmong(wanted, q, (row) => findables.get(row) ?? findableOf(row))
  return [...found.filter(({ example }) => !example), ...found.filter(({ example }) => example)]
}

/** Returns one page of rows. @throws DomainError INVALID for a malformed cursor */
export function pageIn(
  rows: readonly Row[],
  { cursor = '0', limit }: Pick<Query, 'cursor' | 'limit'>,
): { items: Row[]; next: string | null } {
  if (!/^\d{1,6}$/.test(cursor)) throw invalidCursor()
  const end = Number(cursor) + limit
  return { items: rows.slice(Number(cursor), end), next: end < rows.length ? String(end) : null }
}
