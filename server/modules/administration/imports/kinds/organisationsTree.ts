/** An index of stored and newly added organisations, searchable by any form of their names. */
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
  /** Undefined if the import adds this organisation. */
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
  /** Entries keyed by name, without the leading place names. */
  readonly #byName = new Map<string, Entry[]>()
  /** Like `#byName`, but each key starts with the superior's id. */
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

  /** Lists the places that contain an organisation, using its area, its own names and its superiors' names. */
  #placesOf(entry: Entry): string[] {
    const places = this.#areas.namesAround(entry.areaCode)
    for (let above: Entry | undefined = entry; above !== undefined; above = above.parent)
      // Replace the ending 党委 or 党工委 with "…", so that `splitPlaces` also returns the committee's own place.
      for (const name of above.names) places.push(...this.#areas.splitPlaces(`${everydayName(name).replace(/党工?委$/, '')}…`).places)
    return places
  }

  /** Checks whether the organisation is located in every place at the start of `name`, such as 金平县 and 金水河镇. */
  liesIn(entry: Entry, name: string): boolean {
    const { places } = this.#areas.splitKey(name)
    const own = places.length === 0 ? [] : this.#placesOf(entry)
    return places.every((place) => own.includes(place))
  }

  /** Finds all organisations that match this name. */
  findAll(name: string): Entry[] {
    return (this.#byName.get(this.#areas.splitKey(name).rest) ?? []).filter((entry) => this.liesIn(entry, name))
  }

  /** Finds the organisation of this name directly below a superior. */
  findChild(parent: Entry, name: string): Entry | undefined {
    const found = (this.#bySuperior.get(`${parent.id} ${this.#areas.splitKey(name).rest}`) ?? []).filter((entry) =>
      this.liesIn(entry, name),
    )
    return (
      found.find((entry) => entry.names.includes(name)) ??
      found.find((entry) => this.liesIn(parent, entry.shortName) || !this.liesIn(parent, name))
    )
  }

  /** Removes the leading place names that also apply to the superior. */
  shorten(name: string, parent: Entry): string {
    const { places, rest } = this.#areas.splitPlaces(name)
    const known = this.#placesOf(parent)
    return `${places.filter((place) => !known.includes(place)).join('')}${rest}`
  }

  /** Checks whether each name matches a superior of the organisation, or a place that contains it. */
  isBelow(entry: Entry, names: readonly string[]): boolean {
    return names.every((name) => {
      const { rest } = this.#areas.splitKey(name)
      for (let above = entry.parent; above !== undefined; above = above.parent)
        if (above.names.some((each) => this.#areas.splitKey(each).rest === rest)) return true
      return this.#placesOf(entry).includes(name)
    })
  }
}
