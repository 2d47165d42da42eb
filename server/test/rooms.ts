/** Test participants in video rooms. They call, join and act through the API, and connect over the real WebSocket. */
import { randomUUID } from 'node:crypto'
import type { Operation, ReturnsOf } from '#contract/operation'
import * as rooms from '#contract/core/rooms'
import type { FromPage, Participant, ToPage } from '#contract/video'
import type { Person, Problem } from './person.ts'

interface Given {
  params?: Record<string, string>
  query?: object
  body?: unknown
}

/** A client for one seat in a room. */
export class Sitter {
  readonly person: Person
  readonly seatId: string
  readonly key: string

  constructor(person: Person, { seatId, key }: ReturnsOf<typeof rooms.enterRoom>) {
    this.person = person
    this.seatId = seatId
    this.key = key
  }

  #asked(given: Given) {
    return { ...given, params: { seatId: this.seatId, ...given.params }, secret: this.key } as never
  }

  do<O extends Operation>(operation: O, given: Given = {}): Promise<ReturnsOf<O>> {
    return this.person.call(operation, this.#asked(given))
  }

  refusal(operation: Operation, given: Given = {}): Promise<Problem> {
    return this.person.refusal(operation, this.#asked(given))
  }

  sees(): Promise<ReturnsOf<typeof rooms.getRoom>> {
    return this.do(rooms.getRoom)
  }

  says(text: string, messageId = randomUUID()): Promise<unknown> {
    return this.do(rooms.putMessage, { params: { messageId }, body: { text } })
  }

  /** Connects to the room without audio or video, until `leave` is called. @param origin base URL of a listening app */
  async sit(origin: string): Promise<Sitting> {
    const [{ id }, { grant }] = await Promise.all([this.sees(), this.do(rooms.getGrant)])
    const socket = new WebSocket(`${origin.replace(/^http/, 'ws')}/api/video/${id}`)
    const say = (message: FromPage) => socket.send(JSON.stringify(message))
    const sitting: Sitting = { all: [], ending: undefined, leave: () => socket.close(1000) }
    socket.addEventListener('open', () => say({ type: 'hello', grant }))
    return new Promise((resolve, reject) => {
      socket.addEventListener('close', () => reject(new Error(`not let in: ${sitting.ending}`)))
      socket.addEventListener('message', ({ data }) => {
        const heard = JSON.parse(data as string) as ToPage
        if (heard.type === 'ping') say({ type: 'pong' })
        if (heard.type === 'welcome') resolve(sitting)
        if (heard.type === 'participants') sitting.all = heard.all
        if (heard.type === 'end') sitting.ending = heard.why
      })
    })
  }
}

/** The latest state received from the video engine. */
export interface Sitting {
  all: Participant[]
  ending: string | undefined
  leave(): void
}

export const enter = async (person: Person, roomId: string, watches = false): Promise<Sitter> =>
  new Sitter(person, await person.call(rooms.enterRoom, { params: { roomId }, body: { watches } }))

/** Calls an organisation, or the person on duty there. @returns the room id */
export const callPlace = async (caller: Person, organisationId: string, shiftId?: string): Promise<string> =>
  (await caller.call(rooms.putCall, { params: { callId: randomUUID() }, body: { organisationId, ...(shiftId && { shiftId }) } })).roomId

/** Parses a guest's invitation link. */
export function readLink(url: string): { invitationId: string; secret: string } {
  const { pathname, hash } = new URL(url)
  return { invitationId: pathname.slice(pathname.lastIndexOf('/') + 1), secret: hash.slice(1) }
}

export async function enterByLink(stranger: Person, url: string, name: string): Promise<Sitter> {
  const { invitationId, secret } = readLink(url)
  return new Sitter(
    stranger,
    await stranger.call(rooms.enterAsGuest, { params: { invitationId, guestId: randomUUID() }, body: { name }, secret }),
  )
}
