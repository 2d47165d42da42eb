/** Reads the computed needs, as counts per unit and as names. */
import type * as contract from '#contract/education/planning'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { isOnRoster } from '#modules/directory/members'
import { nameOf, organisationDisplayOrder, selectOwnAndSuperiorIds } from '#modules/directory/organisations'
import { type Context, listPage, type Node, Scope, sql } from '#platform'
import { listPlanItems } from './plan.ts'

type Year = ReturnsOf<typeof contract.getTrainingYear>
type Needs = ReturnsOf<typeof contract.listNeeds>

/** SQL: the needs `n` of the members `m` who are still in the branch for which they were computed. Counts and lists both use it. */
const currentNeeds = sql`training.need n
  join members.member m on m.county = n.county and m.id = n.member_id and starts_with(m.path, n.path) and ${isOnRoster}`

export async function getTrainingYear(ctx: Context, node: Node, year: string): Promise<Year> {
  const count = (kind: contract.NeedKind) => sql`${kind}::text, count(*) filter (where n.kind = ${kind})`
  const [units, finished, running, plan] = await Promise.all([
    ctx.query(sql<Year['units'][number]>`
      select o.id as organisation_id, o.short_name as organisation_name,
        (select jsonb_build_object(${count('NEW_SECRETARY')}, ${count('LEADER_HOURS')}, ${count('MEMBER_HOURS')})
          from ${currentNeeds} where n.year = ${year} and n.path >= o.path and n.path < left(o.path, -1) || '0') as counts
      from organisations.organisation o where o.parent_id = ${node.id} and o.dissolved_on is null and o.kind <> 'GROUP'
      order by ${organisationDisplayOrder}`),
    ctx.get(sql<Pick<Year, 'computedAt'>>`
      select max(finished_at) as computed_at from training.computation where year = ${year} and organisation_id in (${selectOwnAndSuperiorIds(node.path)})`),
    ctx.find(sql<{ done: number; total: number }>`
      select done, total from training.computation where year = ${year} and organisation_id = ${node.id} and finished_at is null`),
    listPlanItems(ctx, node, year),
  ])
  return { ...finished, progress: running ?? null, units, plan }
}

/** The cursor is the number of rows before the page. */
export async function listNeeds(ctx: Context, node: Node, year: string, query: QueryOf<typeof contract.listNeeds>): Promise<Needs> {
  const { items, next } = await listPage(ctx, query, {
    columns: sql<Needs['items'][number]>`
      m.id, m.name, ${nameOf(sql`m.organisation_id`)} as organisation_name, n.missing_tenths / 10::float as missing_hours, n.due_on`,
    from: currentNeeds,
    where: sql`n.year = ${year} and n.kind = ${query.kind} and ${new Scope(node.path).covers(sql`n.path`)}`,
    order: sql`n.path, m.pinyin, m.id`,
  })
  ctx.audit({ operation: 'training.listNeeds', county: node.county, subjectId: node.id, rows: items.length })
  return { items, next }
}
