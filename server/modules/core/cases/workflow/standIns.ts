/** Cases that wait at an agency without staff: they move to the next staffed office, or the top administrators get a task. */
import { holds } from '#contract/roles'
import { isStaffed, type Office, receiverOf } from '#modules/directory/agencies'
import { isTopAdministrator } from '#modules/directory/organisations'
import { type Context, type Job, sql, type Task, forEachItem, notRecentlyFailed } from '#platform'

/**
 * SQL: `from` and `where` for the open turns `t` that no post at their agency `g` can take, unless another office is handling the same
 * side. `offset 0` looks up the staff once for each agency and permission, instead of once for each of a province's open turns.
 */
const strandedTurns = sql`
  from (
    select g.id, g.name, g.path, w.may
    from (select distinct node_id, may from cases.turn where done_on is null and node_id is not null offset 0) w join agencies.agency g on g.id = w.node_id
    where not ${isStaffed(sql`g.id`, sql`w.may`)} offset 0) g
  cross join lateral (select * from cases.turn where node_id = g.id and may = g.may and done_on is null offset 0) t
  where not exists (
      select from cases.turn other where other.county = t.county and other.case_id = t.case_id and other.side = t.side and other.done_on is null
        and other.id <> t.id and (not other.raised or ${isStaffed(sql`other.node_id`, sql`other.may`)}))`

const batchSize = 200

interface MovableTurn {
  county: string
  id: string
  caseId: string
  originId: string
  receiver: Office
}

/** Ends a turn and opens the same one, with the same deadline, at the receiver. */
async function moveTurn(ctx: Context, { county, id, caseId, originId, receiver }: MovableTurn): Promise<void> {
  // A step that is being taken holds this lock, and may end the turn.
  await ctx.query(sql`select from cases.case where county = ${county} and id = ${caseId} for update`)
  await ctx.query(sql`
    with ended as (update cases.turn set done_on = platform.today() where county = ${county} and id = ${id} and done_on is null returning *)
    insert into cases.turn (county, id, case_id, side, node_id, path, since, stands, due_on, due_at, may, hands, remind_on, follows, stands_in_for, first)
    select county, gen_random_uuid(), case_id, side, ${receiver.id}, ${receiver.path}, platform.today(), stands, due_on, due_at, may, hands, remind_on, follows,
      nullif(${originId}::uuid, ${receiver.id}::uuid),
      not exists (select from cases.turn b where b.county = ${county} and b.case_id = ${caseId} and b.node_id = ${receiver.id})
    from ended`)
  ctx.emit({ type: 'cases.case.raised', county, nodeId: receiver.id, path: receiver.path, subjectId: caseId })
}

/** Every five minutes, because posts also begin and end by date, without an event. */
export const moveStrandedJob: Job = {
  name: 'cases.moveStranded',
  cron: '*/5 * * * *',
  async steps(within) {
    const origin = sql`coalesce(s.stands_in_for, s.node_id)`
    const hands = sql`s.hands`
    const movable = await within((ctx) =>
      ctx.query(sql<MovableTurn>`
        select s.county, s.id, s.case_id, ${origin} as origin_id, to_json(r) as receiver
        from (select t.* ${strandedTurns}) s cross join lateral (${receiverOf(origin, sql`s.may`, { accounts: hands, subjects: hands })}) r
        where ${notRecentlyFailed('s.id')} limit ${batchSize}`),
    )
    await forEachItem(within, movable, (turn) => within((ctx) => moveTurn(ctx, turn)))
    return movable.length === batchSize ? 'again' : undefined
  },
}

/** One task for the top administrators while cases wait at agencies without staff, unless a task already names the missing post. */
export async function staffingTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || !isTopAdministrator(post)) return []
  const offices = await ctx.query(sql<{ name: string; count: number; since: string }>`
    select g.name, count(distinct t.case_id)::int as count, min(t.since)::text as since ${strandedTurns}
      and not (${holds(post.role, 'propose:post')}::boolean and exists (select from staffing.vacancy v where v.source = 'case' and v.record_id = t.case_id))
    group by g.id, g.name, g.path order by count desc, g.path`)
  if (offices.length === 0) return []
  const names = offices.slice(0, 3).map(({ name }) => name)
  return [
    {
      key: 'cases.unstaffed',
      kind: 'cases.unstaffed',
      title: {
        zh: `${offices.length}个机构有办件无人办理`,
        en: `Agencies with cases that no staff can handle: ${offices.length}`,
      },
      note: {
        zh: `请为${names.join('、')}${offices.length > names.length ? '等机构' : ''}配备负责人或办事员。`,
        en: `Appoint a head or a case officer at ${names.join(', ')}${offices.length > names.length ? ' and others' : ''}.`,
      },
      act: { zh: '配备人员', en: 'Appoint staff' },
      href: '/console/directory?view=waiting',
      postId: post.id,
      since: offices.map(({ since }) => since).toSorted()[0] ?? null,
      due: null,
    },
  ]
}

/** SQL: the ids of the agencies with pending cases that none of their staff can handle. */
export const agenciesWithStranded = sql`select g.id ${strandedTurns}`
