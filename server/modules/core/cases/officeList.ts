/** Lists the cases of an office. Each list scans one index and returns no total count. */
import { buildAreaFilter } from '#modules/directory/areas'
import type { listCases } from '#contract/core/cases'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds, isAgency } from '#contract/roles'
import { type Context, findFewIds, type Node, type RawBuilder, Scope, sql } from '#platform'
import { isOfOrganisation } from '#procedures'
import { procedures, proceduresForRole } from '#procedures/definitions'
import { dayOf } from '#rules'
import { measureConditions, isCounted, isCountedFor, isDepartment, isOfProcedure, caseKindSql, kindsOfSystem } from './measures.ts'
import { addOffices } from './lowerLevels.ts'
import { hasTurn, joinCase } from './search.ts'
import { mayReadProcedure } from './workflow/parties.ts'
import { getProcedureDefinition } from './caseDetail.ts'
import {
  type ActsForSide,
  type CaseListRow,
  columns,
  decodeDateCursor,
  findExcludedCaseIds,
  isTurnForCaller,
  type Keys,
  serializeCaseRows,
} from './list.ts'
import { listCasesWithin, listNewestCases, searchCases } from './officeSearch.ts'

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
