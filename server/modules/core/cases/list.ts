/** Lists the cases of an office. Each list scans one index and returns no total count. */
import { buildAreaFilter } from '#modules/directory/areas'
import type { listCases, listMyCases } from '#contract/core/cases'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds, isAgency, permissionsOf } from '#contract/roles'
import { nameDots } from '#modules/directory/members'
import {
  type Context,
  createMatcher,
  findFewIds,
  invalidCursor,
  isDay,
  isId,
  type Node,
  type RawBuilder,
  Scope,
  type Services,
  sql,
} from '#platform'
import { type Answers, isScheduledState, isChosen, list, isOfOrganisation, type Side, getPendingActionLabel } from '#procedures'
import { procedures, proceduresForRole } from '#procedures/definitions'
import { normalizeFormerNumber } from '#procedures/services'
import { addDays, dayOf } from '#rules'
import { decryptCaseKey } from './storage/answers.ts'
import { findStepHooks } from './workflow/stepHooks.ts'
import { measureConditions, isCounted, isCountedFor, isDepartment, isOfProcedure, caseKindSql, kindsOfSystem } from './measures.ts'
import { addOffices, handlesMostCases, isReadableWithin } from './lowerLevels.ts'
import { decryptTimelineRow, timelineRows } from './storage/packed.ts'
import { formatTimeOfDay } from './serialize.ts'
import { findCasesByName, hasTurn, hasTurnWithin, joinCase } from './search.ts'
import { isExcludedFromCase, mayReadProcedure, findMemberOnSide } from './workflow/parties.ts'
import { getProcedureDefinition, latestAnswers, readCaseUnrestricted } from './caseDetail.ts'
import { isBarredSql } from './workflow/barred.ts'

export type Keys = Pick<Services, 'secrets'>
type CaseListItem = ReturnsOf<typeof listMyCases>['items'][number]
export interface CaseListRow {
  id: string
  receivedBy: string
  county: string
  number: string
  procedure: string
  version: number
  name: string
  state: string
  openedOn: string
  entries: number
  due: string | null
  late?: boolean
  /** From the turn: `stands` is this office's own state, and `dueAt` its deadline if measured in minutes. */
  stands?: string | null
  dueAt?: string | null
  key: string
}

export const columns = sql`k.id, k.received_by, k.county, k.number, k.procedure, k.version, k.state, k.entries, k.opened_on,
  coalesce((select c.name from cases.concerned c where c.county = k.county and c.case_id = k.id order by c.field limit 1),
    (select e.by_name from cases.entry e where e.county = k.county and e.case_id = k.id and e.place = 1 and k.applicant_id is not null), '') as name`

/** Checks whether the reader acts for a side, either personally or on behalf of a member of their branch. */
export type ActsForSide = (side: Side | undefined, member: string | undefined, receivedBy: string) => boolean

export async function serializeCaseRows(
  ctx: Context,
  services: Keys,
  rows: readonly CaseListRow[],
  actsFor: ActsForSide,
  { waiting = false, fields }: { waiting?: boolean; fields?: readonly string[] | undefined } = {},
): Promise<CaseListItem[]> {
  const today = dayOf(ctx.now)
  const listed = await loadListedAnswers(ctx, services, rows, fields)
  return rows.map(({ version, key: _key, receivedBy, stands, dueAt, ...row }) => {
    const defined = getProcedureDefinition(row.procedure, version)
    const { words, steps } = defined
    const answers = listed.get(row.id) ?? {}
    const canActFor = (name: string) =>
      actsFor(defined.sides[name], findMemberOnSide({ defined, life: { answers } }, name)?.memberId, receivedBy)
    const own = Object.entries(steps).flatMap(([name, { words: called, from, by, form }]) =>
      form !== undefined && list(from).includes(row.state) && list(by).some(canActFor) ? [{ step: name, words: called }] : [],
    )
    const [step, bulkStep] = waiting
      ? (Object.entries(steps).find(([, { bulk, from }]) => bulk === true && list(from).includes(row.state)) ?? [])
      : []
    const stateWords = getPendingActionLabel(defined, stands ?? row.state)
    const bulk = step === undefined || bulkStep === undefined ? null : { step, words: bulkStep.words }
    const agreed = isScheduledState(defined, row.state)
    const late = row.late === true || (dueAt ? new Date(dueAt) < ctx.now : row.due !== null && row.due < today)
    const ended = defined.states[row.state]?.end !== undefined
    return {
      ...row,
      ...(ended && { ended }),
      ...(dueAt && { time: formatTimeOfDay(dueAt) }),
      words,
      stateWords,
      agreed,
      late,
      steps: own,
      bulk,
      said: answers,
    }
  })
}

/**
 * Loads the latest answers to the fields marked `listed`, by case id. Cases without such fields are not decrypted.
 * @param extraFields further fields to include
 */
export async function loadListedAnswers(
  ctx: Context,
  services: Keys,
  rows: readonly Pick<CaseListRow, 'id' | 'county' | 'procedure' | 'version'>[],
  extraFields: readonly string[] = [],
): Promise<Map<string, Answers>> {
  const listedFields = new Map(
    rows.flatMap(({ id, procedure, version }) => {
      const defined = getProcedureDefinition(procedure, version)
      const keys = Object.values(defined.forms).flatMap((form) =>
        Object.keys(form).filter((key) => form[key]?.listed === true || extraFields.includes(key)),
      )
      return keys.length === 0 ? [] : [[id, { defined, keys }] as const]
    }),
  )
  if (listedFields.size === 0) return new Map()
  const entries = await ctx.query(sql<{ caseId: string; id: string; step: string; sealed: Buffer; keySealed: Buffer | null }>`
    select e.case_id, e.id, e.step, e.answers as sealed, k.key_sealed from ${timelineRows} e
    join cases.case k on k.county = e.county and k.id = e.case_id
    where e.county = any(${[...new Set(rows.map(({ county }) => county))]}::text[]) and e.case_id = any(${[...listedFields.keys()]}::uuid[]) and e.answers is not null
    order by e.place`)
  const restricted = new Map<string, Answers>()
  for (const [procedure, cases] of Map.groupBy(rows, (row) => row.procedure)) {
    const ids = cases.map(({ id }) => id)
    for (const found of (await findStepHooks(ctx, procedure)?.loadRestrictedAnswers?.(ctx, ids)) ?? []) restricted.set(...found)
  }
  return new Map(
    [...Map.groupBy(entries, ({ caseId }) => caseId)].map(([caseId, own]) => {
      const { defined, keys } = listedFields.get(caseId) ?? { defined: undefined, keys: [] }
      const key = decryptCaseKey(services, own[0]?.keySealed ?? null)
      const opened = own.flatMap((row) => decryptTimelineRow(key, row))
      const answers: Answers = defined === undefined ? {} : { ...latestAnswers(defined, opened), ...restricted.get(caseId) }
      return [caseId, Object.fromEntries(keys.flatMap((name) => (name in answers ? [[name, answers[name]]] : [])))]
    }),
  )
}

/**
 * Returns the ids of the given cases from which the caller is excluded. `turn.hands` contains excluded accounts, but also accounts that
 * only took a step, so each candidate case is loaded to check.
 */
export async function findExcludedCaseIds(
  ctx: Context,
  services: Keys,
  rows: readonly Pick<CaseListRow, 'id' | 'county' | 'procedure' | 'version'>[],
): Promise<Set<string>> {
  const excluded = new Set<string>()
  const guarded = rows.filter(({ procedure, version }) => getProcedureDefinition(procedure, version).apart !== undefined)
  if (guarded.length === 0) return excluded
  const hands = await ctx.query(sql<{ caseId: string }>`
    select case_id from cases.turn where county = any(${guarded.map(({ county }) => county)}::text[])
      and case_id = any(${guarded.map(({ id }) => id)}::uuid[]) and ${ctx.account.id} = any(hands)`)
  for (const row of guarded) {
    const mayBe = findStepHooks(ctx, row.procedure)?.isApart !== undefined || hands.some(({ caseId }) => caseId === row.id)
    if (mayBe && (await isExcludedFromCase(ctx, await readCaseUnrestricted(ctx, services, row)))) excluded.add(row.id)
  }
  return excluded
}

/** SQL: true if the caller may act on turn `t` at this office: they have the permission, and separation of duties does not bar them. */
export const isTurnForCaller = ({ account, post }: Context, node: Pick<Node, 'id'>, turn = 't'): RawBuilder<boolean> => {
  const [may, hands] = [sql`${sql.ref(`${turn}.may`)}`, sql`${sql.ref(`${turn}.hands`)}`]
  return sql<boolean>`
    (${may} = any(${permissionsOf(post.role, post.node.id === node.id)}::text[]) and (${hands} = '{}' or not exists (
      select from platform.account a where a.id = ${account.id} and ${isBarredSql(turn)})))`
}

/**
 * Parses the cursor of a list that is ordered by date and id.
 * @throws DomainError INVALID
 */
export function decodeDateCursor(cursor: string): [day: string, id: string] {
  const [day, id] = cursor.split('~')
  if (isDay(day) && isId(id)) return [day, id]
  throw invalidCursor()
}

/**
 * Normalises a name for storage and search. Unifies the dot variants in names like 阿卜杜热合曼·买买提依明, and removes spaces between
 * Chinese characters.
 */
export const normalizePersonName = (name: string): string =>
  name
    .trim()
    .replaceAll(nameDotPattern, '·')
    .replaceAll(/(?<=\p{Script=Han})\s+(?=\p{Script=Han})/gu, '')
const nameDotPattern = new RegExp(`\\s*[${nameDots}]\\s*`, 'g')

/** SQL: matches case `k` by case number, identity number or phone number. Returns undefined if the search text is none of these. */
function matchByNumber({ secrets }: Pick<Services, 'secrets'>, searchText: string): RawBuilder<boolean> | undefined {
  const of = (condition: RawBuilder<unknown>) =>
    sql<boolean>`exists (select from cases.concerned c where c.county = k.county and c.case_id = k.id and ${condition})`
  const plain = searchText.normalize('NFKC').replaceAll(/[\s-]/g, '').toUpperCase()
  if (/^\d{17}$/.test(plain)) return sql<boolean>`k.county = ${plain.slice(0, 6)} and k.number = ${plain}`
  if (/^\d{17}[\dX]$/.test(plain)) return of(sql`c.identity_hash = any(${secrets.lookups('identity', plain)}::bytea[])`)
  if (/^1\d{10}$/.test(plain)) return of(sql`c.phone_hash = any(${secrets.lookups('phone', plain)}::bytea[])`)
  return undefined
}

const voluntaryCodes = procedures.filter((defined) => defined.voluntary).map(({ code }) => code)

/**
 * Lists an office's cases. The `waiting` view is sorted by due date. The other views (all cases it took part in, or the cases behind a
 * statistic) show the newest first.
 * @param fields the columns of a table, which also gets the offices' names
 */
export async function listOfficeCases(
  ctx: Context,
  services: Keys,
  node: Node,
  { view, below, month, fromMonth, procedure, system, state, closed, filed, about, area, q, cursor, limit }: QueryOf<typeof listCases>,
  fields?: readonly string[],
): Promise<ReturnsOf<typeof listCases>> {
  const [day, id] = cursor === undefined ? [] : decodeDateCursor(cursor)
  const counts =
    q !== undefined || view === 'waiting' || view === 'all'
      ? undefined
      : measureConditions(month ?? dayOf(ctx.now).slice(0, 7), fromMonth)[view]
  const kinds = proceduresForRole(ctx.post.role)
  const seesNumbers = holds(ctx.post.role, 'read:overview') || (counts !== undefined && holds(ctx.post.role, 'handle:case'))
  const filters = sql.join(
    [
      ...(counts === undefined ? [] : [counts, isCounted]),
      // Statistics count every case, so their readers see a row for each. Name and answers are removed below if they may not read the case.
      ...(counts !== undefined && seesNumbers
        ? []
        : [sql`${caseKindSql} = any(${kinds.filter((defined) => mayReadProcedure(ctx, defined, node)).map(({ code }) => code)}::text[])`]),
      // Cases of lower party organisations are visible only to supervising roles, not to every post at the superior.
      ...(seesNumbers || (q === undefined && counts === undefined)
        ? []
        : [sql`(k.received_by = ${node.id} or k.procedure <> all(${kinds.filter(isOfOrganisation).map(({ code }) => code)}::text[]))`]),
      sql`(k.procedure <> all(${voluntaryCodes}::text[]) or (k.closed_on is null and k.received_by = ${ctx.post.node.id}))`,
      // Agencies are below the top organisation in the tree, but its searches must not find their cases.
      ...(q === undefined || isAgency(node)
        ? []
        : [hasTurn(sql`${new Scope(node.path).covers(sql`t.path`)} and t.path not like '%/gov/%'`)]),
      ...(filed === undefined ? [] : [sql`coalesce(k.filed, to_char(k.opened_on, 'YYYY')) = ${filed}`]),
      ...(closed === undefined ? [] : [sql`coalesce(to_char(k.closed_on, 'YYYY'), 'no') = ${closed}`]),
      ...(about === undefined ? [] : [sql`k.about_id = ${about}`]),
      ...(area === undefined
        ? []
        : [await buildAreaFilter(ctx, sql`k.area_code`, area, { isFigure: counts !== undefined && view !== 'open' && view !== 'late' })]),
      ...(procedure === undefined ? [] : [isOfProcedure([procedure])]),
      ...(system === undefined ? [] : [isOfProcedure(kindsOfSystem(system))]),
      ...(state === undefined ? [] : [sql`k.state = ${state}`]),
    ],
    sql` and `,
  )
  const page = { day, id, filters, limit }
  const procedureCodes = procedure !== undefined ? [procedure] : system === undefined ? undefined : kindsOfSystem(system)
  // These filters have their own indexes, and match fewer cases than a large office has.
  const isNarrow = about !== undefined || (area !== undefined && !area.endsWith('000'))
  // A department has no lower levels.
  const includesBelow = below !== undefined && !isDepartment(node) && (view === 'all' || q !== undefined)
  const rows = includesBelow
    ? await listCasesWithin(ctx, services, node, q, page)
    : q !== undefined
      ? await searchCases(ctx, services, node, q, page)
      : counts !== undefined
        ? await listNewestCases(ctx, isCountedFor(node), page)
        : view === 'waiting'
          ? await ctx.query(sql<CaseListRow>`
            select ${columns}, t.due_on as due, t.stands, t.due_at, coalesce(t.due_on, '9999-12-31'::date)::text as key
            from cases.turn t join cases.case k on k.county = t.county and k.id = t.case_id
            where t.node_id = ${node.id} and t.done_on is null and ${isTurnForCaller(ctx, node)} and ${filters}
              and not exists (select from cases.turn b where b.county = t.county and b.case_id = t.case_id and b.node_id = t.node_id and b.done_on is null
                and ${isTurnForCaller(ctx, node, 'b')} and (coalesce(b.due_at, 'infinity'), b.side, b.id) < (coalesce(t.due_at, 'infinity'), t.side, t.id))
              and ${day === undefined ? sql`true` : sql`(coalesce(t.due_on, '9999-12-31'::date), t.case_id) > (${day}::date, ${id}::uuid)`}
            order by coalesce(t.due_on, '9999-12-31'::date), t.case_id limit ${limit + 1}`)
          : isNarrow
            ? await listNewestCases(ctx, hasTurn(sql`t.node_id = ${node.id} and t.first`), page)
            : await ctx.query(sql<CaseListRow>`
            select ${columns}, k.due_on as due, t.since::text as key,
              (select min(b.due_at) from cases.turn b where b.county = k.county and b.case_id = k.id
                and b.done_on is null and b.stands = k.state and b.due_on = k.due_on) as due_at
            from cases.turn t ${joinCase(filters)} where t.node_id = ${node.id} and t.first and ${await narrowToProcedures(ctx, procedureCodes)}
              and ${day === undefined ? sql`true` : sql`(t.since, t.case_id) < (${day}::date, ${id}::uuid)`}
            order by t.since desc, t.case_id desc limit ${limit + 1}`)
  const pageRows =
    includesBelow || (fields !== undefined && counts === undefined)
      ? await addOffices(ctx, node, rows.slice(0, limit))
      : rows.slice(0, limit)
  const last = rows.length > limit ? pageRows.at(-1) : undefined
  const acts = holds(ctx.post.role, 'take:case', ctx.post.node.id === node.id)
  const actsFor: ActsForSide = (_side, member, receivedBy) => acts && member !== undefined && receivedBy === node.id
  const items = await serializeCaseRows(ctx, services, pageRows, actsFor, { waiting: q === undefined && view === 'waiting', fields })
  const excluded = await findExcludedCaseIds(ctx, services, pageRows)
  return {
    items: pageRows.flatMap(({ receivedBy: first, procedure: code, version }, i) => {
      const receivedBy = isDepartment(node) ? node.id : first
      const [row] = items.slice(i, i + 1)
      if (row === undefined || excluded.has(row.id)) return []
      const reads = counts === undefined || mayReadProcedure(ctx, getProcedureDefinition(code, version), { id: receivedBy })
      return [{ ...row, receivedBy, ...(!reads && { name: '', said: {} }) }]
    }),
    next: last === undefined ? null : `${last.key}~${last.id}`,
  }
}

/** SQL: a condition on turn `t` that spares a large office from loading all its cases to find those of a rare procedure. */
async function narrowToProcedures(ctx: Context, codes: readonly string[] | undefined): Promise<RawBuilder<unknown>> {
  const ids = codes && (await findFewIds(ctx, sql`select id from cases.case k where ${isOfProcedure(codes)}`))
  return ids === undefined ? sql`true` : sql`t.case_id = any(${ids}::uuid[])`
}

interface Page {
  day: string | undefined
  id: string | undefined
  filters: RawBuilder<unknown>
  limit: number
}

/** Searches the cases that this office or a lower one took part in, newest first. */
async function searchCases(ctx: Context, services: Keys, node: Node, searchText: string, page: Page): Promise<CaseListRow[]> {
  // Numbers are unique across areas. A former case number can have any format, so it is always looked up.
  const isOurs = hasTurnWithin(node)
  const numbered = matchByNumber(services, searchText)
  const [formerly, others] = await Promise.all([
    ctx.query(sql<{ id: string }>`select id from cases.case k where former = ${normalizeFormerNumber(searchText)} and ${isOurs}`),
    numbered === undefined
      ? findCasesByName(ctx, node, normalizePersonName(searchText), page, (condition) => listNewestCases(ctx, condition, page))
      : listNewestCases(ctx, sql`${numbered} and ${isOurs}`, page),
  ])
  if (numbered !== undefined && formerly.length === 0) return others
  const ids = [
    ...[...formerly, ...others].map(({ id }) => id),
    ...(await searchAnswers(ctx, services, node, searchText, others[page.limit]?.openedOn)),
  ]
  return listNewestCases(ctx, sql`k.id = any(${ids}::uuid[])`, page)
}

/** Answers are encrypted and cannot be indexed, so text search decrypts at most this many of the office's newest cases. */
const maxCasesToDecrypt = 500

/** How many days back text search goes at an agency. Its older cases are nearly all services, which are found by name or number. */
const agencySearchDays = 366

/**
 * Returns the ids of this office's cases that `filterCases` finds among the newest.
 * @param from cases before this date are skipped, because the page is already full without them
 */
async function searchAnswers(ctx: Context, services: Keys, node: Node, searchText: string, from?: string): Promise<string[]> {
  const first = isAgency(node) ? addDays(dayOf(ctx.now), -agencySearchDays) : '-infinity'
  const rows = await ctx.query(sql<Pick<CaseListRow, 'id' | 'county' | 'procedure' | 'version'> & { name: string }>`
    select k.id, k.county, k.procedure, k.version, array_to_string(array(select c.name from cases.concerned c where c.county = k.county and c.case_id = k.id), ' ') as name
    from cases.turn t ${joinCase()}
    where t.node_id = ${node.id} and t.first and t.since >= greatest(${from ?? null}::date, ${first}::date) order by t.since desc limit ${maxCasesToDecrypt}`)
  return (await filterCases(ctx, services, rows, searchText)).map(({ id }) => id)
}

/** Lists the cases of an office and the levels below it, newest first. */
async function listCasesWithin(
  ctx: Context,
  services: Keys,
  node: Node,
  searchText: string | undefined,
  page: Page,
): Promise<CaseListRow[]> {
  const isReadable = isReadableWithin(ctx, node)
  const openedOn = handlesMostCases(node) ? sql`(k.opened_on + 0)` : undefined
  if (searchText === undefined) return listNewestCases(ctx, isReadable, page, openedOn)
  const numbered = matchByNumber(services, searchText)
  if (numbered !== undefined) return listNewestCases(ctx, sql`${isReadable} and ${numbered}`, page)
  const rows = await listNewestCases(ctx, isReadable, { ...page, limit: maxCasesToDecrypt }, openedOn)
  return filterCases(ctx, services, rows, searchText)
}

/** A text answer of at most this many characters may be a name, as in a booking. */
const maxNameLength = 4

/** Keeps the cases that match the search by the person's name, the procedure's name and the listed answers. */
async function filterCases<Row extends Pick<CaseListRow, 'id' | 'county' | 'procedure' | 'version' | 'name'>>(
  ctx: Context,
  services: Keys,
  rows: readonly Row[],
  searchText: string,
): Promise<Row[]> {
  const matches = createMatcher(searchText)
  const listed = await loadListedAnswers(ctx, services, rows)
  return rows.filter(({ id, name, procedure, version }) => {
    const answers = Object.values(listed.get(id) ?? {})
    const texts = answers.filter((answer) => typeof answer === 'string')
    const names = [name, ...answers.filter(isChosen).map((chosen) => chosen.name), ...texts.filter((text) => text.length <= maxNameLength)]
    return matches({ names, texts: [getProcedureDefinition(procedure, version).words.zh, ...texts] })
  })
}

/** @param openedOn the expression of the index that gives the order */
const listNewestCases = (
  ctx: Context,
  condition: RawBuilder<unknown>,
  { day, id, filters, limit }: Page,
  openedOn = sql`k.opened_on`,
): Promise<CaseListRow[]> =>
  ctx.query(sql<CaseListRow>`
    select ${columns}, k.due_on as due, k.late, k.opened_on::text as key from cases.case k
    where ${condition} and ${filters} and ${day === undefined ? sql`true` : sql`(${openedOn}, k.id) < (${day}::date, ${id}::uuid)`}
    order by ${openedOn} desc, k.id desc limit ${limit + 1}`)
