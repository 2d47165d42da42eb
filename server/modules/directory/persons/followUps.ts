/** Turns the `ask` rules for a death into tasks. The rows are stored, because looking for them in each to-do list would be slow. */
import { holds } from '#contract/roles'
import { superiorPaths } from '#modules/directory/organisations'
import {
  type Context,
  type Death,
  isAffectedByDeathSql,
  listPersonRules,
  sql,
  type Task,
  addJob,
  nodeReference,
  type Reference,
} from '#platform'

const listAskRules = (ctx: Context) =>
  listPersonRules(ctx, 'died').flatMap(({ rule, ...target }) =>
    rule.policy === 'ask' ? [{ ...target, rule, reference: `${target.table}.${target.column}` }] : [],
  )

/** Replaces a death's follow-ups with one for each live record and handler. It needs the role of jobs. */
export async function putFollowUps(ctx: Context, deathId: string, death: Death): Promise<void> {
  await ctx.query(sql`delete from persons.follow_up where death_id = ${deathId}`)
  for (const target of listAskRules(ctx))
    await ctx.query(sql`
      insert into persons.follow_up (death_id, reference, record_id, node_id)
      select distinct ${deathId}::uuid, ${target.reference}, t.id, unnest(${target.rule.handlerIds})
      from ${sql.table(target.table)} t where ${isAffectedByDeathSql(target, death)}`)
}

/** Queues a job that finds the current handlers of an office's follow-ups. It runs after the records have moved. */
export async function refreshFollowUpsAt(ctx: Context, nodeId: string): Promise<void> {
  if ((await ctx.find(sql`select from persons.follow_up where node_id = ${nodeId} limit 1`)) !== undefined)
    await addJob(ctx, 'persons.refreshFollowUps', { nodeId }, { key: `persons.refreshFollowUps ${nodeId}` })
}

export const handlerReference: Reference = nodeReference(
  {
    on: ['merged', 'dissolved', 'closed', 'split'],
    policy: 'follow',
    run: (ctx, { from }) => refreshFollowUpsAt(ctx, from.id),
    undo: { policy: 'custom', run: (ctx, { into }) => refreshFollowUpsAt(ctx, into.id) },
  },
  {
    on: ['moved'],
    policy: 'follow',
    // Any former superior may have been the handler.
    async run(ctx, { details }) {
      const superiors = await ctx.query(sql<{ id: string }>`
        select id from organisations.organisation where path = any(${superiorPaths(String(details['oldPath']))}::text[])`)
      for (const { id } of superiors) await refreshFollowUpsAt(ctx, id)
    },
  },
)

const maxTasksPerRule = 20

/** Lists the open records of dead people that the caller's post must decide about, oldest first. */
export async function listFollowUpTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  const rules = listAskRules(ctx).filter(({ rule }) => post !== null && holds(post.role, rule.may, true))
  if (post === null || rules.length === 0) return []
  const followUps = await ctx.query(sql<{ reference: string; recordId: string; since: string }>`
    select f.reference, f.record_id, min(d.recorded_on) as since from persons.follow_up f join persons.death d on d.id = f.death_id
    where f.node_id = ${post.node.id} group by 1, 2 order by 3, 2`)
  const tasks: Task[] = []
  for (const { table, rule, reference } of rules) {
    const since = new Map(followUps.flatMap((row) => (row.reference === reference ? [[row.recordId, row.since] as const] : [])))
    if (since.size === 0) continue
    const ids = [...since.keys()]
    const live = await ctx.query(sql<{ id: string; name: string; nodeId: string }>`
      select t.id, ${rule.name} as name, ${rule.nodeId ?? sql`${post.node.id}::uuid`} as node_id from ${sql.table(table)} t where t.id = any(${ids}::uuid[]) and (${rule.isLive ?? sql`true`})
      order by array_position(${ids}::uuid[], t.id) limit ${maxTasksPerRule}`)
    for (const row of live)
      tasks.push({
        key: `persons.death ${reference} ${row.id}`,
        kind: 'persons.death',
        ...rule.task(row),
        postId: post.id,
        since: since.get(row.id) ?? null,
        due: null,
      })
  }
  return tasks
}
