/** Finds an office's cases by number, name or answers, and reads the newest of them. */
import { isAgency } from '#contract/roles'
import { type Context, createMatcher, type Node, type RawBuilder, type Services, sql } from '#platform'
import { isChosen } from '#procedures'
import { normalizeFormerNumber } from '#procedures/services'
import { addDays, dayOf } from '#rules'
import { handlesMostCases, isReadableWithin } from './lowerLevels.ts'
import { findCasesByName, hasTurnWithin, joinCase } from './search.ts'
import { getProcedureDefinition } from './caseDetail.ts'
import { type CaseListRow, columns, type Keys, loadListedAnswers, normalizePersonName } from './list.ts'

export interface Page {
  day: string | undefined
  id: string | undefined
  filters: RawBuilder<unknown>
  limit: number
}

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

/** Searches the cases that this office or a lower one took part in, newest first. */
export async function searchCases(ctx: Context, services: Keys, node: Node, searchText: string, page: Page): Promise<CaseListRow[]> {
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
export async function listCasesWithin(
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
export const listNewestCases = (
  ctx: Context,
  condition: RawBuilder<unknown>,
  { day, id, filters, limit }: Page,
  openedOn = sql`k.opened_on`,
): Promise<CaseListRow[]> =>
  ctx.query(sql<CaseListRow>`
    select ${columns}, k.due_on as due, k.late, k.opened_on::text as key from cases.case k
    where ${condition} and ${filters} and ${day === undefined ? sql`true` : sql`(${openedOn}, k.id) < (${day}::date, ${id}::uuid)`}
    order by ${openedOn} desc, k.id desc limit ${limit + 1}`)
