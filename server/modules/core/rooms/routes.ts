import type { Operation, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/core/rooms'
import {
  rateLimit,
  type Call,
  type Context,
  DomainError,
  done,
  handle,
  type RouteHandler,
  handleInSteps,
  handleStream,
  type Services,
} from '#platform'
import { close, consent, setRecording, setRemoved, write } from './actions.ts'
import { call } from './calls.ts'
import { align, tellRoom } from './engine.ts'
import { enterAsGuest, invite, invited, revoke } from './invitations.ts'
import { getRecord, openKept } from './retention.ts'
import { putAway, putPicture } from './pictures.ts'
import { bells, decline } from './rings.ts'
import { findRoom, happened, mustBeOpen, type Room } from './room.ts'
import { atSeat, enter, isThere, mustHost, removed, type Seat } from './seats.ts'
import { view } from './view.ts'

type Work<T> = (ctx: Context, room: Room, seat: Seat) => Promise<T>
type Act<O> = (ctx: Context, room: Room, seat: Seat, call: Call<O>) => Promise<ReturnsOf<O>>

/** Rate limits per seat and minute. Each change makes all clients reload the room, and each grant adds a row to `rooms.span`. */
const most = { change: 60, grant: 30 }

export function routes(services: Services): RouteHandler[] {
  const { secrets } = services
  const listen = bells(services)

  /**
   * Runs `work` at the caller's valid seat in an open room, and notifies the room of a change. Refusing to be recorded is never
   * rate-limited.
   */
  const seated = <T>(outer: Context, seatId: string, what: keyof typeof most | 'look' | 'refusal', work: Work<T>): Promise<T> => {
    const inOpenRoom: Work<T> = async (ctx, room, seat) => {
      mustBeOpen(room)
      if (seat.removed) throw removed()
      if (what === 'change' || what === 'grant') await rateLimit(ctx, `room-${what}`, secrets.passing('seat', seat.id), most[what], 60)
      if (what === 'change') tellRoom(ctx, services, room)
      return work(ctx, room, seat)
    }
    return atSeat(outer, secrets, seatId, inOpenRoom, what === 'change' || what === 'refusal')
  }
  const act = <O extends Operation>(operation: O, work: Act<O>) =>
    handle(operation, (outer, asked) =>
      seated(
        outer,
        (asked.params as Record<string, string>)['seatId'] ?? '',
        operation.method === 'GET' ? 'look' : 'change',
        (ctx, room, seat) => work(ctx, room, seat, asked),
      ),
    )
  const ofHost = <O extends Operation>(operation: O, work: Act<O>) =>
    act(operation, (ctx, room, seat, asked) => {
      mustHost(seat)
      return work(ctx, room, seat, asked)
    })

  return [
    handle(contract.putCall, (ctx, { params, body }) => call(ctx, services, params.callId, body)),
    handleStream(contract.followRings, ({ caller }, channel) => listen(caller.account?.id ?? '', channel)),
    handle(contract.declineRing, async (ctx, { params }) => {
      const room = await findRoom(ctx, params.roomId)
      if (room !== undefined && (await decline(ctx, room))) tellRoom(ctx, services, room)
      return { done: true as const }
    }),
    handle(contract.enterRoom, (ctx, { params, body }) => enter(ctx, secrets, params.roomId, body.watches)),
    handle(contract.getInvitation, (ctx, { params }) =>
      invited(ctx, services, params.invitationId, (_ctx, { title }, byName) => Promise.resolve({ title, byName })),
    ),
    handle(contract.enterAsGuest, (ctx, { params, body }) => enterAsGuest(ctx, services, params.invitationId, params.guestId, body.name)),
    handle(contract.getRoom, (outer, { params }) =>
      atSeat(outer, secrets, params.seatId, (ctx, room, seat) => view(ctx, services, room, seat), false),
    ),
    handleInSteps(contract.getGrant, async ({ params }, within) => {
      const grant = await within((ctx) =>
        seated(ctx, params.seatId, 'grant', ({ caller }, room, { id, name, part }) =>
          Promise.resolve({ room: room.id, person: id, name, mayPublish: part !== 'WATCHER', basis: caller.account?.sessionId }),
        ),
      )
      // Create the grant before the sync, so that a concurrent removal also invalidates it.
      const given = services.video.grant(grant)
      await align(services, grant.room)
      return { grant: given }
    }),
    handle(contract.putConsent, (outer, { params, body: { consents } }) =>
      done(
        seated(outer, params.seatId, consents ? 'change' : 'refusal', (ctx, room, seat) => consent(ctx, services, room, seat, consents)),
      ),
    ),
    act(contract.putMessage, (ctx, room, seat, { params, body }) => done(write(ctx, room, seat, params.messageId, body.text))),
    handleInSteps(
      contract.putPicture,
      ({ params, query, body }, within) =>
        done(
          putPicture(
            services,
            (work) => within((ctx) => seated(ctx, params.seatId, 'change', work)),
            params.pictureId,
            query.of,
            body as unknown as Buffer,
          ),
        ),
      { atOnce: 2, mostWaiting: 32 },
    ),
    act(contract.getShown, async (ctx, room, seat, { params, answer }) => {
      if (room.shownId !== params.pictureId || (seat.part === 'GUEST' && !(await isThere(ctx, room, seat))))
        throw new DomainError('NOT_FOUND')
      answer.kept(await services.files.openHeld(ctx, params.pictureId))
    }),
    act(contract.putShownAway, (ctx, room, seat, { params }) => done(putAway(ctx, room, seat, params.pictureId))),
    ofHost(contract.putRecording, (ctx, room, seat, { body }) => done(setRecording(ctx, services, room, seat, body.on))),
    ofHost(contract.putInvitation, (ctx, room, seat, { params, body }) =>
      invite(ctx, services, room, seat, params.invitationId, body.hours),
    ),
    ofHost(contract.revokeInvitation, (ctx, room, _seat, { params }) => done(revoke(ctx, services, room, params.invitationId))),
    ofHost(contract.putRemoval, (ctx, room, seat, { params, body }) =>
      done(setRemoved(ctx, services, room, seat, params.otherId, body.removed)),
    ),
    handle(contract.endRoom, (outer, { params }) => {
      const end: Work<void> = async (ctx, room, seat) => {
        mustHost(seat)
        if (seat.removed) throw removed()
        if (room.endedAt === null) await happened(ctx, 'rooms.room.ended', room)
        await close(ctx, services, room)
      }
      return done(atSeat(outer, secrets, params.seatId, end, true))
    }),
    handle(contract.getRoomRecord, (ctx, { params }) => getRecord(ctx, params.roomId)),
    handle(contract.getRoomFile, async (ctx, { params, answer }) =>
      answer.kept(await openKept(ctx, services, params.roomId, params.fileId)),
    ),
  ]
}
