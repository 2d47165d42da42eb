/**
 * Rules as data: what `rules.json` says of a rule, what an area has laid down instead, and which wording held on a day. A record is judged by the
 * wording of its own day and place, so every number is asked for with both.
 */
import { addDays } from './dates.ts'
import catalogue from './rules.json' with { type: 'json' }

export interface Rule {
  id: string
  name_zh: string
  /** The document, with its year in brackets; or in plain words where there is no single document. */
  source: string
  /** `11`, `8,10`, or a chapter: `ch.2`. Null when not verified. */
  article: string | null
  confidence: string
  type: string
  params: Params
  scope: string
  /** Two digits, for a rule from one province's document; elsewhere it binds nobody. */
  province?: string
  configurable: boolean
  note?: string
  /** What was in force before, the latest first; each with its last day. */
  earlier?: readonly ({ until: string } & Partial<Pick<Rule, 'source' | 'article' | 'params'>>)[]
}

export type Params = Readonly<Record<string, unknown>>

/** The day and the place a rule is asked for. */
export interface RuleContext {
  /** YYYY-MM-DD, Asia/Shanghai. */
  on: string
  /** Six-digit code of a county, a prefecture or the province (GB/T 2260); `000000` is the country: only what holds everywhere. */
  at: string
}

/** For rules that no area may set (`configurable` is false): as they read now. */
export const nationalDefault: RuleContext = { on: '9999-12-31', at: '000000' }

/** What an area has laid down for a rule that leaves it room (`configurable`), from a day on. */
export interface LocalWording {
  ruleId: string
  /** As in `RuleContext`. */
  at: string
  from: string
  /** All parameters of the rule. Null: from that day holds again what is laid down above. */
  params: Params | null
  /** The document that lays it down. */
  source: string
  article: string | null
}

/** A rule as it reads in an area from a day on; without one, what is above it holds. */
interface Reading {
  /** 53, 5306 or 530602. */
  area: string
  from: string
  reads: Rule | undefined
}

let byId: ReadonlyMap<string, Rule> | undefined
let local: ReadonlyMap<string, readonly Reading[]> = new Map()

/** `530600` → `5306`: what every code inside begins with. */
const inside = (code: string) => code.replace(/(00){1,3}$/, '')

/** Does the first of these areas hold the second? */
export const holdsArea = (code: string, other: string): boolean => other.startsWith(inside(code))

/** The rule as it reads in general today, or undefined. Looked up in a table made at the first call, so that code that asks nothing costs nothing. */
export function findRule(id: string): Rule | undefined {
  byId ??= new Map(allRules().map((each) => [each.id, each]))
  return byId.get(id)
}

/**
 * From now on these local wordings hold beside `rules.json`; of two for the same day the first. The server reads them from its database, a phone from
 * what it has fetched. They outlive the release they were laid down in: one of a rule that is not known here holds for nobody.
 */
export function holdWordings(all: readonly LocalWording[]): void {
  const readings = all.flatMap(({ ruleId, at, from, params, source, article }) => {
    const known = findRule(ruleId)
    if (known === undefined) return []
    const reads = params === null ? undefined : { ...known, params, source, article, confidence: 'confirmed' }
    return [{ ruleId, area: inside(at), from, reads }]
  })
  // The nearest area first, and of each the latest day.
  readings.sort((a, b) => b.area.length - a.area.length || (a.from < b.from ? 1 : a.from > b.from ? -1 : 0))
  local = Map.groupBy(readings, ({ ruleId }) => ruleId)
}

/** Days after this one from which a rule reads differently there. */
export const wordingsAhead = ({ on, at }: RuleContext): string[] =>
  [...local.values()].flatMap((readings) => readings.flatMap(({ area, from }) => (from > on && at.startsWith(area) ? [from] : [])))

let added: readonly Rule[] = []

/** Every rule, as it reads in general. */
export const allRules = (): readonly Rule[] => [...catalogue.rules, ...added]

/** Rules that only one zone has. */
export function addRules(rules: readonly Rule[]): void {
  added = [...added, ...rules]
  byId = undefined
}

function general(id: string): Rule {
  const found = findRule(id)
  if (found === undefined) throw new Error(`rules.json has no rule ${id}`)
  return found
}

/**
 * The rule as it reads on that day in that place: what the county has laid down, else the prefecture, else the province, else what holds everywhere.
 * @throws Error on an id that is not in `rules.json`: a mistake of the program, not of a person
 */
export function rule(id: string, when: RuleContext): Rule {
  const settled = new Set<string>()
  for (const { area, from, reads } of local.get(id) ?? []) {
    if (from > when.on || settled.has(area) || !when.at.startsWith(area)) continue
    if (reads !== undefined) return reads
    settled.add(area)
  }
  return generalOn(id, when.on)
}

function generalOn(id: string, day: string): Rule {
  const now = general(id)
  const then = now.earlier?.findLast(({ until }) => day <= until)
  if (then === undefined) return now
  const known = former.get(then)
  if (known !== undefined) return known
  const { until: _until, ...said } = then
  const read = { ...now, ...said }
  former.set(then, read)
  return read
}

/** Earlier wordings are read as whole rules, each made once. */
const former = new WeakMap<object, Rule>()

/** A whole number of a rule. @throws Error when the rule does not state it */
export function count(id: string, name: string, when: RuleContext): number {
  // What an area laid down before the rule had this number says nothing of it.
  const value = rule(id, when).params[name] ?? general(id).params[name]
  if (typeof value !== 'number' || !Number.isInteger(value)) throw new Error(`${id} states no whole number ${name}`)
  return value
}

/** A word or a test of a rule, such as `present*2>=eligible`. @throws Error when the rule does not state it */
export function wording(id: string, name: string, when: RuleContext): string {
  const value = rule(id, when).params[name]
  if (typeof value !== 'string') throw new Error(`${id} states no ${name}`)
  return value
}

/**
 * `1-` and eight hex digits of what the rule says (FNV-1a over source, article and parameters). It changes when and only when
 * these do; `wordingOf` finds the wording again.
 */
export const versionOf = (id: string, when: RuleContext): string => fingerprintOf(rule(id, when))

/** `versionOf` as a table, for SQL: by area (`532530`, `5325`, `53`, and '' for everywhere else), the latest first day first. The nearest area alone counts. */
export function spansOf(id: string): Record<string, { from: string; version: string }[]> {
  const readings = local.get(id) ?? []
  const changes = (general(id).earlier ?? []).map(({ until }) => addDays(until, 1))
  const spansIn = (area: string) => {
    const laidDown = readings.flatMap((reading) => (area.startsWith(reading.area) ? [reading.from] : []))
    const days = [...new Set(['1900-01-01', ...changes, ...laidDown])].toSorted().toReversed()
    return days.map((from) => ({ from, version: versionOf(id, { on: from, at: area.padEnd(6, '0') }) }))
  }
  return Object.fromEntries(['', ...readings.map(({ area }) => area)].map((area) => [area, spansIn(area)]))
}

/** The version of a wording. */
export function fingerprintOf(read: Rule): string {
  const known = versions.get(read)
  if (known !== undefined) return known
  const { source, article, params } = read
  let hash = 0x811c9dc5
  for (const unit of JSON.stringify([source, article, params])) {
    hash = Math.imul(hash ^ (unit.codePointAt(0) ?? 0), 0x01000193)
  }
  const version = `${catalogue.schemaVersion}-${(hash >>> 0).toString(16).padStart(8, '0')}`
  versions.set(read, version)
  return version
}

const versions = new WeakMap<Rule, string>()

/** The wording a record was judged by, from the version it kept; undefined when nobody knows it. */
export function wordingOf(id: string, version: string): Rule | undefined {
  const now = findRule(id)
  if (now === undefined) return undefined
  const before = (now.earlier ?? []).map(({ until }) => generalOn(id, until))
  const laidDown = (local.get(id) ?? []).flatMap(({ reads }) => reads ?? [])
  return [now, ...before, ...laidDown].find((read) => fingerprintOf(read) === version)
}

/** Both languages, with the arithmetic and the article. */
export interface LocalizedText {
  zh: string
  en: string
}

/** A name as it stands in the middle of a sentence: “the general meeting”. */
export const within = ({ zh, en }: LocalizedText): LocalizedText => ({ zh, en: `${en.charAt(0).toLowerCase()}${en.slice(1)}` })

/** The same of each of these words. */
export const withinEach = <Name extends string>(words: Readonly<Record<Name, LocalizedText>>): Record<Name, LocalizedText> =>
  Object.fromEntries(Object.entries<LocalizedText>(words).map(([name, word]) => [name, within(word)])) as Record<Name, LocalizedText>

/** What every verdict carries: the rule it used and the wording of it at that time. */
export interface CitedVerdict {
  sentence: LocalizedText
  ruleId: string
  ruleVersion: string
}

export const ruled = (id: string, when: RuleContext, sentence: LocalizedText): CitedVerdict => ({
  sentence,
  ruleId: id,
  ruleVersion: versionOf(id, when),
})
