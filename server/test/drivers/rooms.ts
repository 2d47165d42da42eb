/** Test participants in video rooms. They call, join and act through the API, and connect over the real WebSocket. */
import { randomUUID } from 'node:crypto'
import type { Operation, ReturnsOf } from '#contract/operation'
import * as rooms from '#contract/core/rooms'
import type { FromPage, Participant, ToPage } from '#contract/video'
import type { Person, Problem } from '../harness/person.ts'

interface SeatCallInput {
  params?: Record<string, string>
  query?: object
  body?: unknown
}

/** A client for one seat in a room. */
export class SeatClient {
  readonly person: Person
  readonly seatId: string
  readonly key: string

  constructor(person: Person, { seatId, key }: ReturnsOf<typeof rooms.enterRoom>) {
    this.person = person
    this.seatId = seatId
    this.key = key
  }

  #asked(input: SeatCallInput) {
    return { ...input, params: { seatId: this.seatId, ...input.params }, secret: this.key } as never
  }

  do<O extends Operation>(operation: O, input: SeatCallInput = {}): Promise<ReturnsOf<O>> {
    return this.person.call(operation, this.#asked(input))
  }

  refusal(operation: Operation, input: SeatCallInput = {}): Promise<Problem> {
    return this.person.refusal(operation, this.#asked(input))
  }

  sees(): Promise<ReturnsOf<typeof rooms.getRoom>> {
    return this.do(rooms.getRoom)
  }

  says(text: string, messageId = randomUUID()): Promise<unknown> {
    return this.do(rooms.putMessage, { params: { messageId }, body: { text } })
  }

  /** Connects to the room without audio or video, until `leave` is called. @param origin base URL of a listening app */
  async sit(origin: string): Promise<SeatConnection> {
    const [{ id }, { grant }] = await Promise.all([this.sees(), this.do(rooms.getGrant)])
    const socket = new WebSocket(`${origin.replace(/^http/, 'ws')}/api/video/${id}`)
    const send = (message: FromPage) => socket.send(JSON.stringify(message))
    const connection: SeatConnection = { all: [], ending: undefined, leave: () => socket.close(1000) }
    socket.addEventListener('open', () => send({ type: 'hello', grant }))
    return new Promise((resolve, reject) => {
      socket.addEventListener('close', () => reject(new Error(`not let in: ${connection.ending}`)))
      socket.addEventListener('message', ({ data }) => {
        const received = JSON.parse(data as string) as ToPage
        if (received.type === 'ping') send({ type: 'pong' })
        if (received.type === 'welcome') resolve(connection)
        if (received.type === 'participants') connection.all = received.all
        if (received.type === 'end') connection.ending = received.why
      })
    })
  }
}

/** The latest state received from the video engine. */
export interface SeatConnection {
  all: Participant[]
  ending: string | undefined
  leave(): void
}

export const joinTestRoom = async (person: Person, roomId: string, watches = false): Promise<SeatClient> =>
  new SeatClient(person, await person.call(rooms.enterRoom, { params: { roomId }, body: { watches } }))

/** Calls an organisation, or the person on duty there. @returns the room id */
export const callOrganisation = async (caller: Person, organisationId: string, shiftId?: string): Promise<string> =>
  (await caller.call(rooms.putCall, { params: { callId: randomUUID() }, body: { organisationId, ...(shiftId && { shiftId }) } })).roomId

/** Parses a guest's invitation link. */
export function parseInvitationLink(url: string): { invitationId: string; secret: string } {
  const { pathname, hash } = new URL(url)
  return { invitationId: pathname.slice(pathname.lastIndexOf('/') + 1), secret: hash.slice(1) }
}

export async function enterByLink(guest: Person, url: string, name: string): Promise<SeatClient> {
  const { invitationId, secret } = parseInvitationLink(url)
  return new SeatClient(
    guest,
    await guest.call(rooms.enterAsGuest, { params: { invitationId, guestId: randomUUID() }, body: { name }, secret }),
  )
}
