/** Actions in a room: chat messages, recording with consent, removing a participant, and ending the room. */
import { domainError, type Context, deleteFiles, insert, sql } from '#platform'
import { syncEngineAfterCommit, type VideoServices } from './engine.ts'
import { stopRinging } from './rings.ts'
import { announce, recordRoomEvent, isRoom, retentionMonths, roomKey, belongsToRoom, type Room } from './room.ts'
import { getSeat, isConnectedSql, type Seat } from './seats.ts'

export async function postChatMessage(ctx: Context, room: Room, seat: Seat, id: string, text: string): Promise<void> {
  const message = { ...roomKey(room), id, at: ctx.now, seatId: seat.id, text: { zh: text, en: text } }
  await ctx.query(sql`${insert('rooms.message', message)} on conflict do nothing`)
}

const resetConsents = (ctx: Context, room: Room) => ctx.query(sql`update rooms.seat set consents = null where ${belongsToRoom(room)}`)

/**
 * Clears consents when a recording ends, but keeps refusals until the next one, and treats no reply as a refusal. Otherwise a host could
 * stop recording, take a snapshot, and start again.
 */
const expireConsents = (ctx: Context, room: Room) =>
  ctx.query(sql`update rooms.seat set consents = nullif(consents is true, true) where ${belongsToRoom(room)}`)

const setConsent = (ctx: Context, room: Room, seat: Seat, consents: boolean) =>
  ctx.query(sql`
    update rooms.seat set consents = ${consents}, consented_at = coalesce(consented_at, ${consents ? ctx.now : null}) where ${belongsToRoom(room)} and id = ${seat.id}`)

/** Starts or stops recording. Each recording needs new consent from everyone. The host who starts it consents implicitly. */
export async function setRecording(ctx: Context, engine: VideoServices, room: Room, host: Seat, on: boolean): Promise<void> {
  if (on === (room.recordingSince !== null)) return
  await ctx.query(
    sql`update rooms.room set recording_since = ${on ? ctx.now : null}, recording_seat_id = ${on ? host.id : null} where ${isRoom(room)}`,
  )
  await (on ? resetConsents : expireConsents)(ctx, room)
  if (on) await setConsent(ctx, room, host, true)
  await announce(
    ctx,
    room,
    on
      ? {
          zh: `${host.name}开始录像。只录同意的人，最多保存${retentionMonths()}个月。`,
          en: `${host.name} has begun to record. Only those who consent are recorded; it is kept for ${retentionMonths()} months at most.`,
        }
      : { zh: `${host.name}停止了录像。`, en: `${host.name} has stopped the recording.` },
  )
  await recordRoomEvent(ctx, on ? 'rooms.recording.begun' : 'rooms.recording.stopped', room)
  await syncEngineAfterCommit(ctx, engine, room)
}

export const wrongRoleError = (zh: string, en: string) => domainError('NOT_FOR_THIS_PART', zh, en)

export async function recordConsent(ctx: Context, engine: VideoServices, room: Room, seat: Seat, consents: boolean): Promise<void> {
  if (seat.part === 'WATCHER') throw wrongRoleError('旁看的人不会被录，不用表态。', 'Who only watches is never recorded, and is not asked.')
  if (room.recordingSince === null)
    throw domainError('NOT_RECORDING', '现在没有在录像。再录的时候会重新问您。', 'Nothing is being recorded. You will be asked when it is.')
  if (seat.consents === consents) return
  await setConsent(ctx, room, seat, consents)
  await announce(
    ctx,
    room,
    consents
      ? { zh: `${seat.name}同意录像。`, en: `${seat.name} consents to the recording.` }
      : {
          zh: `${seat.name}不同意录像：不录这一方的声音和画面，照常参加。`,
          en: `${seat.name} does not consent: their sound and picture are not recorded, and they take part as before.`,
        },
  )
  await recordRoomEvent(ctx, consents ? 'rooms.consent.given' : 'rooms.consent.refused', room)
  await syncEngineAfterCommit(ctx, engine, room)
}

/**
 * Removes or readmits a person, in both their participant and watcher seats. Removing a guest also ends their invitation and its unused
 * seats, so that they cannot return under another name.
 */
export async function setRemoved(
  ctx: Context,
  engine: VideoServices,
  room: Room,
  host: Seat,
  otherId: string,
  removed: boolean,
): Promise<void> {
  const other = await getSeat(ctx, room, otherId)
  if (other.removed === removed) return
  const personSeats = sql`${belongsToRoom(room)} and (id = ${other.id} or account_id = ${other.accountId})`
  if (removed && (await ctx.find(sql`select from rooms.seat where ${personSeats} and part = 'HOST'`)))
    throw wrongRoleError('主持人不能被请离开。', 'A host cannot be removed.')
  await ctx.query(sql`update rooms.seat set removed = ${removed}, consents = nullif(consents, true) where ${personSeats}`)
  if (removed) {
    const link = sql`(select invitation_id from rooms.seat where ${personSeats})`
    await ctx.query(sql`update rooms.invitation set until = least(until, ${ctx.now}) where ${belongsToRoom(room)} and id in ${link}`)
    await ctx.query(
      sql`update rooms.seat set removed = true where ${belongsToRoom(room)} and invitation_id in ${link} and not ${isConnectedSql}`,
    )
    await announce(ctx, room, { zh: `${host.name}请${other.name}离开了。`, en: `${host.name} has removed ${other.name}.` })
  }
  await recordRoomEvent(ctx, removed ? 'rooms.seat.removed' : 'rooms.seat.restored', room)
  await syncEngineAfterCommit(ctx, engine, room)
}

/** Ends the room: disconnects everyone, stops recording and ringing, and deletes invitations and shared documents. */
export async function endRoom(ctx: Context, engine: VideoServices, room: Room): Promise<void> {
  if (room.endedAt !== null) return
  await ctx.query(sql`
    update rooms.room set ended_at = ${ctx.now}, recording_since = null, recording_seat_id = null, shown_id = null where ${isRoom(room)}`)
  if (room.recordingSince !== null) await expireConsents(ctx, room)
  await stopRinging(ctx, room)
  await ctx.query(sql`delete from rooms.invitation where ${belongsToRoom(room)}`)
  await ctx.query(sql`update rooms.seat set removed = true where ${belongsToRoom(room)} and part = 'GUEST'`)
  const documents = await ctx.query(
    sql<{ id: string }>`delete from rooms.picture where ${belongsToRoom(room)} and use = 'DOCUMENT' returning id`,
  )
  await deleteFiles(ctx, sql`id = any(${documents.map(({ id }) => id)}::uuid[])`)
  await syncEngineAfterCommit(ctx, engine, room)
}
