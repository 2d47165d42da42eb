/**
 * Video rooms for online and hybrid gatherings. People on the roster can join; the chair and the officers who manage the record are hosts.
 * Time in the room only suggests attendance and never marks it.
 */
import type { getVideo } from '#contract/party-life/hybrid'
import type { ReturnsOf } from '#contract/operation'
import { holds, ofMembership, reaches } from '#contract/roles'
import { findNode } from '#modules/directory/organisations'
import { findRoom, openRoom, listRoomParticipants, type Room, type RoomKind } from '#modules/core/rooms'
import { domainError, type Context, hashOf, uuidFromHash, sql, type Task } from '#platform'
import { isGatheringFinished } from '#rules'
import type { MeetingScope } from './scope.ts'
import { assertCanReadGathering, loadGathering } from './read.ts'
import type { State } from './states.ts'

type RoomSubject = Pick<Room, 'county' | 'subjectId'>

const roomIdOf = ({ county, subjectId }: RoomSubject) => uuidFromHash(hashOf(['gathering', county, subjectId]))

/**
 * SQL condition: gathering `g` can be joined now. That is from 30 minutes before its start until 12 hours after, or until its record is
 * written.
 */
const isJoinable = ({ now }: Context) => sql<boolean>`(g.mode <> 'ONSITE' and g.state in ('NOTIFIED', 'POSTPONED', 'IN_PROGRESS')
  and ${now}::timestamptz - coalesce(g.actual_start, g.planned_start) between interval '-30 minutes' and interval '12 hours')`

interface CallerGatheringRow {
  organisationId: string
  groupId: string | null
  state: State
  isOn: boolean
  chairs: boolean
  onRoster: boolean
}

/** Returns the caller's role in a gathering's video room, considering all their posts. */
async function getVideoAccess(ctx: Context, { county, subjectId }: RoomSubject) {
  const { subjectId: me, posts } = ctx.account
  const row = await ctx.get(sql<CallerGatheringRow>`
    select g.organisation_id, g.group_id, g.state, ${isJoinable(ctx)} as "isOn", (g.host_id = ${me}) is true as chairs,
      exists (select from meetings.attendance a where a.county = g.county and a.gathering_id = g.id and a.member_id = ${me}) as "onRoster"
    from meetings.gathering g where g.county = ${county} and g.id = ${subjectId}`)
  const organisation = await findNode(ctx, row.organisationId)
  const managesRecord = posts.some(
    (post) =>
      holds(post.role, 'write:gathering', post.node.id === organisation?.id) &&
      (post.node.id === row.groupId || (organisation !== undefined && reaches(post, organisation))),
  )
  // A person whose membership ended after the notice may still be on the roster, but has no post.
  const isParticipant = row.onRoster && posts.length > 0
  const part = managesRecord || (isParticipant && row.chairs) ? ('HOST' as const) : isParticipant ? ('MEMBER' as const) : undefined
  return { ...row, keeps: managesRecord, part }
}

export const gatheringRoomKind: RoomKind = {
  async partOf(ctx, room) {
    const { part, state } = await getVideoAccess(ctx, room)
    return isGatheringFinished(state) ? undefined : part
  },
  mayReview: async (ctx, room) => (await getVideoAccess(ctx, room)).keeps,
}

async function loadVideoContext(ctx: Context, branch: MeetingScope, id: string) {
  await assertCanReadGathering(ctx, branch, id)
  const gathering = await loadGathering(ctx, branch, id)
  const subject = { county: branch.county, subjectId: gathering.id }
  return { gathering, roomId: roomIdOf(subject), room: await findRoom(ctx, roomIdOf(subject)), ...(await getVideoAccess(ctx, subject)) }
}

export async function getGatheringVideo(ctx: Context, branch: MeetingScope, id: string): Promise<ReturnsOf<typeof getVideo>> {
  const { room, part, keeps, state, ...found } = await loadVideoContext(ctx, branch, id)
  const people = room !== undefined && keeps && !isGatheringFinished(state) ? await listRoomParticipants(ctx, room.id) : []
  const participants = people.filter((person) => person.part !== 'WATCHER' && person.spans.length > 0)
  const members = await ctx.query(sql<{ id: string; memberId: string }>`
    select id, subject_id as "memberId" from platform.account where id = any(${participants.map(({ accountId }) => accountId)}::uuid[]) and subject_id is not null`)
  return {
    roomId: room?.id ?? null,
    mayJoin: found.isOn && part !== undefined,
    wereThere: members.map((member) => ({
      memberId: member.memberId,
      spans: participants.find(({ accountId }) => accountId === member.id)?.spans ?? [],
    })),
  }
}

/** Opens the room for the first participant. After a host has ended it, only a host can reopen it. */
export async function openVideo(ctx: Context, branch: MeetingScope, id: string): Promise<{ roomId: string }> {
  const { gathering, roomId, room, part, ...found } = await loadVideoContext(ctx, branch, id)
  if (part === undefined)
    throw domainError(
      'NOT_ON_ROSTER',
      '您不在参会名单中，请向主持人获取邀请链接。',
      'You are not on the attendee list. Ask the chair for an invitation link.',
    )
  if (!found.isOn)
    throw domainError(
      'NO_VIDEO',
      '视频会议室于会前30分钟开放，提交记录后关闭；现场会议不设视频会议室。',
      'The video room opens 30 minutes before the meeting and closes when minutes are saved. On-site meetings have no video room.',
    )
  if (room === undefined || part === 'HOST')
    await openRoom(ctx, { id: roomId, at: branch, kind: 'gathering', subjectId: gathering.id, title: gathering.title })
  return { roomId }
}

/** Returns a "join by video" task for each gathering at which the caller is expected and is neither on site nor on leave. */
export async function listVideoTasks(ctx: Context): Promise<Task[]> {
  const { subjectId, posts } = ctx.account
  const memberPosts = posts.filter(({ role }) => ofMembership.includes(role))
  if (ctx.caller.post !== null || memberPosts.length === 0) return []
  const rows = await ctx.query(sql<{ id: string; organisationId: string; title: string }>`
    select g.id, g.organisation_id, g.title from meetings.gathering g
    join meetings.attendance a on a.county = g.county and a.gathering_id = g.id and a.member_id = ${subjectId} and a.state in ('EXPECTED', 'PRESENT_ONLINE')
    where g.county = any(${memberPosts.map(({ node }) => node.county)}::text[]) and g.organisation_id = any(${memberPosts.map(({ node }) => node.id)}::uuid[])
      and g.planned_start > ${ctx.now}::timestamptz - interval '7 days' and ${isJoinable(ctx)}`)
  return rows.map(({ id, organisationId, title }) => ({
    key: `meetings.video:${id}`,
    kind: 'meetings.video',
    title: { zh: '本次会议可视频参会', en: 'Video attendance available' },
    note: { zh: title, en: title },
    act: { zh: '进入视频会议', en: 'Join by video' },
    href: `/meetings/${organisationId}/${id}/video`,
    postId: null,
    since: null,
    due: null,
  }))
}
