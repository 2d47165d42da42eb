/** Catalogue search. The catalogue is in memory, and scanning 4,760 rows takes one or two milliseconds. */
import { createMatcher } from '#platform'
import type { z } from 'zod'
import { toPinyin } from '#modules/directory/areas'
import type { QueryOf } from '#contract/operation'
import type { ItemRow, listItems } from '#contract/public-services/services'
import { type SearchKeys, buildSearchKeys, searchByKeys } from '#procedures'
import { itemsOn, lifeEventsOn, getItemVersions } from '#procedures/definitions'
import { type Item, type LifeEvent, procedureCodeOf } from '#procedures/services'
import { createIndex, type SearchIndex } from '#search'
import { serviceDocument } from '#search/services'

export type Row = z.output<typeof ItemRow>
type Query = QueryOf<typeof listItems>

const spellings = new Map<string, string>()

/** Returns a name in pinyin and as initials, separated by a space. Results are cached, so it is not for users' text. */
export function getPinyin(name: string): string {
  const known = spellings.get(name)
  if (known !== undefined) return known
  const { pinyin, initials } = toPinyin(name)
  spellings.set(name, `${pinyin} ${initials}`)
  return `${pinyin} ${initials}`
}

export function toCatalogueRow(one: Item | LifeEvent): Row {
  const { version, name, about } = one
  const row = { version, name, about, spelt: getPinyin(name.zh) }
  if ('parts' in one) {
    const status = one.parts.length > 0 ? 'IN_USE' : 'SUSPENDED'
    return { ...row, code: one.code, category: null, type: null, level: null, status, instant: false, example: false }
  }
  const { code, category, type, level, status, promised, example = false } = one
  return { ...row, code: procedureCodeOf(code), category, type, level, status, instant: promised === undefined, example }
}

const findableOf = ({ name, about, spelt }: Row): SearchKeys => buildSearchKeys(name, about, spelt)
const findables = new WeakMap<Row, SearchKeys>()
/** Rows cached by item array. The array stays the same object until the day or the catalogue changes. */
const rowCache = new WeakMap<readonly Item[], { all: Row[]; real: Row[] }>()

/** Lists the catalogue rows of a day, life events first. @param withExamples true to include the generated copies, which users never see */
export function listCatalogueRows(day: string, withExamples: boolean): readonly Row[] {
  const items = itemsOn(day)
  let rows = rowCache.get(items)
  if (rows === undefined) {
    const all = [...lifeEventsOn(day), ...items].map(toCatalogueRow)
    for (const row of all) findables.set(row, findableOf(row))
    rows = { all, real: all.filter(({ example }) => !example) }
    rowCache.set(items, rows)
  }
  return withExamples ? rows.all : rows.real
}

const indexes = new WeakMap<readonly Row[], SearchIndex>()

/** Returns the search index of the items and life events that are offered on a day. */
export function getCatalogueIndex(day: string): SearchIndex {
  const rows = listCatalogueRows(day, false)
  const index = indexes.get(rows) ?? createIndex(rows.filter(({ status }) => status === 'IN_USE').map(serviceDocument))
  indexes.set(rows, index)
  return index
}

/** A date after every start date. */
const farFuture = '9999-12-31'

/** Lists new items whose start date is still in the future. */
export const listUpcomingRows = (day: string): Row[] =>
  itemsOn(farFuture).flatMap((item) =>
    getItemVersions(item.code).some(({ from }) => from <= day) ? [] : { ...toCatalogueRow(item), status: 'AHEAD' },
  )

/** Returns the latest version, including future ones, of each item that matches the filters on this day. */
export function searchLatestItems(filters: Omit<Query, 'cursor' | 'limit' | 'view'>, day: string, withExamples: boolean): Item[] {
  const latest = new Map(itemsOn(farFuture).map((item) => [procedureCodeOf(item.code), item]))
  return searchCatalogue([...listUpcomingRows(day), ...listCatalogueRows(day, withExamples)], { ...filters, view: 'all' }).flatMap(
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

export function searchCatalogue(rows: readonly Row[], { q, category, type, level, view }: Omit<Query, 'cursor' | 'limit'>): Row[] {
  const wanted = rows.filter(
    (row) =>
      (view === 'all' || row.status === 'IN_USE') &&
      (category ?? row.category) === row.category &&
      (type ?? row.type) === row.type &&
      (level ?? row.level) === row.level,
  )
  if (view === 'common') return common.flatMap((code) => wanted.find((row) => row.code === code) ?? [])
  if (q === undefined) return wanted
  const ranked = searchByKeys(wanted, q, (row) => findables.get(row) ?? findableOf(row))
  const matches = createMatcher(q)
  const found = [...new Set([...ranked, ...wanted.filter(({ name }) => matches({ names: [name.zh] }))])]
  return [...found.filter(({ example }) => !example), ...found.filter(({ example }) => example)]
}
