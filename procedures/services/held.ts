/**
 * Each process's in-memory cache of the service catalogue: the built-in items and the later versions that the province has published. It is
 * built lazily, so the 4,760 items do not slow down startup.
 */
import { dayOf } from '#rules'
import type { CompiledCondition } from '../engine/compiledCondition.ts'
import { compile } from '../engine/conditions.ts'
import { type Procedure, say } from '../engine/procedure.ts'
import { examplesOf } from './catalogue/examples.ts'
import { writtenItems } from './catalogue/index.ts'
import { outsideYunnan } from './catalogue/otherProvinces.ts'
import type { Item, Written } from './item.ts'
import { type Life, lives, partsOf, procedureOfLife } from './life.ts'
import { pastCodeOf, procedureOfPast } from './pastCase.ts'
import { procedureOf } from './service.ts'

const yunnan = '53'
let heldProvince = yunnan

function first(written: Written): Item {
  const item: Item = { ...written, version: 1, from: '2020-01-01', status: 'IN_USE' }
  return heldProvince === yunnan ? item : outsideYunnan(item)
}

let shipped: ReadonlyMap<string, Item> | undefined
const shippedItems = (): ReadonlyMap<string, Item> =>
  (shipped ??= new Map(
    [...writtenItems.map(first), ...examplesOf(writtenItems).map((one): Item => ({ ...first(one), example: true }))].map((item) => [
      item.code,
      item,
    ]),
  ))

let later = new Map<string, Item[]>()
const made = new Map<string, Procedure<CompiledCondition>>()
/** Item lists for the few most recently requested dates. */
const onDays = new Map<string, readonly Item[]>()
const mostDays = 4

/**
 * Replaces all cached published versions.
 * @param versions all published versions
 * @param province the first two digits of the served area's code
 */
export function holdItems(versions: readonly Item[], province = yunnan): void {
  if (province !== heldProvince) shipped = undefined
  heldProvince = province
  later = Map.groupBy(
    versions.toSorted((a, b) => a.version - b.version),
    ({ code }) => code,
  )
  made.clear()
  onDays.clear()
}

/** Adds published versions to the cache. */
export function addHeldItems(versions: readonly Item[]): void {
  const all = new Map([...[...later.values()].flat(), ...versions].map((item) => [`${item.code} ${item.version}`, item]))
  holdItems([...all.values()], heldProvince)
}

/** Returns an item's versions, oldest first. Empty for an unknown code. */
export const versionsOf = (itemCode: string): Item[] => [...[shippedItems().get(itemCode) ?? []].flat(), ...(later.get(itemCode) ?? [])]

/** Picks a version by number, or else the version in effect on the day. */
const chosen = <One extends Pick<Item, 'version' | 'from'>>(versions: readonly One[], version?: number, day = dayOf(new Date())) =>
  versions.findLast((one) => (version === undefined ? one.from <= day : one.version === version))

/**
 * Returns the version of each item in effect on a day (YYYY-MM-DD), including suspended and cancelled items. Built-in items come first. The
 * array is cached until the catalogue changes.
 */
export function itemsOn(day: string): readonly Item[] {
  const known = onDays.get(day)
  if (known !== undefined) return known
  const items = [...new Set([...shippedItems().keys(), ...later.keys()])].flatMap((code) => chosen(versionsOf(code), undefined, day) ?? [])
  if (onDays.size >= mostDays) onDays.clear()
  onDays.set(day, items)
  return items
}

/**
 * Finds a service item.
 * @param procedureCode `service.…`
 * @param version defaults to the version in effect today
 */
export const findItem = (procedureCode: string, version?: number): Item | undefined =>
  procedureCode.startsWith('service.') ? chosen(versionsOf(procedureCode.slice('service.'.length)), version) : undefined

export const isPartOfLife = (itemCode: string): boolean => lives.some(({ items }) => items.includes(itemCode))

/**
 * Derives one life event version per start date of its items' versions. New item versions start tomorrow at the earliest, so the version
 * numbers used by existing cases never change.
 */
function versionsOfLife({ items, ...life }: (typeof lives)[number]): Life[] {
  const days = [...new Set(items.flatMap((code) => versionsOf(code).map(({ from }) => from)))].toSorted()
  return days.map((from, n) => {
    const inUse = items.flatMap((code) => chosen(versionsOf(code), undefined, from) ?? []).filter(({ status }) => status === 'IN_USE')
    return { ...life, version: n + 1, from, parts: partsOf(inUse) }
  })
}

/**
 * Finds a life event.
 * @param code `life.…`
 * @param version defaults to the version in effect today
 */
export const findLife = (code: string, version?: number): Life | undefined =>
  chosen(lives.filter((life) => life.code === code).flatMap(versionsOfLife), version)

export const livesOn = (day: string): Life[] => lives.flatMap((life) => chosen(versionsOfLife(life), undefined, day) ?? [])

/** Finds the compiled procedure for a service item, an item's past cases, or a life event. */
export function findHeld(code: string, version?: number): Procedure<CompiledCondition> | undefined {
  const isPast = code.startsWith(pastCodeOf(''))
  const found = findItem(isPast ? code.replace(pastCodeOf(''), 'service.') : code, version) ?? findLife(code, version)
  if (found === undefined) return undefined
  const key = `${code} ${found.version}`
  const procedure =
    made.get(key) ?? compile('parts' in found ? procedureOfLife(found) : isPast ? procedureOfPast(found) : procedureOf(found))
  made.set(key, procedure)
  return procedure
}

/** Placeholder procedures that represent all items, all life events and all past cases in permissions and statistics. No case uses them. */
export const kinds: readonly Procedure[] = [
  ...writtenItems
    .filter(({ promised }) => promised !== undefined)
    .slice(0, 1)
    .map((one) => ({ ...procedureOf(first(one)), code: 'service', words: say('政务服务事项', 'Service items') })),
  procedureOfLife({ code: 'life', version: 1, from: '', name: say('一件事', 'One thing in life'), about: say('', ''), parts: [] }),
  { ...procedureOfPast({ code: '', version: 1, name: say('历史办件', 'Past cases') }), code: 'past' },
]
