/** Lists quality findings, and turns a unit's open ones into a single task. */
import type { QualityFinding, getQualitySummary, listFindings as listOperation } from '#contract/data/quality'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { qualityRules } from '#modules/data/analytics'
import { nameOf } from '#modules/directory/organisations'
import { type Context, domainError, isUsablePostSql, listPage, type Node, Scope, sql, type Task } from '#platform'
import { dayOf } from '#rules'

const isBelow = ({ path }: Node) => new Scope(path).covers(sql`f.path`)

/** Counts the findings of each rule at and below a node. `fixed` covers the last year. */
export async function summarize(ctx: Context, node: Node): Promise<ReturnsOf<typeof getQualitySummary>['items']> {
  const counts = await ctx.query(sql<{ rule: string; open: number; fixed: number }>`
    select rule, count(*) filter (where state = 'OPEN')::int as open, count(*) filter (where state = 'FIXED')::int as fixed
    from quality.finding f where state in ('OPEN', 'FIXED') and ${isBelow(node)} group by rule`)
  return qualityRules.map(({ key, kind, label, remedy }) => {
    const { open = 0, fixed = 0 } = counts.find(({ rule }) => rule === key) ?? {}
    return { key, kind, label, remedy, open, fixed }
  })
}

/** Lists findings by organisation. */
export async function listFindings(
  ctx: Context,
  node: Node,
  query: QueryOf<typeof listOperation>,
): Promise<ReturnsOf<typeof listOperation>> {
  const { items, next } = await listPage(ctx, query, {
    columns: sql<
      Omit<QualityFinding, 'href'> & { path: string; recordId: string }
    >`f.*, ${nameOf(sql`f.organisation_id`)} as organisation_name`,
    from: sql`quality.finding f`,
    where: sql`${isBelow(node)} and exists (select from organisations.organisation o where o.id = f.organisation_id)`,
    filters: { state: sql`state`, rule: sql`rule` },
    search: { names: [sql`name`] },
    order: [
      ['path', sql`path`],
      ['id', sql`id`],
    ],
  })
  const linkOf = (key: string, nodeId: string, recordId: string) =>
    qualityRules.find((each) => each.key === key)?.link(nodeId, recordId) ?? ''
  return {
    items: items.map(({ path: _path, recordId, ...row }) => ({ ...row, href: linkOf(row.rule, row.organisationId, recordId) })),
    next,
  }
}

/** Closes a finding whose record is right as it is. A null reason opens it again. @throws DomainError NOT_FOUND, WRONG_STATE */
export async function confirmRecord(ctx: Context, node: Node, id: string, reason: string | null): Promise<void> {
  const { state, recordId } = await ctx.get(
    sql<{
      state: string
      recordId: string
    }>`select state, record_id from quality.finding f where id = ${id} and ${isBelow(node)} for update`,
  )
  if (state === 'FIXED') throw domainError('WRONG_STATE', '该问题已整改，无需核实。', 'This finding is already fixed.')
  const isConfirmed = reason !== null
  await ctx.query(sql`
    update quality.finding set state = ${isConfirmed ? 'CONFIRMED' : 'OPEN'}, reason = ${reason ?? ''}, confirmed_by = ${isConfirmed ? ctx.account.name : ''},
      closed_on = ${isConfirmed ? dayOf(ctx.now) : null} where id = ${id}`)
  ctx.happened(isConfirmed ? 'quality.finding.confirmed' : 'quality.finding.reopened', node, id, { person: recordId })
}

/** One task for all open findings of the post's organisation. A committee also gets those of branches that have no secretary's account. */
export async function listQualityTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'write:member')) return []
  const { node } = post
  const hasSecretary = sql`exists (select from platform.post p where p.node_id = f.organisation_id and p.role = 'BRANCH_SECRETARY' and ${isUsablePostSql})`
  const { count, since } = await ctx.get(sql<{ count: number; since: string | null }>`
    select count(*)::int, min(found_on) as since from quality.finding f
    where state = 'OPEN' and ${isBelow(node)} and (organisation_id = ${node.id} or (${post.role === 'COMMITTEE_ADMIN'} and not ${hasSecretary}))`)
  if (count === 0) return []
  return [
    {
      key: `quality ${node.id}`,
      kind: 'quality.findings',
      title: { zh: `核实整改 ${count} 条数据问题`, en: `Check ${count} data ${count === 1 ? 'problem' : 'problems'}` },
      note: { zh: `${node.name}的记录更正后，问题自动销号。`, en: `A finding closes when the record of ${node.name} is corrected.` },
      act: { zh: '去整改', en: 'Review' },
      href: `/console/o/${node.id}/quality`,
      postId: post.id,
      since,
      due: null,
    },
  ]
}
