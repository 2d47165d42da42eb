/** Keeps registrations, member files and gathering rosters consistent with each other and with the organisation tree. */
import { cut } from '#contract/characters'
import { type Axes, followAxes, memberOf } from '#modules/directory/members'
import { type FloatingPeople, keepRostersOf } from '#modules/party-life/meetings'
import { followMove } from '#modules/directory/organisations'
import { type Context, endPosts, type Event, type Projection, sql, update } from '#platform'
import { dayOf, type FloatAction, floatSteps } from '#rules'
import { settlePass } from './passes.ts'
import { isOver, keepClocks, select, withoutBranch, withoutHost } from './rows.ts'
import { recordStep } from './steps.ts'
import { tellTurns } from './pendingSteps.ts'
import { areaNames } from '#modules/directory/areas'

/** Updates registrations when organisations or members change, and updates the member's file when a registration changes. */
export const followOthers: Projection = {
  name: 'floating.followOthers',
  listens: [
    'organisations.organisation.moved',
    'organisations.organisation.merged',
    'organisations.organisation.dissolved',
    'floating.registration.registered',
    'floating.registration.changed',
    'floating.registration.stepped',
    'members.member.changed',
    'members.member.transferred',
  ],
  async apply(ctx, events) {
    for (const event of events) {
      if (event.type.endsWith('.moved')) await followMove(ctx, event, withPaths)
      else if (event.type.startsWith('organisations.')) await followEnd(ctx, event)
      else if (event.type === 'members.member.transferred') await followMemberHome(ctx, event)
      else if (event.type.startsWith('members.')) await followFile(ctx, event)
      else await followMember(ctx, event)
    }
  },
  // Nothing to reset: the handlers read the current records, so replaying events changes nothing.
  async reset() {},
}

const withPaths = [
  'floating.registration',
  ['floating.registration', 'host_path'],
  ['floating.registration', 'branch_path'],
  'floating.participation',
  ['floating.participation', 'host_path'],
  'floating.door_check',
] as const

/** Moves guests to the successor of a merged organisation. If their branch is dissolved, the host must assign them again. */
async function followEnd(ctx: Context, { nodeId, data }: Event): Promise<void> {
  const { into, intoPath } = data
  if (typeof into === 'string' && typeof intoPath === 'string') {
    await ctx.query(sql`
      update floating.registration set branch_id = ${into}, branch_path = ${intoPath}, group_id = null, version = version + 1 where branch_id = ${nodeId}`)
    await ctx.query(
      sql`update floating.registration set host_id = ${into}, host_path = ${intoPath}, version = version + 1 where host_id = ${nodeId}`,
    )
    return
  }
  // If the host itself is dissolved, its guests must find a new host.
  const today = dayOf(ctx.now)
  for (const guest of await select(ctx, sql`r.host_id = ${nodeId} and not ${isOver}`)) {
    const step = { action: 'MOVE', on: today, side: 'HOST', note: '流入地党组织已经撤销' } as const
    await recordStep(ctx, guest, step, { state: 'MOVED', movedOn: today, ...withoutHost })
  }
  for (const guest of await select(ctx, sql`r.branch_id = ${nodeId} and r.state in ('ASSIGNED', 'PARTICIPATING')`)) {
    const { county, id } = guest
    await ctx.query(update('floating.registration', { county, id }, { state: 'REPORTED_IN', ...withoutBranch }))
    await tellTurns(ctx, guest)
  }
}

/** Moves the registration to the member's new home branch, or closes it if the member has settled there. */
async function followMemberHome(ctx: Context, { county, subjectId, nodeId, path, data }: Event): Promise<void> {
  if (data.settles !== true) {
    await ctx.query(sql`
      update floating.registration r set organisation_id = ${nodeId}, path = ${path}, version = version + 1
      where r.county = ${county} and r.member_id = ${subjectId} and not ${isOver}`)
    return
  }
  const isLeft = sql`r.organisation_id = ${data.from} and not ${isOver}`
  for (const away of await select(ctx, sql`r.county = ${data.fromCounty} and r.member_id = ${subjectId} and ${isLeft}`)) {
    const note = '组织关系已转出'
    await settlePass(ctx, away, { side: 'HOME', pass: 'CLOSED' }, note)
    await recordStep(ctx, away, { action: 'CLOSE', on: dayOf(ctx.now), side: 'HOME', note }, { state: 'CLOSED', ...withoutHost })
    for (const at of [away.hostId, away.branchId]) if (at !== null) await endPosts(ctx, [subjectId], { roles: ['GUEST'], nodeId: at })
    await followAxes(ctx, county, subjectId, { mobility: 'RESIDENT', destination: '', lostSince: null })
    await tellTurns(ctx, away)
    if (away.branchId !== null) await keepRostersOf(ctx, away.branchId, false)
  }
}

async function followMember(ctx: Context, { county, subjectId, nodeId, data }: Event): Promise<void> {
  // Refresh the deadlines here, because a host that released the member could no longer see the registration.
  const stored = await keepClocks(ctx, { county, id: subjectId })
  const { areaCode, place, unit, state, lostSince, memberId } = stored
  const areas = await areaNames(ctx, [areaCode])
  const words = [areas.get(areaCode) ?? '', place, unit].filter((part) => part !== '').join(' ')
  // The member counts as away until the registration is returned or closed.
  const axes: Axes =
    state !== 'RETURNED' && state !== 'CLOSED'
      ? { mobility: 'FLOW_OUT', destination: cut(words, 80), lostSince: state === 'LOST_CONTACT' ? lostSince : null }
      : { mobility: 'RESIDENT', destination: '', lostSince: state === 'CLOSED' ? lostSince : null }
  await followAxes(ctx, county, memberId, axes)
  await tellTurns(ctx, stored)
  // Update the rosters of gatherings that were already announced.
  const branches = Array.isArray(data.branches) ? data.branches.map(String) : []
  for (const branchId of branches) await keepRostersOf(ctx, branchId, true)
  const action = data.action as FloatAction | undefined
  // The member is excused at home after reporting in, and expected again after leaving the host.
  if (action === 'REPORT_IN' || (action !== undefined && floatSteps[action].leavesHost)) await keepRostersOf(ctx, nodeId, false)
}

/**
 * Copies a changed phone number to the registration for the host. If the membership has ended, revokes the pass and closes the
 * registration.
 */
async function followFile(ctx: Context, { county, subjectId }: Event): Promise<void> {
  const ofMember = sql`county = ${county} and member_id = ${subjectId}`
  const [open] = await select(ctx, sql`r.county = ${county} and r.member_id = ${subjectId} and not ${isOver}`)
  if (open === undefined) return
  const member = await memberOf(ctx, county, subjectId)
  if (member?.attends === true) {
    await ctx.query(sql`update floating.registration r set phone_masked = ${member.phoneMasked} where ${ofMember} and not ${isOver}`)
    return
  }
  const note = '不再是党员'
  await settlePass(ctx, open, { side: 'HOME_COMMITTEE', pass: 'REVOKED' }, note)
  await recordStep(ctx, open, { action: 'CLOSE', on: dayOf(ctx.now), side: 'HOME', note }, { state: 'CLOSED', ...withoutHost })
  // A host may have granted a guest post after the membership ended.
  await endPosts(ctx, [subjectId])
}

/** SQL: the latest step up to `day`, ignoring ISSUE, CERTIFY, CONTACT and REPORT_BACK. Used to decide whether the member was at a host. */
const lastMove = (day: string) => sql`(
  select e.action from floating.entry e where e.county = r.county and e.registration_id = r.id and e.on_day <= ${day}
    and e.action not in ('ISSUE', 'CERTIFY', 'CONTACT', 'REPORT_BACK') order by e.at desc limit 1)`

/** Provides guests and absent members to the meetings module. A guest who has since left is not returned, even for past days. */
export const people: FloatingPeople = {
  guestsOf: (ctx, branch, groupId, day) =>
    ctx.query(sql<{ memberId: string; name: string }>`
      select r.member_id, r.name from floating.registration r
      where r.branch_path = ${branch.path} and r.branch_id = ${branch.id} and r.state in ('ASSIGNED', 'PARTICIPATING') and r.reported_on <= ${day}
        and ${groupId === null ? sql`true` : sql`r.group_id = ${groupId}`} order by r.name collate "C", r.member_id`),
  async awayFrom(ctx, branch, day) {
    const rows = await ctx.query(sql<{ memberId: string }>`
      select r.member_id from floating.registration r
      where r.county = ${branch.county} and r.path = ${branch.path} and r.organisation_id = ${branch.id}
        and r.branch_id is distinct from r.organisation_id and ${lastMove(day)} in ('REPORT_IN', 'ASSIGN', 'TAKE_PART')`)
    return new Set(rows.map(({ memberId }) => memberId))
  },
  partsOf: (ctx, memberId, month) =>
    ctx.query(sql`
      select p.id, p.gathering_id, p.title, p.host_name, p.on_day as on, p.kinds, p.attendance
      from floating.participation p where p.member_id = ${memberId} and ${month === undefined ? sql`true` : sql`left(p.on_day::text, 7) = ${month}`}
      order by p.on_day desc, p.id limit 500`),
}
