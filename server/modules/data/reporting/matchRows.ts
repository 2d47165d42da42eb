/** Finds the unit that each named row of a form means. A name that fits no unit or several gets none. */
import type { FormNotice, RowUnit } from '#contract/data/reporting'
import { compact } from '#modules/administration/imports'
import { shortName, stemOf } from '#modules/directory/areas'

export interface NamedUnit {
  key: string
  name: string
  /** Names under which a form may list the unit. */
  aliases: string[]
  /** The areas that it lies in, from the top down, which tell namesakes apart. */
  parents: string[]
}

export interface NamedRow {
  line: number
  name: string
  /** The cells to the left of the name. */
  context: string[]
  /** The areas that the form puts the row under. */
  parents?: string[]
}

/** Removes a number before a name, and the kind of office after it: 1.中共铜厂乡委员会 → 铜厂乡. */
export function placeOf(name: string): string {
  const text = compact(name.slice(0, 100)).replace(
    /^(\d{1,12}[.、)]?|\([\d一二三四五六七八九十]{1,3}\)|[一二三四五六七八九十]{1,3}[、.])(?=\D{2})/,
    '',
  )
  const office = /(党?总支部?|党?支部|党?工?委|(工作|总?支部)?委员会|(人民)?政府|办事处|(便民|为民|政务|党群)服务(中心|站))$/
  return shortName(
    shortName(text)
      .replaceAll(/^中共|[*:]$/g, '')
      .replace(office, ''),
  )
}

/** Returns a check that a cell, such as 铜厂 or 金平县铜厂乡党委, names an area. */
export function namesArea(text: string): (area: string) => boolean {
  const place = placeOf(text.replace(/[(（][^(（]*$/, ''))
  const stem = stemOf(place)
  return (area) => place.endsWith(area) || stemOf(area) === stem
}

/** Returns a check that a unit lies in every area that the cells name. */
export function liesWithin(texts: readonly string[]): (unit: NamedUnit) => boolean {
  const checks = texts.map(namesArea)
  return ({ parents }) => checks.every((check) => parents.some(check))
}

/** Townships become towns or streets and villages become communities, but a village is never the township of the same name. */
const tierOf = (place: string) => [/(村|社区)$/, /(乡|镇|街道)$/, /[县市区]$/].findIndex((ending) => ending.test(place))

function indexUnits<Unit extends NamedUnit>(units: readonly Unit[], keyOf: (alias: string) => string): (text: string) => Unit[] {
  const entries = units.flatMap((unit) => [...new Set(unit.aliases.map(keyOf))].map((key) => ({ key, unit })))
  const index = Map.groupBy(entries, ({ key }) => key)
  return (text) => index.get(keyOf(text))?.map(({ unit }) => unit) ?? []
}

/** A lower rank is a better match: the user's choice, the same name, the same place, the same stem, a resemblance, and a unit of another area. */
const ranks = { chosen: 0, name: 1, place: 2, stem: 3, similar: 4, elsewhere: 5 }

function createFinder<Unit extends NamedUnit>(units: readonly Unit[]): (row: NamedRow) => { found: Unit[]; rank: number } {
  const [byName, byPlace, byStem] = [
    indexUnits(units, compact),
    indexUnits(units, placeOf),
    indexUnits(units, (name) => stemOf(placeOf(name))),
  ]
  return ({ name, context, parents: stated = [] }) => {
    const place = placeOf(name)
    const liesIn = (unit: Unit, texts: readonly string[]) =>
      unit.parents.some((parent) => texts.some((text) => stemOf(placeOf(text)) === stemOf(parent)))
    // 金平县铜厂乡 and 新寨村(铜厂乡) name the area above as well.
    const [, own = '', bracketed = ''] = /^([^(]+)\((.+)\)$/.exec(place) ?? []
    const prefixed = Array.from(place, (_, at) =>
      byPlace(place.slice(at)).filter(({ parents }) => parents.some((parent) => place.slice(0, at).endsWith(parent))),
    )
    const isSameTier = (unit: Unit) => stemOf(place) === place || unit.aliases.some((alias) => tierOf(placeOf(alias)) === tierOf(place))
    const attempts: [number, Unit[]][] = [
      [ranks.name, byName(name)],
      // A branch or a service centre may be only a part of the place that it is named after.
      [/支部|服务/.test(name) ? ranks.stem : ranks.place, place === '' ? [] : byPlace(name)],
      [ranks.place, [...prefixed.flat(), ...byPlace(own).filter((unit) => liesIn(unit, [bracketed]))]],
      [ranks.stem, byStem(name).filter(isSameTier)],
    ]
    const [rank, found] = attempts.find(([, list]) => list.length > 0) ?? [ranks.similar, byStem(own || name)]
    const inside = found.filter(liesWithin(stated))
    // A unit without an area, such as a company's branch, can be neither confirmed nor ruled out.
    if (inside.length === 0)
      return { found, rank: found.some(({ parents }) => parents.length > 0) ? ranks.elsewhere : Math.max(rank, ranks.stem) }
    const inContext = inside.filter((unit) => liesIn(unit, context))
    return { rank, found: inContext.length > 0 ? inContext : inside }
  }
}

export interface RowMatches<Unit> {
  lines: Map<Unit, number>
  /** The units that need a new row. One that a doubtful row may mean gets none. */
  unlisted: Unit[]
  notices: FormNotice[]
}

/** @param choices the user's corrections; one whose unit is not listed in this period is ignored */
export function matchRows<Unit extends NamedUnit>(
  rows: readonly NamedRow[],
  units: readonly Unit[],
  choices: readonly RowUnit[],
): RowMatches<Unit> {
  const find = createFinder(units)
  const [byKey, chosen] = [Map.groupBy(units, ({ key }) => key), new Map(choices.map(({ line, unit }) => [line, unit]))]
  const matches = rows.flatMap((row) => {
    const key = chosen.get(row.line)
    if (key === null) return []
    const found = key === undefined ? undefined : byKey.get(key)
    return [{ ...row, ...(found ? { found, rank: ranks.chosen } : find(row)) }]
  })
  const lines = new Map<Unit, number>()
  const claims = Map.groupBy(matches, ({ found, rank }) => (found.length === 1 && rank < ranks.similar ? found[0] : undefined))
  for (const [unit, rivals] of claims) {
    const [best, second] = rivals.toSorted((a, b) => a.rank - b.rank)
    if (unit && best && best.rank !== second?.rank) lines.set(unit, best.line)
  }
  const notices = matches.flatMap(({ line, name, found, rank, parents = [] }): FormNotice[] => {
    const notice = (zh: string, en: string) => [
      { line, message: { zh: `第 ${line} 行“${name}”${zh}。`, en: `Row ${line} “${name}” ${en}.` } },
    ]
    const names = found
      .slice(0, 5)
      .map((unit) => unit.name)
      .join('、')
    if (found[0] === undefined)
      return notice(
        '在平台中未找到，未予填写。请选择对应单位；如层级不符，请在“设置各列”中更改“统计到”',
        'is not filled, because no unit has this name. Choose its unit, or change the level of the rows in “Bind columns”',
      )
    if (rank === ranks.elsewhere) {
      const actual = found
        .slice(0, 5)
        .map((unit) => unit.parents.slice(-2).join(''))
        .join('、')
      return notice(
        `未予填写：表中列在“${parents.join('')}”下，平台中属于“${actual}”，其数字已计入合计。请更正表样，或选择对应单位`,
        `is not filled: the form lists it under “${parents.join('')}”, but it belongs to “${actual}”. The total includes it. Correct the form, or choose its unit`,
      )
    }
    if (lines.get(found[0]) === line)
      return rank === ranks.stem ? notice(`按“${names}”填写，请核对`, `is filled as “${names}”. Check it`) : []
    return notice(
      `名称重复或不明确，未予填写。可能是“${names}”，其数字已计入合计。请选择对应单位`,
      `is not filled, because its name is repeated or unclear. It may mean “${names}”, which the total includes. Choose its unit`,
    )
  })
  const mentioned = new Set(matches.flatMap(({ found }) => found))
  return { lines, unlisted: units.filter((unit) => !mentioned.has(unit)), notices }
}
