/** Computes who needs training, branch by branch, with the same function as the study ledger. A province takes minutes, so it is a job. */
import type { NeedKind } from '#contract/education/planning'
import { findGoLiveDay, findNode, selectOwnAndSuperiorIds } from '#modules/directory/organisations'
import { calculateBranchLedgers, listAttendedClasses, listImportedHours, selectSeats } from '#modules/party-life/study'
import { addJob, type Context, type Job, type Node, put, Scope, sql, type TableRow, validationError } from '#platform'
import { addMonths, dayOf, ruleInteger } from '#rules'
import type { Keys } from '../classes/read.ts'

const branchesPerBatch = 20

interface Need {
  kind: NeedKind
  memberId: string
  missingTenths: number
  dueOn: string
}

const branchesBelow = (node: Node) => sql`organisations.organisation o where ${new Scope(node.path).covers(sql`o.path`)}
  and exists (select from members.tally t where t.county = o.county and t.organisation_id = o.id and t.all_members > 0)`

/** Finds the branch's new secretaries who have attended no class since they took office. Source: EDU-NEW-SECRETARY. */
async function findUntrainedSecretaries(ctx: Context, keys: Keys, branch: Node, memberIds: readonly string[]): Promise<Need[]> {
  const secretaries = await ctx.query(sql<{ memberId: string; since: string }>`
    select member_id, min(since) as since from (${selectSeats(selectOwnAndSuperiorIds(branch.path))}) seat
    where is_new_secretary and member_id = any(${memberIds}::uuid[]) group by member_id`)
  const needs: Need[] = []
  for (const { memberId, since } of secretaries) {
    const years = [...new Set([since, dayOf(ctx.now)].map((day) => day.slice(0, 4)))]
    const classes = await Promise.all(years.map((year) => listAttendedClasses(ctx, keys, [memberId], year, branch.county)))
    if (classes.flat().some(({ lastDay }) => lastDay >= since)) continue
    if ((await listImportedHours(ctx, [memberId])).some(({ training, countedOn }) => training && countedOn >= since)) continue
    const dueOn = addMonths(since, ruleInteger('EDU-NEW-SECRETARY', 'months', { on: since, at: branch.county }))
    if (dueOn < ((await findGoLiveDay(ctx, branch)) ?? '')) continue
    needs.push({ kind: 'NEW_SECRETARY', memberId, missingTenths: 0, dueOn })
  }
  return needs
}

async function findNeeds(ctx: Context, keys: Keys, branch: Node, year: string): Promise<Need[]> {
  const { items } = await calculateBranchLedgers(ctx, keys, branch, year)
  const short = items.flatMap(({ memberId, learning: { ruleId, missingTenths, trainingsMissing } }): Need[] => {
    const kind = ruleId === 'EDU-HOURS-SECRETARY' ? 'LEADER_HOURS' : 'MEMBER_HOURS'
    return missingTenths + trainingsMissing === 0 ? [] : [{ kind, memberId, missingTenths, dueOn: `${year}-12-31` }]
  })
  const memberIds = items.map(({ memberId }) => memberId)
  return [...short, ...(await findUntrainedSecretaries(ctx, keys, branch, memberIds))]
}

/** Starts a computation, or starts a running one again. @throws DomainError INVALID unless the year is this one or the next */
export async function requestComputation(ctx: Context, node: Node, year: string): Promise<void> {
  if (![0, 1].includes(Number(year) - Number(dayOf(ctx.now).slice(0, 4))))
    throw validationError('INVALID', 'path.year', '只能统计今年或明年的培训需求。', 'Needs can be computed for this year or the next.')
  const { total } = await ctx.get(sql<{ total: number }>`select count(*)::int as total from ${branchesBelow(node)}`)
  const key = { organisationId: node.id, year }
  await ctx.query(
    put('training.computation', ['organisationId', 'year'], { ...key, startedAt: ctx.now, finishedAt: null, lastPath: '', done: 0, total }),
  )
  await addJob(ctx, 'training.computeNeeds', key, { key: `needs ${node.id} ${year}` })
}

/** Computes the next branches. @returns whether more remain */
export async function computeBatch(ctx: Context, keys: Keys, node: Node, year: string): Promise<boolean> {
  const isRun = sql`organisation_id = ${node.id} and year = ${year}`
  const run = await ctx.find(
    sql<TableRow<'training.computation'>>`select * from training.computation where ${isRun} and finished_at is null for update`,
  )
  if (run === undefined) return false
  const branches = await ctx.query(sql<Node>`
    select id, path, county, short_name as name, kind, parent_id, false as ended from ${branchesBelow(node)} and o.path > ${run.lastPath}
    order by path limit ${branchesPerBatch}`)
  for (const branch of branches) {
    const shared = { year, county: branch.county, path: branch.path, computedAt: ctx.now }
    const rows = (await findNeeds(ctx, keys, branch, year)).map((need) => ({ ...need, ...shared }))
    await ctx.query(put('training.need', ['year', 'kind', 'memberId'], rows))
  }
  const last = branches.length === branchesPerBatch ? branches.at(-1)?.path : undefined
  await ctx.query(sql`
    update training.computation set last_path = ${last ?? ''}, done = done + ${branches.length}, finished_at = ${last === undefined ? ctx.now : null}
    where ${isRun}`)
  if (last !== undefined) return true
  await ctx.query(
    sql`delete from training.need where year = ${year} and ${new Scope(node.path).covers(sql`path`)} and computed_at < ${run.startedAt}`,
  )
  return false
}

export const computeNeedsJob = (keys: Keys): Job => ({
  name: 'training.computeNeeds',
  async work(ctx, { organisationId, year }) {
    const node = await findNode(ctx, String(organisationId))
    return node !== undefined && (await computeBatch(ctx, keys, node, String(year))) ? 'again' : undefined
  },
})
