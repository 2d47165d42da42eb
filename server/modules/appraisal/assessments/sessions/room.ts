/** Access to a session's video room and its recordings: the panel's experts, the unit's representatives and the office. */
import { holds } from '#contract/roles'
import { type Context, type Post, sql } from '#platform'
import type { Room, RoomKind } from '#modules/core/rooms'
import { leads } from './lifecycle.ts'
import { isParty } from './conflictsOfInterest.ts'
import { assessmentOf, seatsOf, type Session } from '../read.ts'

async function partInPost(ctx: Context, { county, subjectId, organisationId }: Room, { role, node }: Post) {
  const session = await ctx.find(sql<Session>`select * from assessments.session where county = ${county} and id = ${subjectId}`)
  if (session === undefined) return undefined
  if (node.id === organisationId && holds(role, 'run:assessment', true)) return (await isParty(ctx, session)) ? 'MEMBER' : 'HOST'
  if (node.id === session.unitId && holds(role, 'answer:assessment', true)) return 'MEMBER'
  if (node.id !== organisationId || !holds(role, 'score:assessment', true)) return undefined
  const seat = (await seatsOf(ctx, session)).find(({ accountId, recusedAt }) => accountId === ctx.account.id && recusedAt === null)
  const assessment = await assessmentOf(ctx, session)
  if (seat === undefined || assessment.state === 'CLOSED') return undefined
  return leads({ session, assessment, seat }) ? 'HOST' : 'MEMBER'
}

/** Returns the caller's highest room role across all their posts. */
async function partOf(ctx: Context, room: Room) {
  const parts: ('HOST' | 'MEMBER' | undefined)[] = []
  for (const post of ctx.account.posts) parts.push(await ctx.as({ ...ctx.caller, post }, (own) => partInPost(own, room, post)))
  return parts.includes('HOST') ? 'HOST' : parts.find((part) => part !== undefined)
}

export const ofSessions: RoomKind = { partOf, mayReview: async (ctx, room) => (await partOf(ctx, room)) !== undefined }
