/**
 * Video rooms for online and hybrid gatherings. People on the roster can join; the chair and the officers who manage the record are hosts.
 * Time in the room only suggests attendance and never marks it.
 */
import type { getVideo } from '#contract/party-life/hybrid'
import type { ReturnsOf } from '#contract/operation'
import { holds, ofMembership, reaches } from '#contract/roles'
import { findNode } from '#modules/directory/organisations'
import { findRoom, openRoom, peopleOf, type Room, type RoomKind } from '#modules/core/rooms'
import { domainError, type Context, hashOf, idOf, sql, type Task } from '#platform'
import { isOver } from '#rules'
import type { MeetingScope } from './scope.ts'
import { mustBeOpen, stored } from './read.ts'
import type { State } from './states.ts'

type Which = Pick<Room, 'county' | 'subjectId'>

const roomIdOf = ({ county, subjectId }: Which) => idOf(hashOf(['gathering', county, subjectId]))

/**
 * SQL condition: gathering `g` can be joined now. That is from 30 minutes before its start until 12 hours after, or until its record is
 * written.
 */
const isOn = ({ now }: Context) => sql<boolean>`(g.mode <> 'ONSITE' and g.state in ('NOTIFIED', 'POSTPONED', 'IN_PROGRESS')
  and ${now}::timestamptz - coalesce(g.actual_start, g.planned_start) between interval '-30 minutes' and interval '12 hours')`

interface Mine {
  organisationId: string
  groupId: string | null
  state: State
  isOn: boolean
  chairs: boolean
  onRoster: boolean
}

/** Returns the caller's role in a gathering's video room, considering all their posts. */
async function standingAt(ctx: Context, { county, subjectId }: Which) {
  const { subjectId: me, posts } = ctx.account
  const mine = await ctx.get(sql<Mine>`
    select g.organisation_id, g.group_id, g.state, ${isOn(ctx)} as "isOn", (g.host_id = ${me}) is true as chairs,
      exists (select from meetings.attendance a where a.county = g.county and a.gathering_id = g.id and a.member_id = ${me}) as "onRoster"
    from meetings.gathering g where g.county = ${county} and g.id = ${subjectId}`)
  const place = await findNode(ctx, mine.organisationId)
  const keeps = posts.some(
    (post) =>
      holds(post.role, 'write:gathering', post.node.id === place?.id) &&
      (post.node.id === mine.groupId || (place !== undefined && reaches(post, place))),
  )
  // A person whose membership ended after the notice may still be on the roster, but has no post.
  const comes = mine.onRoster && posts.length > 0
  const part = keeps || (comes && mine.chairs) ? ('HOST' as const) : comes ? ('MEMBER' as const) : undefined
  return { ...mine, keeps, part }
}

export const ofGatherings: RoomKind = {
  async partOf(ctx, room) {
    const { part, state } = await standingAt(ctx, room)
    return isOver(state) ? undefined : part
  },
  mayReview: async (ctx, room) => (await standingAt(ctx, room)).keeps,
}

async function find(ctx: Context, branch: MeetingScope, id: string) {
  await mustBeOpen(ctx, branch, id)
  const gathering = await stored(ctx, branch, id)
  const which = { county: branch.county, subjectId: gathering.id }
  return { gathering, roomId: roomIdOf(which), room: await findRoom(ctx, roomIdOf(which)), ...(await standingAt(ctx, which)) }
}

export async function videoOf(ctx: Context, branch: MeetingScope, id: string): Promise<ReturnsOf<typeof getVideo>> {
  const { room, part, keeps, state, ...found } = await find(ctx, branch, id)
  const people = room !== undefined && keeps && !isOver(state) ? await peopleOf(ctx, room.id) : []
  const there = people.filter((person) => person.part !== 'WATCHER' && person.spans.length > 0)
  const members = await ctx.query(sql<{ id: string; memberId: string }>`
    select id, subject_id as "memberId" from platform.account where id = any(${there.map(({ accountId }) => accountId)}::uuid[]) and subject_id is not null`)
  return {
    roomId: room?.id ?? null,
    mayJoin: found.isOn && part !== undefined,
    wereThere: members.map((member) => ({
      memberId: member.memberId,
      spans: there.find(({ accountId }) => accountId === member.id)?.spans ?? [],
    })),
  }
}

/** Opens the room for the first participant. After a host has ended it, only a host can reopen it. */
export async function openVideo(ctx: Context, branch: MeetingScope, id: string): Promise<{ roomId: string }> {
  const { gathering, roomId, room, part, ...found } = await find(ctx, branch, id)
  if (part === undefined)
    throw domainError(
      'NOT_ON_ROSTER',
      '您不在这次会议的名单上。请主持人发一个邀请链接。',
      'You are not on the roster of this gathering; ask its host for an invitation link.',
    )
  if (!found.isOn)
    throw domainError(
      'NO_VIDEO',
      '视频会议室在开会前半小时打开，写完记录后关闭；只在现场开的会没有。',
      'The video room opens half an hour before the gathering and shuts when its record is written; one that is on site alone has none.',
    )
  if (room === undefined || part === 'HOST')
    await openRoom(ctx, { id: roomId, at: branch, kind: 'gathering', subjectId: gathering.id, title: gathering.title })
  return { roomId }
}

/** Returns a "join by video" task for each gathering at which the caller is expected and is neither on site nor on leave. */
export async function toJoin(ctx: Context): Promise<Task[]> {
  const { subjectId, posts } = ctx.account
  const own = posts.filter(({ role }) => ofMembership.includes(role))
  if (ctx.caller.post !== null || own.length === 0) return []
  const rows = await ctx.query(sql<{ id: string; organisationId: string; title: string }>`
    select g.id, g.organisation_id, g.title from meetings.gathering g
    join meetings.attendance a on a.county = g.county and a.gathering_id = g.id and a.member_id = ${subjectId} and a.state in ('EXPECTED', 'PRESENT_ONLINE')
    where g.county = any(${own.map(({ node }) => node.county)}::text[]) and g.organisation_id = any(${own.map(({ node }) => node.id)}::uuid[])
      and g.planned_start > ${ctx.now}::timestamptz - interval '7 days' and ${isOn(ctx)}`)
  return rows.map(({ id, organisationId, title }) => ({
    key: `meetings.video:${id}`,
    kind: 'meetings.video',
    title: { zh: '不在会场，可以用视频参加', en: 'Not in the hall? Join by video' },
    note: { zh: title, en: title },
    act: { zh: '进入视频会议', en: 'Join by video' },
    href: `/meetings/${organisationId}/${id}/video`,
    postId: null,
    since: null,
    due: null,
  }))
}
