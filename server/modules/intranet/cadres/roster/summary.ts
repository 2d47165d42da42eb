/** Keeps `cadres.summary` current: one row per file with the values that the roster shows and searches. */
import { setImmediate } from 'node:timers/promises'
import { type FactKind, levels } from '#contract/intranet/personnel'
import { rosterLimits } from '#contract/intranet/roster'
import { advisoryLock, type Context, domainError, type Node, put, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { type Cadre, type Fact, findPostStart, listCadreFacts, officeColumns } from '../file.ts'
import { schoolNameOf } from '../form/career.ts'
import { formatCareerPeriod, formatDottedMonth, type Schooling } from '../form/content.ts'
import { buildApprovalForm, factTextGetter, registrationsAsOffices } from '../form/fromFacts.ts'
import type { Establishment } from '../form/titles.ts'
import { listUnitsAndPositions } from '../units.ts'
import { levelIndexOf } from '../criticalFacts.ts'
import { educationIndexOf } from '../education.ts'
import { listFactsAtVersions, type Versions } from '../decisions/record.ts'
import { isUndated } from '../factDates.ts'
import { buildHistory, factsAsOf, isStatusFact, standingIn } from '../history/standing.ts'
import { partyYearsOf } from '../partyYears.ts'

const kinds: readonly FactKind[] = [
  'PARTICULARS',
  'OFFICE',
  'GRADE',
  'REGISTRATION',
  'EDUCATION',
  'EXPERIENCE',
  'TRAINING',
  'ASSESSMENT',
  'REWARD',
  'SANCTION',
  'REMARK',
  'KIN',
]
const filesPerBatch = 1000

const startOf = (fact: Fact | undefined): string | null => (fact === undefined || fact.answers['undated'] !== undefined ? null : fact.from)
const formatSchooling = ({ education, degree }: Schooling): string => [education, degree].filter(Boolean).join('，')
/** The second school field of a form often holds only the department and subject. */
const formatSchool = ({ school, degreeSchool }: Schooling): string =>
  [...new Set([school, degreeSchool])].filter(Boolean).join(/大学|党校/.test(degreeSchool) ? '；' : '')

type StaleFile = Cadre & { spelt: string; sortOrder: number | null }

function summarize(
  { id, version: _version, ...file }: StaleFile,
  all: readonly Fact[],
  { units, positions }: Establishment,
  today: string,
  enteredBy = today,
) {
  const facts = factsAsOf(all, today, enteredBy)
  const ofKind = (kind: FactKind) => facts.filter((fact) => fact.kind === kind)
  const history = buildHistory(facts)
  const standing = standingIn(history, today)
  const form = buildApprovalForm({ ...file, facts: registrationsAsOffices(facts, units) }, today, '', {})
  const particular = factTextGetter(ofKind('PARTICULARS').at(-1))
  // The main office is the highest. Among equals it is in the person's unit, and the first in that unit's order.
  const isElsewhere = ({ unitId }: Fact) => Number(unitId !== standing.unitId)
  const placeOf = ({ positionId }: Fact) =>
    positionId === null ? positions.length : positions.findIndex((position) => position.id === positionId)
  const offices = standing.offices.toSorted(
    (a, b) => levelIndexOf(a) - levelIndexOf(b) || isElsewhere(a) - isElsewhere(b) || placeOf(a) - placeOf(b),
  )
  const [main] = offices
  const seated = offices.flatMap(({ unitId, positionId }) => (unitId === null ? [] : { unitId, positionId }))
  const hasOwnPost = seated.some(({ unitId }) => unitId === standing.unitId)
  const places = hasOwnPost || standing.unitId === null ? seated : [{ unitId: standing.unitId, positionId: null }, ...seated]
  // `levelSince` restarts after a period at another level.
  const otherLevelUntil =
    history.findLast(({ level, offices: held }) => level !== undefined && level !== standing.level && held.some((fact) => !isUndated(fact)))
      ?.until ?? ''
  const isAtLevel = (fact: Fact) =>
    main !== undefined && levelIndexOf(fact) === levelIndexOf(main) && (fact.until ?? today) > otherLevelUntil
  const finished = ofKind('EDUCATION').filter(({ until }) => (until ?? today) <= today)
  const schools = [...new Set(ofKind('EDUCATION').flatMap((fact) => ['school', 'degreeSchool'].map(factTextGetter(fact))))].filter(Boolean)
  const changes = all.flatMap(({ from, until }) => [addDays(from, -1), ...(until === null ? [] : [addDays(until, -1), until])])
  const relatives = all.filter(({ kind }) => kind === 'KIN')
  return {
    ...file,
    cadreId: id,
    validUntil: changes.filter((day) => day >= today).toSorted()[0] ?? '9999-12-31',
    bornOn: particular('bornOn') || null,
    joinedOn: particular('joinedOn') || null,
    partyYearsSince: partyYearsOf(ofKind('PARTICULARS').at(-1), today).since,
    workingSince: particular('workingSince') || null,
    postSince: main === undefined ? null : findPostStart(main, ofKind('OFFICE')),
    levelSince: startOf(ofKind('OFFICE').find(isAtLevel) ?? main),
    levelIndex: main === undefined ? (places.length > 0 ? levels.indexOf('STAFF') : null) : levelIndexOf(main),
    grade: factTextGetter(standing.graded)('grade'),
    educationIndex: educationIndexOf(finished),
    fullTimeIndex: educationIndexOf(finished.filter(({ answers }) => answers['way'] === 'FULL_TIME')),
    isServant: standing.registration !== undefined,
    unitIds: places.map(({ unitId }) => unitId),
    positionIds: places.map(({ positionId }) => positionId),
    kinIds: relatives.flatMap(({ kinId }) => kinId ?? []),
    kinNames: relatives.map(({ answers }) => String(answers['name'])),
    post: form.holds,
    ethnicity: form.ethnicity,
    nativePlace: form.nativePlace,
    birthPlace: form.birthplace,
    politics: particular('joinedOn') === '' ? particular('otherParty') : '中共党员',
    health: form.health,
    professionalTitle: form.professionalTitle,
    expertise: form.speciality,
    fullTime: formatSchooling(form.fullTime),
    inService: formatSchooling(form.inService),
    fullTimeSchool: formatSchool(form.fullTime),
    inServiceSchool: formatSchool(form.inService),
    school: schools.join('；'),
    major: schools.map((school) => (schoolNameOf(school).endsWith('专业') ? school : school.slice(schoolNameOf(school).length))).join('；'),
    assessments: form.assessments,
    rewards: form.rewards,
    training: ofKind('TRAINING')
      .map((fact) => `${formatDottedMonth(fact.from.slice(0, 7))} ${factTextGetter(fact)('name')}`)
      .join('\n'),
    family: form.kin.map(({ relation, name, work }) => `${relation} ${name} ${work}`.trim()).join('\n'),
    career: form.career.map((line) => `${formatCareerPeriod(line)} ${line.text}`.trim()).join('\n'),
  }
}

/**
 * Builds the rows as of another day than today, or from earlier versions of the facts, without storing them.
 * @param only by default all files of the office. A unit selects everyone who was ever in it
 * @throws DomainError TOO_LARGE
 */
export async function buildSummariesAsOf(
  ctx: Context,
  office: Node,
  on: string,
  { ids: cadreIds, unitId, versions }: { ids: readonly string[] | undefined; unitId: string | undefined; versions: Versions | undefined },
) {
  const files = await ctx.query(sql<StaleFile>`
    select id, name, sex, member_id, version, spelt, sort_order from cadres.file
    where node_id = ${office.id} ${cadreIds === undefined ? sql`` : sql`and id = any(${cadreIds}::uuid[])`}
      ${unitId === undefined ? sql`` : sql`and id in (select cadre_id from cadres.fact where node_id = ${office.id} and unit_id = ${unitId})`}
    limit ${rosterLimits.rows + 1}`)
  if (files.length > rosterLimits.rows)
    throw domainError(
      'TOO_LARGE',
      `按日期查询一次最多${rosterLimits.rows}份档案，请先选择单位。`,
      `A roster of another day takes at most ${rosterLimits.rows} files. Select a unit first.`,
    )
  const ids = files.map(({ id }) => id)
  const known = await (versions === undefined ? listCadreFacts(ctx, office, kinds, ids) : listFactsAtVersions(ctx, office, ids, versions))
  const facts = Map.groupBy(known, ({ cadreId }) => cadreId)
  const establishment = await listUnitsAndPositions(ctx, office)
  // A file whose career starts later was not on that day's roster.
  const hasStarted = (all: readonly Fact[]) => !all.some(isStatusFact) || factsAsOf(all, on).some(isStatusFact)
  const rows = []
  for (const [n, file] of files.entries()) {
    const all = facts.get(file.id) ?? []
    if (cadreIds !== undefined || hasStarted(all))
      rows.push({ ...officeColumns(office), ...summarize(file, all, establishment, on, dayOf(ctx.now)) })
    if (n % 100 === 99) await setImmediate()
  }
  return rows
}

/**
 * Rebuilds stale rows of an office. A row whose file is being changed is skipped, and stays stale.
 * @param maxBatches of 1,000 files
 * @returns whether stale rows may be left
 */
export async function refreshSummaries(ctx: Context, office: Node, maxBatches = Infinity): Promise<boolean> {
  const today = dayOf(ctx.now)
  const isStale = sql`s.node_id = ${office.id} and (s.valid_until is null or s.valid_until < ${today}::date)`
  if ((await ctx.find(sql`select from cadres.summary s where ${isStale} limit 1`)) === undefined) return false
  await advisoryLock(ctx, `summaries ${office.id}`)
  const establishment = await listUnitsAndPositions(ctx, office)
  for (let batch = 0; batch < maxBatches; batch += 1) {
    const stale = await ctx.query(
      sql<{ id: string }>`select cadre_id as id from cadres.summary s where ${isStale} limit ${filesPerBatch} for update skip locked`,
    )
    const ids = stale.map(({ id }) => id)
    const files = await ctx.query(sql<StaleFile>`
      select id, name, sex, member_id, version, spelt, sort_order from cadres.file where county = ${office.county} and id = any(${ids}::uuid[])`)
    const facts = Map.groupBy(await listCadreFacts(ctx, office, kinds, ids), ({ cadreId }) => cadreId)
    const rows = files.map((file) => ({ ...officeColumns(office), ...summarize(file, facts.get(file.id) ?? [], establishment, today) }))
    await ctx.query(put('cadres.summary', ['county', 'cadreId'], rows))
    if (stale.length < filesPerBatch) return false
  }
  return true
}
