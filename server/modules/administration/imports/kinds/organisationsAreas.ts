/** Finds areas by the names that offices write, alone or at the start of an organisation's name. */
import { areaAliasesSql } from '#modules/directory/areas'
import { type Context, sql } from '#platform'
import { isKindOnly, nameKey } from './organisationsNames.ts'

interface Area {
  code: string
  name: string
  shortName: string
  /** Codes from the province down to this area. */
  line: string[]
  /** Its other codes and former names. */
  aliases: string[]
}

const isVillage = ({ code }: Area) => !code.endsWith('000')

export class AreaIndex {
  readonly #byCode: Map<string, Area>
  readonly #byName = new Map<string, Area[]>()
  /** The area of the importer's organisation. Only areas inside it can be chosen. */
  readonly root: string

  constructor(root: string, areas: readonly Area[]) {
    this.root = root
    this.#byCode = new Map(areas.map((area) => [area.code, area]))
    for (const area of areas)
      for (const name of new Set([area.name, area.shortName, area.name.replace(/办事处$/, ''), ...area.aliases]))
        this.#byName.set(name, [...(this.#byName.get(name) ?? []), area])
  }

  /** Loads the area of the caller's organisation, with the areas above and inside it. */
  static async load(ctx: Context): Promise<AreaIndex> {
    const { root } = await ctx.get(
      sql<{ root: string }>`select area_code as root from organisations.organisation where id = ${ctx.post.node.id}`,
    )
    const areas = await ctx.query(sql<Area>`
      select code, name, short_name, above || code as line, ${areaAliasesSql('a')} as aliases from areas.area a
      where retired_on is null and (${root} = any(above) or code in (select unnest(above || code) from areas.area where code = ${root}))`)
    return new AreaIndex(root, areas)
  }

  contains(outer: string, inner: string): boolean {
    return outer === inner || this.#byCode.get(inner)?.line.includes(outer) === true
  }

  /** Formats the last three levels as a path that `find` accepts: 金平县/金水河镇/隔界村. */
  describe(code: string): string {
    const line = this.#byCode.get(code)?.line.slice(-3) ?? [code]
    return line.map((each) => this.#byCode.get(each)?.shortName ?? each).join('/')
  }

  /** Finds the longest area name at the start of the text, with the accepted areas of that name. */
  #readFirst(text: string, accepts: (area: Area) => boolean): { areas: Area[]; rest: string } | undefined {
    for (let length = Math.min(text.length, 24); length >= 2; length -= 1) {
      const areas = this.#byName.get(text.slice(0, length))?.filter(accepts) ?? []
      if (areas.length > 0) return { areas, rest: text.slice(length) }
    }
    return undefined
  }

  /**
   * Reads area names from the start of the text, each inside the one before.
   * @returns the areas inside `within` that match the last name
   */
  readLeading(text: string, within: string): { codes: string[]; rest: string } {
    let found: { areas: Area[]; rest: string } = { areas: [], rest: text }
    for (;;) {
      const above = found.areas
      const next = this.#readFirst(
        found.rest,
        ({ code }) =>
          (this.contains(within, code) || this.contains(code, within)) &&
          (above.length === 0 || above.some((outer) => outer.code !== code && this.contains(outer.code, code))),
      )
      if (next === undefined)
        return { codes: above.map(({ code }) => code).filter((code) => this.contains(within, code)), rest: found.rest }
      found = next
    }
  }

  /** Finds the areas that match a cell: inside `preferred`, or else inside the root. @param cell a code, a name or a path */
  find(cell: string, preferred: string): string[] {
    if (/^(\d{6}|\d{9}|\d{12})$/.test(cell))
      return [this.#byName.get(cell.padEnd(12, '0'))?.[0]?.code ?? cell.padEnd(12, '0')].filter((code) => this.contains(this.root, code))
    const text = cell.replaceAll(/[/\\>›,、-]/g, '')
    for (const within of [preferred, this.root]) {
      const { codes, rest } = this.readLeading(text, within)
      if (codes.length > 0 && /^(委会|民委员会|居委会|居民委员会)?$/.test(rest))
        return codes.filter((code) => this.contains(this.root, code))
    }
    return []
  }

  /**
   * Splits a name into the places that it starts with, down to a township, and the rest.
   * The last place stays in the rest when only the word for a kind would remain: 金平县金水河镇党委 gives 金平县 and 金水河镇党委.
   */
  splitPlaces(name: string): { places: string[]; rest: string } {
    const places: string[] = []
    for (let rest = name; ;) {
      const next = this.#readFirst(rest, (area) => !isVillage(area))
      const place = next?.areas[0]?.shortName
      if (next === undefined || place === undefined) return { places, rest }
      if (isKindOnly(next.rest) || /^[委直]/.test(next.rest)) return { places, rest: `${place}${next.rest}` }
      places.push(place)
      rest = next.rest
    }
  }

  /** Applies `splitPlaces` to the name's key. A 街道's 党工委 has the same key as the 党委 that it was. */
  splitKey(name: string): { places: string[]; rest: string } {
    const { places, rest } = this.splitPlaces(nameKey(name))
    return { places, rest: rest.replace(/街道工委$/, '街道委') }
  }

  /** Returns the everyday names of an area and of those above it. */
  namesAround(code: string): string[] {
    return (this.#byCode.get(code)?.line ?? []).flatMap((each) => this.#byCode.get(each)?.shortName ?? [])
  }
}
