/** Warns where a plain roster import would add a second record of a person, or a second secretary. */
import type { RowProblem } from '#contract/administration/imports'
import type { Role } from '#contract/roles'
import type { MemberPlan } from '#modules/directory/members'
import { seatsOf } from '#modules/directory/organisations'
import { type Context, sql } from '#platform'
import { rowWarning } from '../spreadsheet/cells.ts'
import type { SeatRequest } from './rosterSeats.ts'

interface LeaderPost {
  id: string
  nodeId: string
  role: Role
  name: string
  memberId: string | null
}

/** Lists the current posts at these organisations that a secretary may hold. */
export const listLeaderPosts = (ctx: Context, nodeIds: readonly string[]): Promise<LeaderPost[]> =>
  ctx.query(sql<LeaderPost>`
    select p.id, p.node_id, p.role, a.name, a.subject_id as member_id from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = any(${nodeIds}::uuid[]) and p.role in ('BRANCH_SECRETARY', 'COMMITTEE_ADMIN', 'GUEST', 'RECORDER')
      and (p.until_day is null or p.until_day >= platform.today()) order by a.name, p.id`)

/** Returns the warnings of each row. Call it before the rows are stored. */
export async function listDuplicateWarnings(
  ctx: Context,
  rows: readonly { plan: MemberPlan; seats: readonly SeatRequest[] }[],
): Promise<RowProblem[][]> {
  const branches = [...new Set(rows.flatMap(({ plan }) => (plan.outcome === 'added' ? plan.branch : [])))]
  const stored = await ctx.query(sql<{ key: string }>`
    select b.id || m.name as key from unnest(${branches.map(({ county }) => county)}::text[], ${branches.map(({ id }) => id)}::uuid[]) b(county, id),
      lateral (select name from members.member where county = b.county and organisation_id = b.id offset 0) m`)
  const namesakes = new Set(stored.map(({ key }) => key))
  const nodeIds = rows.flatMap(({ seats }) => seats.filter(({ role }) => role === '书记').map(({ node }) => node.id))
  const [seated, posts] = [await seatsOf(ctx, nodeIds), await listLeaderPosts(ctx, nodeIds)]
  return rows.map(({ plan, seats }) => {
    const warnings = seats.flatMap(({ node, role, member }) => {
      const seat = seated.filter((each) => each.organisationId === node.id && each.role === '书记')
      const holders = seat.length > 0 ? seat : posts.filter((post) => post.nodeId === node.id && post.role === 'BRANCH_SECRETARY')
      const [holder] = holders
      const isHolder = holders.some(({ memberId, name }) => (memberId === null ? name === member.name : memberId === member.id))
      if (role !== '书记' || holder === undefined || isHolder) return []
      return rowWarning(
        'partyPost',
        `本次导入不会终止${holder.name}的书记岗位。更换书记请改用“名册更新”。`,
        `This import does not end the secretary role of ${holder.name}. To replace a secretary, use “Roster update”.`,
      )
    })
    if (
      plan.outcome === 'added' &&
      (namesakes.has(plan.branch.id + plan.fields.name) || plan.problems.some(({ field }) => field === 'name'))
    )
      warnings.push(
        rowWarning(
          'identityNumber',
          '与已登记的同名党员号码不同，将新增一人。更正身份证号请改用“名册更新”。',
          'A namesake has another number, so this adds a person. To correct a number, use “Roster update”.',
        ),
      )
    return warnings
  })
}
