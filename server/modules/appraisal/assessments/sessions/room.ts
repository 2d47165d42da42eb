/** Access to a session's video room and its recordings: the panel's experts, the unit's representatives and the office. */
import { holds } from '#contract/roles'
import { type Context, type Post, sql } from '#platform'
import type { Room, RoomKind } from '#modules/core/rooms'
import { isSessionLeader } from './lifecycle.ts'
import { callerHasInterest } from './conflictsOfInterest.ts'
import { assessmentOf, listSessionSeats, type Session } from '../read.ts'

async function roomRoleInPost(ctx: Context, { county, subjectId, organisationId }: Room, { role, node }: Post) {
  const session = await ctx.find(sql<Session>`select * from assessments.session where county = ${county} and id = ${subjectId}`)
  if (session === undefined) return undefined
  if (node.id === organisationId && holds(role, 'run:assessment', true)) return (await callerHasInterest(ctx, session)) ? 'MEMBER' : 'HOST'
  if (node.id === session.unitId && holds(role, 'answer:assessment', true)) return 'MEMBER'
  if (node.id !== organisationId || !holds(role, 'score:assessment', true)) return undefined
  const seat = (await listSessionSeats(ctx, session)).find(({ accountId, recusedAt }) => accountId === ctx.account.id && recusedAt === null)
  const assessment = await assessmentOf(ctx, session)
  if (seat === undefined || assessment.state === 'CLOSED') return undefined
  return isSessionLeader({ session, assessment, seat }) ? 'HOST' : 'MEMBER'
}

/** Returns the caller's highest room role across all their posts. */
async function roomRoleOf(ctx: Context, room: Room) {
  const roles: ('HOST' | 'MEMBER' | undefined)[] = []
  for (const post of ctx.account.posts) roles.push(await ctx.as({ ...ctx.caller, post }, (postCtx) => roomRoleInPost(postCtx, room, post)))
  return roles.includes('HOST') ? 'HOST' : roles.find((part) => part !== undefined)
}

export const sessionRoomKind: RoomKind = { partOf: roomRoleOf, mayReview: async (ctx, room) => (await roomRoleOf(ctx, room)) !== undefined }
