/** Keeps registrations, member files and gathering rosters consistent with each other. */
import { cut } from '#contract/characters'
import { isOnRoster, type MobilityStatus, syncMobilityStatus, findMemberInCounty } from '#modules/directory/members'
import { type FloatingPeople, refreshRosters } from '#modules/party-life/meetings'
import {
  type Context,
  defineUndoableUpdate,
  endPosts,
  type Event,
  type Projection,
  sql,
  type PersonReference,
  personReference,
} from '#platform'
import { dayOf, type FloatAction, floatSteps } from '#rules'
import { recordClosure } from './closedByMistake.ts'
import { selectOutsideGuests } from './outsideGuests.ts'
import { updatePassState } from './passes.ts'
import { isAbsenceOver, refreshDeadlines, selectRegistrations, withoutHost } from './rows.ts'
import { recordStep } from './steps.ts'
import { notifyPendingSteps } from './pendingSteps.ts'
import { areaNames } from '#modules/directory/areas'

/** Updates registrations when members change, and updates the member's file when a registration changes. */
export const registrationsProjection: Projection = {
  name: 'floating.followOthers',
  listens: [
    'organisations.goLiveDay.set',
    'floating.registration.registered',
    'floating.registration.changed',
    'floating.registration.stepped',
    'members.member.changed',
    'members.member.transferred',
  ],
  async apply(ctx, events) {
    for (const event of events) {
      if (event.type === 'organisations.goLiveDay.set') await refreshAllDeadlines(ctx)
      else if (event.type === 'members.member.transferred') await onMemberTransferred(ctx, event)
      else if (event.type.startsWith('members.')) await onMemberChanged(ctx, event)
      else await onRegistrationChanged(ctx, event)
    }
  },
  // Nothing to reset: the handlers read the current records, so replaying events changes nothing.
  async reset() {},
}

export const removedContacts = defineUndoableUpdate({
  table: 'floating.registration',
  suffix: 'contact',
  columns: ['contact_id'],
  alsoSet: sql`contact_name = coalesce((select name from members.member where id = earlier.contact_id), ''), version = t.version + 1`,
  describe: (count) => ({
    zh: `恢复${count}名流动党员的联系人（已另定的除外）。`,
    en: `Floating members (${count}) get their contact back, unless they have a new one.`,
  }),
})

/** Removes a contact who is no longer in the floating member's branch. The branch then has the pending step NAME_CONTACT. */
export const contactReference: PersonReference = personReference({
  on: 'left',
  policy: 'end',
  run: (ctx, { rows: departures }) =>
    removedContacts.run(ctx, {
      causeId: sql`d.member_id`,
      set: sql`contact_id = null, contact_name = '', content_hash = '', version = t.version + 1`,
      from: sql`${departures} d, members.member away, floating.registration r`,
      where: sql`(t.county, t.id) = (r.county, r.id) and d.left_on is not null and r.county = d.county
        and d.member_id in (r.contact_id, r.member_id) and r.contact_id is not null
        and not ${isAbsenceOver} and (away.county, away.id) = (r.county, r.member_id) and not exists (
          select from members.member m where (m.county, m.id, m.organisation_id) = (r.county, r.contact_id, away.organisation_id) and ${isOnRoster})`,
    }),
})

async function refreshAllDeadlines(ctx: Context): Promise<void> {
  const open = await ctx.query(
    sql<{ county: string; id: string }>`select county, id from floating.registration r where not ${isAbsenceOver}`,
  )
  for (const registration of open) await refreshDeadlines(ctx, registration)
}

/** Moves the registration and its participations to the member's new home branch, or closes it if the member has settled there. */
async function onMemberTransferred(ctx: Context, { county, subjectId, nodeId, path, data }: Event): Promise<void> {
  if (data.settles !== true) {
    await ctx.query(sql`
      with moved as (
        update floating.registration r set organisation_id = ${nodeId}, path = ${path}, version = version + 1
        where r.county = ${county} and r.member_id = ${subjectId} and not ${isAbsenceOver} returning r.id)
      update floating.participation set organisation_id = ${nodeId}, path = ${path}
      where county = ${county} and member_id = ${subjectId} and registration_id in (select id from moved)`)
    return
  }
  const isOpenAtOldBranch = sql`r.organisation_id = ${data.from} and not ${isAbsenceOver}`
  for (const away of await selectRegistrations(
    ctx,
    sql`r.county = ${data.fromCounty} and r.member_id = ${subjectId} and ${isOpenAtOldBranch}`,
  )) {
    const note = '组织关系已转出'
    await updatePassState(ctx, away, { side: 'HOME', pass: 'CLOSED' }, note)
    await recordStep(ctx, away, { action: 'CLOSE', on: dayOf(ctx.now), side: 'HOME', note }, { state: 'CLOSED', ...withoutHost })
    await recordClosure(ctx, away)
    for (const at of [away.hostId, away.branchId]) if (at !== null) await endPosts(ctx, [subjectId], { roles: ['GUEST'], nodeId: at })
    await syncMobilityStatus(ctx, county, subjectId, { mobility: 'RESIDENT', destination: '', lostSince: null })
    await notifyPendingSteps(ctx, away)
    if (away.branchId !== null) await refreshRosters(ctx, away.branchId, false)
  }
}

async function onRegistrationChanged(ctx: Context, { county, subjectId, nodeId, data }: Event): Promise<void> {
  // Refresh the deadlines here, because a host that released the member could no longer see the registration.
  const registration = await refreshDeadlines(ctx, { county, id: subjectId })
  const { areaCode, place, unit, state, lostSince, memberId } = registration
  const areas = await areaNames(ctx, [areaCode])
  const destinationText = [areas.get(areaCode) ?? '', place, unit].filter((part) => part !== '').join(' ')
  // The member counts as away until the registration is returned or closed.
  const axes: MobilityStatus =
    state !== 'RETURNED' && state !== 'CLOSED'
      ? { mobility: 'FLOW_OUT', destination: cut(destinationText, 80), lostSince: state === 'LOST_CONTACT' ? lostSince : null }
      : { mobility: 'RESIDENT', destination: '', lostSince: state === 'CLOSED' ? lostSince : null }
  await syncMobilityStatus(ctx, county, memberId, axes)
  await notifyPendingSteps(ctx, registration)
  // Update the rosters of gatherings that were already announced.
  const branches = Array.isArray(data.branches) ? data.branches.map(String) : []
  for (const branchId of branches) await refreshRosters(ctx, branchId, true)
  const action = data.action as FloatAction | undefined
  // The member is excused at home after reporting in, and expected again after leaving the host.
  if (action === 'REPORT_IN' || action === 'REPORT_OUTSIDE' || (action !== undefined && floatSteps[action].leavesHost))
    await refreshRosters(ctx, nodeId, false)
}

/**
 * Copies a changed name or phone number to the registration for the host. If the membership has ended, revokes the pass and closes the
 * registration.
 */
async function onMemberChanged(ctx: Context, { county, subjectId }: Event): Promise<void> {
  const ofMember = sql`county = ${county} and member_id = ${subjectId}`
  const [open] = await selectRegistrations(ctx, sql`r.county = ${county} and r.member_id = ${subjectId} and not ${isAbsenceOver}`)
  if (open === undefined) return
  const member = await findMemberInCounty(ctx, county, subjectId)
  if (member?.attends === true) {
    await ctx.query(
      sql`update floating.registration r set name = ${member.name}, phone_masked = ${member.phoneMasked} where ${ofMember} and not ${isAbsenceOver}`,
    )
    return
  }
  const note = '不再是党员'
  await updatePassState(ctx, open, { side: 'HOME_COMMITTEE', pass: 'REVOKED' }, note)
  await recordStep(ctx, open, { action: 'CLOSE', on: dayOf(ctx.now), side: 'HOME', note }, { state: 'CLOSED', ...withoutHost })
  await recordClosure(ctx, open)
  // A host may have granted a guest post after the membership ended.
  await endPosts(ctx, [subjectId])
}

/** SQL: the latest step up to `day`, ignoring steps on the pass, letters and contacts. Used to decide whether the member was at a host. */
const lastMove = (day: string) => sql`(
  select e.action from floating.entry e where e.county = r.county and e.registration_id = r.id and e.on_day <= ${day}
    and e.action not in ('ISSUE', 'SUSPEND', 'RESUME', 'REVOKE', 'CERTIFY', 'CONTACT', 'REPORT_BACK', 'ATTEND_OUTSIDE') order by e.at desc limit 1)`

/** Provides guests and absent members to the meetings module. A guest who has since left is not returned, even for past days. */
export const floatingPeopleProvider: FloatingPeople = {
  guestsOf: (ctx, branch, groupId, day) =>
    ctx.query(sql<{ memberId: string; name: string }>`
      select * from (select r.member_id, r.name from floating.registration r
      where r.branch_path = ${branch.path} and r.branch_id = ${branch.id} and r.state in ('ASSIGNED', 'PARTICIPATING') and r.reported_on <= ${day}
        and ${groupId === null ? sql`true` : sql`r.group_id = ${groupId}`}
      ${groupId === null ? sql`union all ${selectOutsideGuests(branch.id, day)}` : sql``}) guest order by name collate "C", member_id`),
  async awayFrom(ctx, branch, day) {
    const rows = await ctx.query(sql<{ memberId: string }>`
      select r.member_id from floating.registration r
      where r.county = ${branch.county} and r.path = ${branch.path} and r.organisation_id = ${branch.id}
        and r.branch_id is distinct from r.organisation_id and ${lastMove(day)} in ('REPORT_IN', 'REPORT_OUTSIDE', 'ASSIGN', 'TAKE_PART')`)
    return new Set(rows.map(({ memberId }) => memberId))
  },
  partsOf: (ctx, memberId, month) =>
    ctx.query(sql`
      select p.id, p.gathering_id, p.title, p.host_name, p.on_day as on, p.kinds, p.attendance
      from floating.participation p where p.member_id = ${memberId} and ${month === undefined ? sql`true` : sql`left(p.on_day::text, 7) = ${month}`}
      order by p.on_day desc, p.id limit 500`),
}
