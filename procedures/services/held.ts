/**
 * The catalogue as every process holds it in memory: the items that come with the platform, and the later versions that a province has published. Nothing is
 * made before it is asked for, so 4,760 items cost a start nothing.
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
/** Of the few days that were asked for last. */
const onDays = new Map<string, readonly Item[]>()
const mostDays = 4

/**
 * Takes the place of all that were held before.
 * @param versions every one that was published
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

/** Adds versions to those that are held. */
export function addHeldItems(versions: readonly Item[]): void {
  const all = new Map([...[...later.values()].flat(), ...versions].map((item) => [`${item.code} ${item.version}`, item]))
  holdItems([...all.values()], heldProvince)
}

/** The first one first; empty for a code that no item has. */
export const versionsOf = (itemCode: string): Item[] => [...[shippedItems().get(itemCode) ?? []].flat(), ...(later.get(itemCode) ?? [])]

/** A version by its number; without one, that which holds on the day. */
const chosen = <One extends Pick<Item, 'version' | 'from'>>(versions: readonly One[], version?: number, day = dayOf(new Date())) =>
  versions.findLast((one) => (version === undefined ? one.from <= day : one.version === version))

/** Each item as it reads on a day (YYYY-MM-DD), also those that are not in use; the written ones first. The same array until the catalogue changes. */
export function itemsOn(day: string): readonly Item[] {
  const known = onDays.get(day)
  if (known !== undefined) return known
  const items = [...new Set([...shippedItems().keys(), ...later.keys()])].flatMap((code) => chosen(versionsOf(code), undefined, day) ?? [])
  if (onDays.size >= mostDays) onDays.clear()
  onDays.set(day, items)
  return items
}

/** @param procedureCode `service.…` @param version today's unless told */
export const findItem = (procedureCode: string, version?: number): Item | undefined =>
  procedureCode.startsWith('service.') ? chosen(versionsOf(procedureCode.slice('service.'.length)), version) : undefined

export const isPartOfLife = (itemCode: string): boolean => lives.some(({ items }) => items.includes(itemCode))

/** Versions of its items begin tomorrow at the earliest, so the number of one under which cases run never changes. */
function versionsOfLife({ items, ...life }: (typeof lives)[number]): Life[] {
  const days = [...new Set(items.flatMap((code) => versionsOf(code).map(({ from }) => from)))].toSorted()
  return days.map((from, n) => {
    const inUse = items.flatMap((code) => chosen(versionsOf(code), undefined, from) ?? []).filter(({ status }) => status === 'IN_USE')
    return { ...life, version: n + 1, from, parts: partsOf(inUse) }
  })
}

/** @param code `life.…` @param version today's unless told */
export const findLife = (code: string, version?: number): Life | undefined =>
  chosen(lives.filter((life) => life.code === code).flatMap(versionsOfLife), version)

export const livesOn = (day: string): Life[] => lives.flatMap((life) => chosen(versionsOfLife(life), undefined, day) ?? [])

/** The procedure of an item, of its past cases, or of one thing in life. */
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

/** What stands for all items, all things in life and all past cases, where rights are given and cases are counted. No case runs under these. */
export const kinds: readonly Procedure[] = [
  ...writtenItems
    .filter(({ promised }) => promised !== undefined)
    .slice(0, 1)
    .map((one) => ({ ...procedureOf(first(one)), code: 'service', words: say('政务服务事项', 'Service items') })),
  procedureOfLife({ code: 'life', version: 1, from: '', name: say('一件事', 'One thing in life'), about: say('', ''), parts: [] }),
  { ...procedureOfPast({ code: '', version: 1, name: say('历史办件', 'Past cases') }), code: 'past' },
]
