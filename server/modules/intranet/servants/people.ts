/** The people of an office as their facts have them on one day, and what the rules make of them. */
import { type Cadre, type Fact, factsOf, filesOf, kinAmong, unitsOf } from '#modules/intranet/cadres'
import { type Context, type Node, type LocalizedText, sql } from '#platform'
import { factForms, ofServants } from '#procedures/intranet'
import { addDays } from '#rules'
import { type Grade, type Outcome, prospectOf, quotaOf, recruitUntil, retirementOf, sanctionUntil, unfitMeans } from '#rules/grades'

export interface Person extends Cadre {
  /** All that began by that day, and assessments whenever they were written down. */
  facts: Fact[]
  /** Undefined: no civil servant. */
  registration: Fact | undefined
  graded: Fact | undefined
  grade: Grade | null
  offices: Fact[]
  unitId: string | null
  outcomes: Record<number, Outcome>
}

export type Staff = Awaited<ReturnType<typeof staffOn>>

const kinds = ['PARTICULARS', 'OFFICE', 'GRADE', 'REGISTRATION', 'EDUCATION', 'ASSESSMENT', 'SANCTION', 'KIN'] as const

/** An answer that is a text; empty where there is none. */
export const said = (fact: Fact | undefined, key: string): string => (fact?.answers[key] as string | undefined) ?? ''
export const latest = ({ facts }: Person, kind: Fact['kind']): Fact | undefined => facts.findLast((fact) => fact.kind === kind)
export const optionsOf = (kind: Fact['kind'], key: string): Readonly<Record<string, LocalizedText>> => factForms[kind][key]?.options ?? {}
export const leading = ({ offices }: Person): Fact[] => offices.filter((office) => said(office, 'level') !== 'STAFF')

export function personOn(file: Cadre, all: readonly Fact[], on: string): Person {
  const facts = all.filter(({ kind, from }) => from <= on || kind === 'ASSESSMENT' || kind === 'PARTICULARS')
  const holding = (kind: Fact['kind']) => facts.filter((fact) => fact.kind === kind && (fact.until ?? on) >= on)
  const [registration, graded, offices] = [holding('REGISTRATION').at(-1), holding('GRADE').at(-1), holding('OFFICE')]
  // An appointment takes somebody to another unit without a new registration; an office beside their own does not.
  const seats = offices.flatMap(({ unitId }) => unitId ?? [])
  const unitId = seats.find((id) => id === registration?.unitId) ?? seats[0] ?? registration?.unitId ?? null
  const years = facts.filter((fact) => fact.kind === 'ASSESSMENT' && said(fact, 'of') === 'YEAR')
  const outcomes = Object.fromEntries(years.map((fact) => [said(fact, 'year'), said(fact, 'outcome') as Outcome]))
  return { ...file, facts, registration, graded, grade: graded ? (said(graded, 'grade') as Grade) : null, offices, unitId, outcomes }
}

/** Everybody by name, with the units. */
export async function staffOn(ctx: Context, office: Node, on: string) {
  const [files, facts, establishment] = await Promise.all([filesOf(ctx, office), factsOf(ctx, office, kinds), unitsOf(ctx, office)])
  const byFile = Map.groupBy(facts, ({ cadreId }) => cadreId)
  const people = files.map((file) => personOn(file, byFile.get(file.id) ?? [], on))
  return { ...establishment, people, servants: people.filter(({ registration }) => registration), on, at: office.county }
}

/** Their relatives in a unit. It is enough that one of two files names the other. */
export function kinAt({ people, on }: Staff, person: Person, unitId: string): Person[] {
  const born = new Map(people.map((each) => [each.id, latest(each, 'PARTICULARS')?.answers['bornOn']]))
  const meant = kinAmong(people, (id) => born.get(id))
  const names = ({ facts }: Person, { id }: Person) =>
    facts.some((fact) => fact.kind === 'KIN' && (fact.until ?? on) >= on && meant(fact).includes(id))
  const isThere = (other: Person) => other.unitId === unitId || other.offices.some((office) => office.unitId === unitId)
  return people.filter((other) => other.id !== person.id && isThere(other) && (names(person, other) || names(other, person)))
}

/** The last day of probation of a recruit who has had neither a grade nor a leading office since. */
export function trialOf({ registration, facts }: Person, at: string): string | null {
  if (registration === undefined || said(registration, 'way') !== 'RECRUITED') return null
  const since = facts.filter(({ until }) => until === null || until >= registration.from)
  const isPlaced = since.some((fact) => fact.kind === 'GRADE' || (fact.kind === 'OFFICE' && said(fact, 'level') !== 'STAFF'))
  return isPlaced ? null : recruitUntil(registration.from, at)
}

const periods = { WARNING: '警告', DEMERIT: '记过', GRAVE_DEMERIT: '记大过', DEMOTION: '降级撤职', REMOVAL: '降级撤职' } as const

/** Each with its last day: that of the file, else that of the law. */
export const sanctionsOf = ({ facts }: Person) =>
  facts
    .filter(({ kind }) => kind === 'SANCTION')
    .map((fact) => {
      const name = said(fact, 'sanction') as keyof typeof periods
      const { zh = '', en = '' } = optionsOf('SANCTION', 'sanction')[name] ?? {}
      return { name, words: { zh: `${zh}处分期间`, en }, from: fact.from, until: fact.until ?? sanctionUntil(periods[name], fact.from) }
    })

/** Since when they have held this level without a break: a move from one office to another of the same level does not begin the years anew. */
function levelSince({ facts }: Person, office: Fact): string {
  const alike = facts.filter((fact) => fact.kind === 'OFFICE' && said(fact, 'level') === said(office, 'level'))
  return alike.reduceRight(
    (since, { from, until }) => (from < since && (until === null || addDays(until, 1) >= since) ? from : since),
    office.from,
  )
}

const heldBy = (person: Person) => [
  ...leading(person).map((office) => ({ what: said(office, 'level'), since: levelSince(person, office) })),
  ...(person.graded ? [{ what: said(person.graded, 'grade'), since: person.graded.from }] : []),
]

export const prospectFor = (person: Person, on: string) =>
  prospectOf({ held: heldBy(person), outcomes: person.outcomes, holds: sanctionsOf(person) }, on)

/** What must follow from the latest assessment, until a grade or an office that began after its year shows that it has. */
export function unfitOf(person: Person): LocalizedText | null {
  const year = Math.max(...Object.keys(person.outcomes).map(Number))
  if (person.outcomes[year] !== 'UNFIT') return null
  const again = person.outcomes[year - 1] === 'UNFIT'
  const isLowered = [person.graded, ...person.offices].some((fact) => fact !== undefined && fact.from > `${year}-12-31`)
  return isLowered && !again ? null : unfitMeans(again)
}

export function retirementFor(person: Person) {
  const bornOn = said(latest(person, 'PARTICULARS'), 'bornOn')
  const isSenior = heldBy(person).some(({ what }) => /^(BUREAU|COUNTY|INSPECTOR|RESEARCHER)/.test(what))
  return bornOn === '' ? null : retirementOf(bornOn, person.sex === 'MALE' ? 'MAN' : isSenior ? 'SENIOR_WOMAN' : 'WOMAN')
}

/** The quota of a unit, by its establishment and the tier of the office. */
export function quotaAt({ units, servants, on, at }: Staff, unitId: string | null) {
  const tier = at.endsWith('0000') ? 'PROVINCE' : at.endsWith('00') ? 'PREFECTURE' : 'COUNTY'
  const held = servants.flatMap((person) => (person.unitId === unitId ? (person.grade ?? []) : []))
  return quotaOf(tier, units.find(({ id }) => id === unitId)?.establishment ?? 0, held, { on, at })
}

/** The cases about somebody or a unit that this module's definitions have open. */
export const openCases = (ctx: Context, office: Node) =>
  ctx.query(sql<{ id: string; procedure: string; aboutId: string }>`
    select id, procedure, about_id from cases.case
    where county = ${office.county} and organisation_id = ${office.id} and closed_on is null and procedure = any(${ofServants.map(({ code }) => code)}::text[])`)
