/** Derives each person's status on a given date from their facts, and applies the civil service rules to it. */
import {
  type Cadre,
  type Fact,
  listCadreFacts,
  listCadreFiles,
  createKinResolver,
  listUnitsAndPositions,
  findHomeUnitId,
  isLevelOnly,
  isUndated,
  lastsUntil,
  listPromotionBars,
  namesRecruit,
} from '#modules/intranet/cadres'
import { type Context, type Node, type LocalizedText, sql } from '#platform'
import { factForms, civilServantProcedures } from '#procedures/intranet'
import {
  type Grade,
  type Outcome,
  calculatePromotionEligibility,
  calculateGradeQuotas,
  recruitProbationEnd,
  retirementOf,
  describeUnfitConsequence,
} from '#rules/grades'

export interface Person extends Cadre {
  /** The facts that started by that date, plus all assessments, particulars and remarks. */
  facts: Fact[]
  /** Undefined if the person is not a civil servant. */
  registration: Fact | undefined
  graded: Fact | undefined
  grade: Grade | null
  offices: Fact[]
  unitId: string | null
  outcomes: Record<number, Outcome>
}

export type Staff = Awaited<ReturnType<typeof loadStaffAsOf>>

const kinds = [
  'PARTICULARS',
  'OFFICE',
  'GRADE',
  'REGISTRATION',
  'EDUCATION',
  'ASSESSMENT',
  'SANCTION',
  'REMARK',
  'KIN',
  'QUARTERLY',
  'TRAINING',
] as const

/** Returns a fact's text answer, or an empty string. */
export const factText = (fact: Fact | undefined, key: string): string => (fact?.answers[key] as string | undefined) ?? ''
export const latestFact = ({ facts }: Person, kind: Fact['kind']): Fact | undefined => facts.findLast((fact) => fact.kind === kind)
export const optionsOf = (kind: Fact['kind'], key: string): Readonly<Record<string, LocalizedText>> => factForms[kind][key]?.options ?? {}
export const leadingOffices = ({ offices }: Person): Fact[] => offices.filter((office) => factText(office, 'level') !== 'STAFF')

export const quarterlyFactsOf = ({ facts }: Person, year: number): Fact[] =>
  facts.filter((fact) => fact.kind === 'QUARTERLY' && factText(fact, 'year') === String(year))

/** An undated fact reaches back to the end of the previous one of its kind, or else to the start of the person's work. */
export function hasStartedBy(fact: Fact, all: readonly Fact[], on: string): boolean {
  if (fact.from <= on || !isUndated(fact)) return fact.from <= on
  const isEarlier = (other: Fact) => other.kind === fact.kind && other.from < fact.from && !isLevelOnly(other)
  return all.every((other) => factText(other, 'workingSince') <= on && !(isEarlier(other) && (other.until ?? on) >= on))
}

export function personAsOf(file: Cadre, all: readonly Fact[], on: string): Person {
  const facts = all.filter(
    (fact) => hasStartedBy(fact, all, on) || ['ASSESSMENT', 'QUARTERLY', 'PARTICULARS', 'REMARK'].includes(fact.kind),
  )
  const current = (kind: Fact['kind']) => facts.filter((fact) => fact.kind === kind && (fact.until ?? on) >= on)
  const [registration, graded, offices] = [current('REGISTRATION').at(-1), current('GRADE').at(-1), current('OFFICE')]
  const unitId = findHomeUnitId(registration, offices)
  const years = facts.filter((fact) => fact.kind === 'ASSESSMENT' && factText(fact, 'of') === 'YEAR')
  const outcomes = Object.fromEntries(years.map((fact) => [factText(fact, 'year'), factText(fact, 'outcome') as Outcome]))
  return { ...file, facts, registration, graded, grade: graded ? (factText(graded, 'grade') as Grade) : null, offices, unitId, outcomes }
}

/** Loads an office's people, sorted by name, with its units and positions. */
export async function loadStaffAsOf(ctx: Context, office: Node, on: string) {
  const [files, facts, establishment] = await Promise.all([
    listCadreFiles(ctx, office),
    listCadreFacts(ctx, office, kinds),
    listUnitsAndPositions(ctx, office),
  ])
  const byFile = Map.groupBy(facts, ({ cadreId }) => cadreId)
  const people = files.map((file) => personAsOf(file, byFile.get(file.id) ?? [], on))
  return { ...establishment, people, servants: people.filter(({ registration }) => registration), on, at: office.county }
}

/** Lists a person's relatives in a unit. It is enough that either file names the other. */
export function listKinInUnit({ people, on }: Staff, person: Person, unitId: string): Person[] {
  const born = new Map(people.map((each) => [each.id, latestFact(each, 'PARTICULARS')?.answers['bornOn']]))
  const resolveKin = createKinResolver(people, (id) => born.get(id))
  const names = ({ facts }: Person, { id }: Person) =>
    facts.some((fact) => fact.kind === 'KIN' && (fact.until ?? on) >= on && resolveKin(fact).includes(id))
  const isThere = (other: Person) => other.unitId === unitId || other.offices.some((office) => office.unitId === unitId)
  return people.filter((other) => other.id !== person.id && isThere(other) && (names(person, other) || names(other, person)))
}

/** Returns the last day of a recruit's probation. Null for others, and once the recruit has had a grade or a leading office. */
export function probationEndDate({ registration, facts, offices }: Person, at: string): string | null {
  if (registration === undefined || factText(registration, 'way') !== 'RECRUITED') return null
  // A roster also says 录用 of people who were recruited long ago.
  if (isUndated(registration) && !offices.some((office) => namesRecruit(factText(office, 'title')))) return null
  const since = facts.filter(({ until }) => until === null || until >= registration.from)
  const isPlaced = since.some((fact) => fact.kind === 'GRADE' || (fact.kind === 'OFFICE' && factText(fact, 'level') !== 'STAFF'))
  return isPlaced ? null : recruitProbationEnd(registration.from, at)
}

/** Returns the date since which the person has held this level continuously. A move between offices of the same level does not reset it. */
function levelSince({ facts }: Person, office: Fact): string {
  const sameLevel = facts.filter((fact) => fact.kind === 'OFFICE' && factText(fact, 'level') === factText(office, 'level'))
  return sameLevel.reduceRight((since, { from, until }) => (from < since && lastsUntil(until, since) ? from : since), office.from)
}

const currentRanks = (person: Person) => [
  ...leadingOffices(person).map((office) => ({ what: factText(office, 'level'), since: levelSince(person, office) })),
  ...(person.graded ? [{ what: factText(person.graded, 'grade'), since: person.graded.from }] : []),
]

export const promotionProspect = (person: Person, on: string) =>
  calculatePromotionEligibility({ held: currentRanks(person), outcomes: person.outcomes, holds: listPromotionBars(person.facts) }, on)

/**
 * Describes the action required if the latest assessment is unfit (不称职). After a single unfit year, a later grade or office shows that
 * it was taken.
 */
export function pendingUnfitAction(person: Person): LocalizedText | null {
  const year = Math.max(...Object.keys(person.outcomes).map(Number))
  if (person.outcomes[year] !== 'UNFIT') return null
  const again = person.outcomes[year - 1] === 'UNFIT'
  const isLowered = [person.graded, ...person.offices].some((fact) => fact !== undefined && !isUndated(fact) && fact.from > `${year}-12-31`)
  return isLowered && !again ? null : describeUnfitConsequence(again)
}

export function retirementFor(person: Person) {
  const bornOn = factText(latestFact(person, 'PARTICULARS'), 'bornOn')
  const isSenior = currentRanks(person).some(({ what }) => /^(BUREAU|COUNTY|INSPECTOR|RESEARCHER)/.test(what))
  return bornOn === '' ? null : retirementOf(bornOn, person.sex === 'MALE' ? 'MAN' : isSenior ? 'SENIOR_WOMAN' : 'WOMAN')
}

/** Returns a unit's grade quota, from its establishment and the office's administrative tier. */
export function unitQuota({ units, servants, on, at }: Staff, unitId: string | null) {
  const tier = at.endsWith('0000') ? 'PROVINCE' : at.endsWith('00') ? 'PREFECTURE' : 'COUNTY'
  const currentGrades = servants.flatMap((person) => (person.unitId === unitId ? (person.grade ?? []) : []))
  return calculateGradeQuotas(tier, units.find(({ id }) => id === unitId)?.establishment ?? 0, currentGrades, { on, at })
}

/** Lists the office's open cases of this module's procedures, with the person or unit concerned. */
export const listOpenServantCases = (ctx: Context, office: Node) =>
  ctx.query(sql<{ id: string; procedure: string; aboutId: string }>`
    select id, procedure, about_id from cases.case
    where county = ${office.county} and organisation_id = ${office.id} and closed_on is null and procedure = any(${civilServantProcedures.map(({ code }) => code)}::text[])`)

/** Finds the case of a unit's assessment sheet that awaits the head. */
export const findOpenSheetCase = async (ctx: Context, office: Node, code: string, unitId: string): Promise<string | null> =>
  (await listOpenServantCases(ctx, office)).find(({ aboutId, procedure }) => aboutId === unitId && procedure === code)?.id ?? null
