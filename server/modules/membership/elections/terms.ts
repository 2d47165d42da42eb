/** The terms of office in a subtree, each with its open election. A term needs an election while it has the duty ORG-TERM-REMIND. */
import { electingKinds, type listTerms, termViews } from '#contract/membership/elections'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { formatBreadcrumbBetween, superiorsOf } from '#modules/directory/organisations'
import { type Context, listPage, matchesSearch, type Node, type RawBuilder, Scope, sql } from '#platform'
import { procedures } from '#procedures/definitions'
import { dayOf } from '#rules'

type Query = QueryOf<typeof listTerms>
type TermList = ReturnsOf<typeof listTerms>
type Row = Omit<TermList['items'][number], 'trail' | 'election'> & {
  path: string
  caseId: string | null
  state: string
  version: number
  hasTurn: boolean
}

/** One condition for each total and its list. */
const conditions: Record<Query['view'], RawBuilder<unknown>> = {
  CURRENT: sql`(status in ('ENDING', 'ENDED') or case_id is not null)`,
  ENDING: sql`status = 'ENDING'`,
  ENDED: sql`status = 'ENDED'`,
  NOT_STARTED: sql`status in ('ENDING', 'ENDED') and case_id is null`,
  RUNNING: sql`case_id is not null`,
  ALL: sql`true`,
}

/** Plain joins let the planner read a province's terms in one pass, and look up a township's by key. */
function selectTerms(node: Node, { q, kind, endsBy }: Query, today: string): RawBuilder<unknown> {
  const scope = new Scope(node.path)
  return sql`
    select o.id, o.short_name as name, o.kind, o.path, t.seq, t.end_on, t.extended_to is not null as is_extended,
      k.id as case_id, k.county, k.state, k.version,
      case when t.seq is null then 'NONE' when d.state = 'EXEMPT' then 'EXEMPT' when d.state is null then 'IN_OFFICE'
        when t.end_on < ${today} then 'ENDED' else 'ENDING' end as status
    from organisations.organisation o
    left join (
      select organisation_id, seq, extended_to, coalesce(extended_to, nominal_end_on) as end_on from organisations.term t
      where start_on <= ${today} and not exists (
        select from organisations.term later where later.organisation_id = t.organisation_id and later.seq > t.seq and later.start_on <= ${today})
    ) t on t.organisation_id = o.id
    left join duties.duty d on d.county = o.county and d.organisation_id = o.id and d.rule_id = 'ORG-TERM-REMIND' and d.period = '-'
    left join cases.case k on k.received_by = o.id and k.closed_on is null and k.procedure = 'election'
    where ${scope.covers(sql`o.path`)} and o.dissolved_on is null and o.kind = any(${kind === undefined ? electingKinds : [kind]}::text[])
      and ${matchesSearch({ names: [sql`o.name`, sql`o.short_name`] }, q)}
      and ${endsBy === undefined ? sql`true` : sql`t.end_on <= ${endsBy}`}`
}

const stageOf = (version: number, state: string) =>
  procedures.find((each) => each.code === 'election' && each.version === version)?.states[state]?.words ?? { zh: state, en: state }

/** Lists terms by their last day, earliest first. @throws DomainError INVALID for a cursor that no page returned */
export async function listTermsBelow(ctx: Context, node: Node, query: Query): Promise<TermList> {
  const terms = selectTerms(node, query, dayOf(ctx.now))
  const counts = termViews.map((view) => sql`${view}::text, count(*) filter (where ${conditions[view]})`)
  const [{ items: rows, next }, counted] = await Promise.all([
    listPage(ctx, query, {
      columns: sql<Row>`id, name, kind, path, seq, end_on, is_extended, status, case_id, state, version,
        exists (select from cases.turn t where t.county = r.county and t.case_id = r.case_id and t.node_id = ${ctx.post.node.id}) as has_turn`,
      from: sql`(${terms}) r`,
      where: conditions[query.view],
      order: sql`end_on, path`,
    }),
    query.cursor === undefined
      ? ctx.get(sql<Pick<TermList, 'totals'>>`select jsonb_build_object(${sql.join(counts)}) as totals from (${terms}) r`)
      : { totals: null },
  ])
  const superiors = await superiorsOf(
    ctx,
    rows.map(({ path }) => path),
  )
  const items = rows.map(({ path, caseId, state, version, hasTurn, ...row }) => ({
    ...row,
    trail: formatBreadcrumbBetween(node, path, superiors) || (row.id === node.id ? '' : node.name),
    election: caseId === null ? null : { caseId, stage: stageOf(version, state), openAt: hasTurn ? ctx.post.node.id : row.id },
  }))
  return { items, next, ...counted }
}
