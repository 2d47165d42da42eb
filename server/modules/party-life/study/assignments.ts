/** Assignments (学习任务): required courses for all members or for a post. Organisers see only whether each course is complete. */
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/party-life/courses'
import { isOnRoster } from '#modules/directory/members'
import { nameOf, selectActiveSubtreeIds, selectOwnAndSuperiorIds } from '#modules/directory/organisations'
import {
  checkIdempotency,
  type Context,
  listPage,
  newestFirst,
  type Node,
  type RawBuilder,
  save,
  Scope,
  sql,
  type TableRow,
  type TaskSource,
  validationError,
} from '#platform'
import { dayOf } from '#rules'
import { homeOf } from './ledger.ts'
import { findOfferedPackIds } from './packs.ts'
import { selectSeats } from './seats.ts'

type Assignment = contract.Assignment
type Completions = ReturnsOf<typeof contract.listCompletions>

const columns = sql<Assignment>`a.id, a.organisation_id, ${nameOf(sql`a.organisation_id`)} as organisation_name, a.title, a.audience, a.due_on, a.is_ended,
  a.version, (select coalesce(jsonb_agg(jsonb_build_object('packId', p.id, 'title', p.title, 'minutes', p.minutes) order by array_position(a.pack_ids, p.id)), '[]')
    from study.pack p where p.id = any(a.pack_ids) and p.withdrawn_at is null and coalesce(p.expires_on, 'infinity') >= platform.today()) as courses`

/** SQL: is member `m` in the audience? Needs a relation `seat` from `selectSeats`. */
const isInAudience = (
  audience: RawBuilder<unknown>,
): RawBuilder<boolean> => sql<boolean>`(${isOnRoster} and m.stage in ('FULL', 'PROBATIONARY')
  and case ${audience}
    when 'ALL_MEMBERS' then true
    when 'SECRETARIES' then m.id in (select member_id from seat where role = '书记')
    when 'NEW_SECRETARIES' then m.id in (select member_id from seat where is_new_secretary)
    when 'COMMITTEE_MEMBERS' then m.id in (select member_id from seat)
    when 'ORGANISATION_OFFICERS' then m.id in (select member_id from seat where role = '组织委员')
    when 'PROBATIONARY_MEMBERS' then m.stage = 'PROBATIONARY'
    when 'FLOATING_MEMBERS' then m.mobility = 'FLOW_OUT' end)`

/** SQL: the members at or below `node` who are in an audience today. */
export const selectLearners = ({ path }: Node, audience: string): RawBuilder<unknown> => sql`
  with seat as (${selectSeats(sql`select id from (${selectActiveSubtreeIds(path)}) below(id) union ${selectOwnAndSuperiorIds(path)}`)})
  select m.id, m.name, m.path, m.pinyin, m.organisation_id from members.member m
  where ${new Scope(path).covers(sql`m.path`)} and ${isInAudience(sql`${audience}::text`)}`

/** Lists the assignments in force for the caller, earliest due first. Empty if the caller is not a member. */
export function listOwnAssignments(ctx: Context): Promise<Assignment[]> {
  const home = homeOf(ctx)
  if (home === undefined) return Promise.resolve([])
  const above = selectOwnAndSuperiorIds(home.path)
  return ctx.query(sql<Assignment>`
    with seat as (${selectSeats(above)})
    select ${columns} from study.assignment a join members.member m on m.county = ${home.county} and m.id = ${ctx.account.subjectId}
    where a.organisation_id in (${above}) and not a.is_ended and ${isInAudience(sql`a.audience`)}
    order by a.due_on nulls last, a.created_at desc limit 50`)
}

export const listAssignments = (
  ctx: Context,
  node: Node,
  query: QueryOf<typeof contract.listAssignments>,
): Promise<ReturnsOf<typeof contract.listAssignments>> =>
  listPage(ctx, query, {
    columns,
    from: sql`study.assignment a`,
    where: sql`a.organisation_id in (${selectOwnAndSuperiorIds(node.path)}) and (a.organisation_id = ${node.id} or not a.is_ended)`,
    order: newestFirst(sql`a.created_at`, sql`a.id`),
    sorts: { title: ['text', sql`a.title`], dueOn: ['day', sql`a.due_on`] },
  })

/** Lists the courses in use at an organisation and its superiors, newest first. */
export const listAssignableCourses = async (ctx: Context, { path }: Node): Promise<ReturnsOf<typeof contract.listAssignableCourses>> => ({
  items: await ctx.query(sql<{ id: string; title: string }>`
    select id, title from study.pack where organisation_id in (${selectOwnAndSuperiorIds(path)}) and is_published and withdrawn_at is null
      and coalesce(expires_on, 'infinity') >= platform.today() order by published_at desc limit 500`),
})

/** Gets an assignment of this organisation, or one in force of a superior. @throws DomainError NOT_FOUND */
const getAssignment = (ctx: Context, node: Node, id: string): Promise<Assignment> =>
  ctx.get(sql<Assignment>`
    select ${columns} from study.assignment a
    where a.id = ${id} and a.organisation_id in (${selectOwnAndSuperiorIds(node.path)}) and (a.organisation_id = ${node.id} or not a.is_ended)`)

/** @throws DomainError INVALID, ID_TAKEN, STALE_VERSION, NOT_FOUND */
export async function putAssignment(
  ctx: Context,
  node: Node,
  id: string,
  input: BodyOf<typeof contract.putAssignment>,
): Promise<Assignment> {
  const { version, ...sent } = input
  const content = { ...sent, packIds: [...new Set(sent.packIds)] }
  const before = await ctx.find(sql<TableRow<'study.assignment'>>`select * from study.assignment where id = ${id} for update`)
  if (checkIdempotency(before, { organisationId: node.id }, content, version) !== undefined) return getAssignment(ctx, node, id)
  const addedIds = content.packIds.filter((packId) => before?.packIds.includes(packId) !== true)
  if ((await findOfferedPackIds(ctx, node, addedIds)).size < addedIds.length)
    throw validationError(
      'INVALID',
      'body.packIds',
      '只能选择本级或上级已发布且未撤回、未过期的课程。',
      'Choose published courses of this organisation or its superiors that are neither withdrawn nor expired.',
    )
  if (content.dueOn !== null && content.dueOn !== before?.dueOn && content.dueOn < dayOf(ctx.now))
    throw validationError('INVALID', 'body.dueOn', '完成期限不能早于今天。', 'The due date cannot be in the past.')
  await ctx.query(save('study.assignment', before, { id }, content, { organisationId: node.id, createdAt: ctx.now }))
  ctx.happened('study.assignment.saved', node, id)
  return getAssignment(ctx, node, id)
}

/** Lists an assignment's learners at or below `node`. The cursor is the number of rows before the page. */
export async function listCompletions(
  ctx: Context,
  node: Node,
  id: string,
  query: QueryOf<typeof contract.listCompletions>,
): Promise<Completions> {
  const { audience, courses } = await getAssignment(ctx, node, id)
  const packIds = courses.map(({ packId }) => packId)
  const learners = sql`(
      select m.*, coalesce(c.pack_ids, '{}') as pack_ids from (${selectLearners(node, audience)}) m
      left join (select member_id, array_agg(pack_id) as pack_ids from study.completion where pack_id = any(${packIds}::uuid[]) group by member_id) c
        on c.member_id = m.id) learner`
  // An assignment whose courses were all withdrawn is complete for no learner.
  const isComplete = sql`cardinality(pack_ids) = ${Math.max(1, packIds.length)}`
  const [{ items, next }, counts] = await Promise.all([
    listPage(ctx, query, {
      columns: sql<Completions['items'][number]>`
        id as member_id, name, ${nameOf(sql`learner.organisation_id`)} as organisation_name, pack_ids as completed_pack_ids`,
      from: learners,
      where: query.incomplete === undefined ? sql`true` : sql`not (${isComplete})`,
      order: sql`path, pinyin, id`,
    }),
    ctx.get(sql<Pick<Completions, 'learnerCount' | 'completedCount'>>`
      select count(*)::int as learner_count, count(*) filter (where ${isComplete})::int as completed_count from ${learners}`),
  ])
  ctx.audit({ operation: 'study.listCompletions', county: node.county, subjectId: id, rows: items.length })
  return { items, next, ...counts }
}

/** One task for each assignment that the member has not completed. */
export const assignmentTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  const assignments = post?.role === 'MEMBER' ? await listOwnAssignments(ctx) : []
  if (post === null || assignments.length === 0) return []
  const completed = await ctx.query(
    sql<{ packId: string }>`select pack_id from study.completion where member_id = ${ctx.account.subjectId}`,
  )
  return assignments.flatMap(({ id, title, courses, dueOn }) => {
    const open = courses.filter(({ packId }) => !completed.some((each) => each.packId === packId))
    if (open[0] === undefined) return []
    return {
      key: `assignment ${id}`,
      kind: 'study.assignment',
      title: { zh: `必修课：${title}`, en: `Required courses: ${title}` },
      note: { zh: `还有${open.length}门未学完`, en: `${open.length} left` },
      act: { zh: '去学习', en: 'Study' },
      href: `/study/${open[0].packId}`,
      postId: post.id,
      since: null,
      due: dueOn,
    }
  })
}
