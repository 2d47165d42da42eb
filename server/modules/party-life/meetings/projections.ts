/** Cancels future gatherings when an organisation ends, and updates rosters when its members change. */
import { createMemberNamesProjection, isOnRoster } from '#modules/directory/members'
import { findNode, type OpenWork, affectedOrganisationIds } from '#modules/directory/organisations'
import {
  type Context,
  defineUndoableUpdate,
  type Projection,
  type LocalizedText,
  sql,
  type NodeChange,
  nodeReference,
  type Reference,
  type PersonReference,
  personReference,
  type UndoPreview,
  consequenceHook,
  recordConsequence,
} from '#platform'
import { type MeetingScope, getMeetingScope } from './scope.ts'
import { notifyConfirmers } from './contributors.ts'
import { excludeFormerMembers, recountCorrectedMember } from './formerMembers.ts'
import { notifyRoster } from './notice.ts'
import { snapshotRoster } from './roster.ts'
import { cancelGathering } from './plan.ts'
import { belongsToScope, loadGathering } from './read.ts'

/** Applies corrected names to meetings whose minutes are not confirmed yet. */
export const memberNamesProjection = createMemberNamesProjection('meetings', async (ctx, members) => {
  const isOpen = sql`g.state not in ('CONFIRMED', 'ARCHIVED', 'CANCELLED')`
  await ctx.query(sql`
    with renamed as (
      update meetings.attendance a set name = m.name from ${members} m, meetings.gathering g
      where a.county = m.county and a.member_id = m.id and a.name <> m.name and g.county = a.county and g.id = a.gathering_id and ${isOpen}
      returning a.county, a.gathering_id, a.member_id, a.name)
    update meetings.gathering g set host_name = r.name from renamed r where (g.county, g.id, g.host_id) = (r.county, r.gathering_id, r.member_id)`)
})

const endedExemptions = defineUndoableUpdate({
  table: 'meetings.exemption',
  columns: ['ended_on'],
  dependsOnDay: true,
  isRestorable: sql`not exists (select from meetings.exemption o
    where (o.county, o.organisation_id, o.member_id, o.year) = (t.county, t.organisation_id, t.member_id, t.year) and o.ended_on is null)`,
  alsoSet: sql`version = t.version + 1`,
  describe: (count) => ({ zh: `${count}项长期请假的截止日期随之调整。`, en: `The end date of long-term leave (${count}) is adjusted.` }),
})

const removedChairs = defineUndoableUpdate({
  table: 'meetings.gathering',
  columns: ['host_id'],
  isRestorable: sql`t.state in ('PLANNED', 'NOTIFIED', 'POSTPONED')`,
  alsoSet: sql`version = t.version + 1`,
  describe: (count) => ({
    zh: `恢复${count}次会议的主持人（已召开或已另定的除外）。`,
    en: `They chair their meetings (${count}) again, unless those have begun or have another chair.`,
  }),
})

const copiedExemptionKind = 'meetings.exemption.copied'

const copiedExemptionsHook = consequenceHook.implement(copiedExemptionKind, {
  describe: (count) => ({ zh: `带到新支部的${count}项长期请假删除。`, en: `Long-term leave (${count}) is removed from the other branch.` }),
  undo: (ctx, { record }) => ctx.query(sql`delete from meetings.exemption where county = ${record['county']} and id = ${record['id']}`),
})

export const departureHooks = [endedExemptions.hook, removedChairs.hook, copiedExemptionsHook]

/** Ends a departed member's exemptions. After a merger or split, the new branch gets a copy. */
export const exemptedMemberReference: PersonReference = personReference({
  on: 'left',
  policy: 'end',
  run: async (ctx, { rows: departures }) => {
    const isRunning = sql`(t.county, t.organisation_id, t.member_id) = (d.county, d.organisation_id, d.member_id)
    and t.year >= extract(year from d.left_on) and (t.ended_on is null or t.ended_on > d.left_on)`
    const copies = await ctx.query(sql<Record<'county' | 'id' | 'memberId', string>>`
    insert into meetings.exemption (county, id, organisation_id, path, member_id, name, year, reason, ended_on, by_name)
    select t.county, gen_random_uuid(), m.organisation_id, m.path, m.id, m.name, t.year, t.reason, t.ended_on, t.by_name
    from ${departures} d join meetings.exemption t on ${isRunning} join members.member m on (m.county, m.id) = (t.county, t.member_id)
    where ${isOnRoster} and exists (
      select from organisations.change c
      where c.kind in ('MERGE', 'SPLIT') and (c.organisation_id, c.other_id, c.effective_on) = (t.organisation_id, m.organisation_id, d.left_on))
    on conflict do nothing returning county, id, member_id`)
    for (const { memberId: causeId, ...record } of copies) await recordConsequence(ctx, { causeId, kind: copiedExemptionKind, record })
    await endedExemptions.run(ctx, {
      causeId: sql`d.member_id`,
      set: sql`ended_on = d.left_on, version = t.version + 1`,
      from: sql`${departures} d`,
      where: isRunning,
    })
  },
})

/** Removes a departed member as the chair of later meetings. */
export const chairReference: PersonReference = personReference({
  on: 'left',
  policy: 'end',
  run: (ctx, { rows: departures }) =>
    removedChairs.run(ctx, {
      causeId: sql`d.member_id`,
      set: sql`host_id = null, version = t.version + 1`,
      from: sql`${departures} d`,
      where: sql`(t.county, t.organisation_id, t.host_id) = (d.county, d.organisation_id, d.member_id)
        and t.state in ('PLANNED', 'NOTIFIED', 'POSTPONED') and t.planned_start at time zone 'Asia/Shanghai' >= d.left_on`,
    }),
})

export const attendeeReference: PersonReference = personReference({
  on: 'left',
  policy: 'end',
  run: (ctx, { rows }) => excludeFormerMembers(ctx, rows),
})

/** Copies a member's name and group to their exemptions. A group leader sees only the exemptions with the group's path. */
export const exemptionsProjection: Projection = {
  name: 'meetings.followExemptMembers',
  listens: ['members.member.changed'],
  async apply(ctx, events) {
    await ctx.query(sql`
      update meetings.exemption e set name = m.name, path = o.path
      from members.member m join organisations.organisation o on o.id = coalesce(m.group_id, m.organisation_id)
      where m.id = any(${events.map(({ subjectId }) => subjectId)}::uuid[])
        and (e.county, e.organisation_id, e.member_id) = (m.county, m.organisation_id, m.id)
        and (e.ended_on is null or e.ended_on > platform.today()) and (e.name <> m.name or e.path <> o.path)`)
  },
  // Nothing to reset: the values are read from the current member record.
  async reset() {},
}

/** SQL condition: `g` is a future gathering of this branch or group that has not started. */
const isUpcoming = (ctx: Context, branch: MeetingScope) => sql`
  ${belongsToScope(branch)} and state in ('PLANNED', 'NOTIFIED', 'POSTPONED') and planned_start > ${ctx.now}`

async function cancelUpcoming(ctx: Context, { kind, from, into }: NodeChange): Promise<void> {
  const branch = await getMeetingScope(ctx, from)
  const reason = kind === 'merged' ? `${from.name}已并入${into.name}，请留意新支部的通知` : `${from.name}已经撤销`
  for (const { id } of await ctx.query(sql<{ id: string }>`select id from meetings.gathering g where ${isUpcoming(ctx, branch)}`))
    await cancelGathering(ctx, branch, id, reason)
  if (branch.groupId === undefined) await escalateUnconfirmedRecords(ctx, branch)
}

/** Minutes must not stay with a branch that counts as never founded. */
async function findMinutesOfNewBranch(ctx: Context, { into: { county, id, name } }: NodeChange): Promise<Partial<UndoPreview>> {
  const held = await ctx.find(sql`
    select from meetings.gathering where county = ${county} and organisation_id = ${id} and held_on is not null and state <> 'CANCELLED' limit 1`)
  const blocker = {
    zh: `${name}已有会议记录。请先撤销这些记录，或改为办理合并。`,
    en: `${name} has held meetings. Void their minutes first, or merge the two branches instead.`,
  }
  return { blockers: held === undefined ? [] : [blocker] }
}

/** Also cancels the gatherings of a group. `getOpenMeetingWork` gives the preview. */
export const organiserReference: Reference = nodeReference(
  {
    on: ['merged', 'dissolved'],
    policy: 'end',
    isLive: ({ county }) =>
      sql`t.county = ${county} and t.state in ('PLANNED', 'NOTIFIED', 'POSTPONED') and t.planned_start > platform.now()`,
    run: cancelUpcoming,
    undo: {
      policy: 'keep',
      warning: { zh: '因此取消的会议不恢复，请重新安排。', en: 'The meetings that it cancelled stay cancelled. Plan them again.' },
    },
  },
  {
    on: ['split'],
    policy: 'history',
    undo: { policy: 'keep', preview: findMinutesOfNewBranch },
  },
)

/** Asks the superior to confirm a dissolved branch's unconfirmed records, and retracts the earlier requests. */
async function escalateUnconfirmedRecords(ctx: Context, branch: MeetingScope): Promise<void> {
  const unconfirmed = await ctx.query(sql<{ id: string }>`
    select id from meetings.gathering where county = ${branch.county} and organisation_id = ${branch.id} and state = 'DRAFT_MINUTES'`)
  for (const { id } of unconfirmed) await notifyConfirmers(ctx, branch, await loadGathering(ctx, branch, id))
}

/** Adds new members to announced and running gatherings, and removes members who have left. */
export const rostersProjection: Projection = {
  name: 'meetings.keepRosters',
  listens: ['members.member.registered', 'members.member.changed', 'members.member.transferred', 'members.member.corrected'],
  // Check-ins wait for the attendance rows that it locks, so a backlog must not become one long transaction.
  batchSize: 50,
  async apply(ctx, events) {
    const withNewMembers = new Set(events.flatMap(({ type, nodeId }) => (type === 'members.member.registered' ? [nodeId] : [])))
    for (const nodeId of affectedOrganisationIds(events)) await refreshRosters(ctx, nodeId, withNewMembers.has(nodeId))
    for (const event of events) if (event.type === 'members.member.corrected') await recountCorrectedMember(ctx, event)
  },
  // Nothing to reset: rosters are source records, and sent notices cannot be undone.
  async reset() {},
}

/**
 * Updates the rosters of a branch's announced gatherings to its current members, and notifies the new ones.
 * @param includeInProgress also update gatherings that are in progress
 */
export async function refreshRosters(ctx: Context, nodeId: string, includeInProgress: boolean): Promise<void> {
  const branch = await findNode(ctx, nodeId)
  if (branch === undefined || branch.ended) return
  const open = await ctx.query(sql<{ id: string }>`
    select id from meetings.gathering g where (${isUpcoming(ctx, branch)} and told is not null)
      or (county = ${branch.county} and organisation_id = ${branch.id} and state = 'IN_PROGRESS' and ${includeInProgress})`)
  for (const { id } of open) {
    const gathering = await loadGathering(ctx, branch, id, true)
    // The gathering may have been cancelled while this transaction waited for the lock.
    if (!['PLANNED', 'NOTIFIED', 'POSTPONED', 'IN_PROGRESS'].includes(gathering.state)) continue
    await snapshotRoster(ctx, branch, gathering, gathering.heldOn ?? undefined)
    if (gathering.state !== 'IN_PROGRESS') await notifyRoster(ctx, branch, id)
    // Makes phones that have cached the gathering reload its roster.
    ctx.emit({
      type: 'meetings.roster.kept',
      county: branch.county,
      nodeId: branch.id,
      path: branch.path,
      subjectId: id,
      data: { gatheringId: id },
    })
  }
}

interface OpenGatheringCounts {
  ahead: number
  told: number
  going: number
  unconfirmed: number
}

/** Describes the effects of dissolving an organisation on its gatherings, and the unfinished ones that block it. */
export async function getOpenMeetingWork(ctx: Context, { id }: { id: string }): Promise<OpenWork> {
  const node = await findNode(ctx, id)
  if (node === undefined) return { effects: [], blockers: [] }
  const branch = await getMeetingScope(ctx, node)
  const open = await ctx.get(sql<OpenGatheringCounts>`
    select count(*) filter (where ${isUpcoming(ctx, branch)})::int as ahead, count(*) filter (where ${isUpcoming(ctx, branch)} and told is not null)::int as told,
      count(*) filter (where state = 'IN_PROGRESS' or (state in ('PLANNED', 'NOTIFIED', 'POSTPONED') and planned_start <= ${ctx.now}))::int as going, count(*) filter (where state = 'DRAFT_MINUTES')::int as unconfirmed
    from meetings.gathering g where ${belongsToScope(branch)}`)
  const effects: LocalizedText[] = []
  if (open.ahead > 0)
    effects.push({
      zh: `已安排的${open.ahead}次活动将取消${open.told > 0 ? '，并告知已通知人员' : ''}。`,
      en: `Scheduled meetings (${open.ahead}) will be cancelled${open.told > 0 ? ' and invitees notified' : ''}.`,
    })
  if (open.unconfirmed > 0)
    effects.push({
      zh: `${open.unconfirmed}份待确认会议记录将由上级党组织确认。`,
      en: `Pending minutes (${open.unconfirmed}) will be confirmed by the parent organisation.`,
    })
  const blocker: LocalizedText = {
    zh: `${open.going}次活动已到召开时间但无会议记录，请先填写；未召开的请取消。`,
    en: `Past meetings (${open.going}) have no minutes. Enter them, or cancel meetings that were not held.`,
  }
  return { effects, blockers: open.going > 0 ? [blocker] : [] }
}
