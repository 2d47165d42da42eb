/** The stored organisations and those that a file adds, found by any form of their names. */
import type { Correctable, Kind } from '#modules/directory/organisations'
import type { AreaIndex } from './organisationsAreas.ts'
import { everydayName, type Sector } from './organisationsNames.ts'

/** An organisation as it will be after the import. */
export interface Entry {
  id: string
  path: string
  county: string
  parent: Entry | undefined
  /** Full name, name and short name. */
  names: string[]
  shortName: string
  kind: Kind
  sector: Sector
  areaCode: string
  /** Undefined for one that the file adds. */
  stored: Correctable | undefined
}

export function append<Value>(map: Map<string, Value[]>, key: string, value: Value): void {
  const list = map.get(key)
  if (list === undefined) map.set(key, [value])
  else if (list.at(-1) !== value) list.push(value)
}

export class Tree {
  readonly root: Entry
  readonly #areas: AreaIndex
  /** By the name without its leading places. */
  readonly #byName = new Map<string, Entry[]>()
  /** The same, with the superior's id in front. */
  readonly #bySuperior = new Map<string, Entry[]>()

  /** @param stored the organisation that is imported into and those below it, superiors first */
  constructor(stored: readonly Correctable[], areas: AreaIndex) {
    this.#areas = areas
    const byId = new Map<string, Entry>()
    for (const row of stored) {
      const { id, path, county, shortName, kind, sector, areaCode } = row
      const [parent, names] = [byId.get(row.parentId ?? ''), [row.nameFull, row.name, shortName]]
      const entry = { id, path, county, parent, names, shortName, kind, sector, areaCode, stored: row }
      byId.set(id, entry)
      this.add(entry)
    }
    const [root] = byId.values()
    if (root === undefined) throw new Error('the organisation of the import has ended')
    this.root = root
  }

  add(entry: Entry): void {
    for (const name of entry.names) {
      const { rest } = this.#areas.splitKey(name)
      append(this.#byName, rest, entry)
      append(this.#bySuperior, `${entry.parent?.id} ${rest}`, entry)
    }
  }

  /** The places that an organisation lies in, by its area and by its own and its superiors' names. */
  #placesOf(entry: Entry): string[] {
    const places = this.#areas.namesAround(entry.areaCode)
    for (let above: Entry | undefined = entry; above !== undefined; above = above.parent)
      // Any ending but a kind word makes `splitPlaces` return the committee's own place too.
      for (const name of above.names) places.push(...this.#areas.splitPlaces(`${everydayName(name).replace(/党工?委$/, '')}…`).places)
    return places
  }

  /** Whether the organisation lies in every place that this name starts with. */
  liesIn(entry: Entry, name: string): boolean {
    const { places } = this.#areas.splitKey(name)
    const own = places.length === 0 ? [] : this.#placesOf(entry)
    return places.every((place) => own.includes(place))
  }

  /** Every organisation that this name may mean. */
  findAll(name: string): Entry[] {
    return (this.#byName.get(this.#areas.splitKey(name).rest) ?? []).filter((entry) => this.liesIn(entry, name))
  }

  /** The organisation of this name directly below a superior. */
  findChild(parent: Entry, name: string): Entry | undefined {
    const found = (this.#bySuperior.get(`${parent.id} ${this.#areas.splitKey(name).rest}`) ?? []).filter((entry) =>
      this.liesIn(entry, name),
    )
    return (
      found.find((entry) => entry.names.includes(name)) ??
      found.find((entry) => this.liesIn(parent, entry.shortName) || !this.liesIn(parent, name))
    )
  }

  /** The name without the leading places that the superior lies in. */
  shorten(name: string, parent: Entry): string {
    const { places, rest } = this.#areas.splitPlaces(name)
    const known = this.#placesOf(parent)
    return `${places.filter((place) => !known.includes(place)).join('')}${rest}`
  }

  /** Whether each of these names means a superior of the organisation, or a place that it lies in. */
  isBelow(entry: Entry, names: readonly string[]): boolean {
    return names.every((name) => {
      const { rest } = this.#areas.splitKey(name)
      for (let above = entry.parent; above !== undefined; above = above.parent)
        if (above.names.some((each) => this.#areas.splitKey(each).rest === rest)) return true
      return this.#placesOf(entry).includes(name)
    })
  }
}
