/** The in-memory state of an occupied room: participants, subscriptions and recordings. Independent of the SFU. */
import { randomUUID } from 'node:crypto'
import type { Logger } from 'pino'
import type { Ending, FromPage, Knocking, Line, Participant, ToPage } from '#contract/video'
import { type GrantClaims, type Relay, relaysFor } from './grants.ts'
import type { MediaReport, MediaSubscription } from './media/protocol.ts'
import type { MediaProcess } from './mediaProcess.ts'
import type { StoredRoomState } from './roomStore.ts'
import type { PendingNote, PendingEvents, LeaveReason } from './pendingEvents.ts'

const roomLimits = { publishing: 30, present: 200 }
/** With up to this many other senders, all are shown large. It is also the video limit on a poor connection. */
const maxLargeVideos = 4
/** Changes within this time are sent as one update. */
const batchDelayMs = 30
/** A person without media stays listed this long after a failed attempt, which bridges the pause before the next one. */
const retryGapMs = 15_000

/** A client's WebSocket. */
export interface ClientSocket {
  readonly isOpen: boolean
  readonly knocking: Knocking | undefined
  tell(message: ToPage): void
  hangUp(): void
}

export interface Seat {
  readonly stay: PendingNote
  readonly granted: GrantClaims
  readonly page: ClientSocket
  self: Pick<Participant, 'isMuted' | 'shows' | 'signs'>
  want: { large: string[] | null; line: Line }
  up: 'none' | 'offered' | 'live'
  /** Whether the stay has begun. Until then the seat receives no media, and the others do not see it. */
  isPresent: boolean
  /** When the page reported that it has no media, in epoch milliseconds. */
  noMediaSince: number | undefined
  part: PendingNote | undefined
  /** The last message of each kind, so that only changes are sent. */
  readonly said: Map<string, string>
}

export interface RoomDependencies {
  media: MediaProcess
  owed: PendingEvents
  relay: Relay | undefined
  log: Logger
}

function hasChanged(seat: Seat, kind: string, text: string): boolean {
  const before = seat.said.get(kind)
  seat.said.set(kind, text)
  return before !== text
}

/** Selects a seat's subscriptions: the audio of all who are not muted, and as much video as its connection allows. */
function subscriptionsFor({ want: { large, line } }: Seat, others: readonly Seat[], muted: readonly string[]): MediaSubscription[] {
  const showing = others.filter(({ self }) => self.shows !== null)
  const chosen = showing.filter(
    ({ granted, self }) => large?.includes(granted.person) ?? (self.shows !== 'camera' || others.length <= maxLargeVideos),
  )
  const seen = line === 'good' ? showing : line === 'poor' ? [...new Set([...chosen, ...showing])].slice(0, maxLargeVideos) : []
  // A shared screen or document is unreadable when small, and uses little bandwidth while static.
  const isLarge = (seat: Seat) => chosen.slice(0, maxLargeVideos).includes(seat) && (line === 'good' || seat.self.shows !== 'camera')
  return others.map((seat) => ({
    seat: seat.stay.id,
    sound: !muted.includes(seat.granted.person),
    picture: seen.includes(seat) ? (isLarge(seat) ? 'large' : 'small') : null,
  }))
}

export class Room {
  readonly #id: string
  readonly #parts: RoomDependencies
  /** By person, in order of joining. */
  readonly #seats = new Map<string, Seat>()
  /** By person: the seats whose last attempt failed for lack of media. */
  readonly #retrying = new Map<string, Seat>()
  #recorded: readonly string[] = []
  #muted: readonly string[] = []
  #willArrange = false

  constructor(id: string, parts: RoomDependencies) {
    this.#id = id
    this.#parts = parts
  }

  get isEmpty(): boolean {
    return this.#seats.size === 0
  }

  enter(granted: GrantClaims, page: ClientSocket, state: StoredRoomState): Seat | Ending {
    const { person, mayPublish, issuedAt } = granted
    if (issuedAt <= (state.outSince.get(person) ?? -Infinity)) return 'thrownOut'
    const others = [...this.#seats.values()].filter((seat) => seat.granted.person !== person)
    const publishing = others.filter((seat) => seat.granted.mayPublish).length
    if (others.length >= roomLimits.present || (mayPublish && publishing >= roomLimits.publishing)) return 'full'
    const before = this.#seats.get(person)
    if (before !== undefined && page.knocking?.isBack === true && page.knocking.id !== before.page.knocking?.id) return 'elsewhere'
    if (before !== undefined) this.leave(before, 'elsewhere')
    const seat: Seat = {
      stay: { ...this.#note('stay', person), basis: granted.basis },
      granted,
      page,
      self: { isMuted: true, shows: null, signs: {} },
      want: { large: null, line: 'good' },
      up: 'none',
      isPresent: false,
      noMediaSince: undefined,
      part: undefined,
      said: new Map([['wanted', '[]']]),
    }
    // A watcher has no uplink to check, and a program that is not a page may want only the messages.
    if (!mayPublish || page.knocking === undefined) this.#beginStay(seat)
    this.#seats.set(person, seat)
    this.#parts.media.seat(seat.stay.id, (report) => this.#reported(seat, report))
    page.tell({ type: 'welcome', key: person, mayPublish, relays: relaysFor(this.#parts.relay, seat.stay.id) })
    this.follow(state)
    return seat
  }

  #beginStay(seat: Seat): void {
    seat.isPresent = true
    seat.stay.since = Date.now()
    this.#parts.owed.begin(seat.stay)
  }

  #note(of: PendingNote['of'], person: string): PendingNote {
    return { of, id: randomUUID(), room: this.#id, person, since: Date.now() }
  }

  /** Applies the stored room state. Undefined means that the room is closed. */
  follow(state: StoredRoomState | undefined): void {
    this.#recorded = state?.recorded ?? []
    this.#muted = state?.muted ?? []
    for (const seat of this.#seats.values()) {
      const { person, issuedAt } = seat.granted
      if (state === undefined) this.leave(seat, 'closed')
      else if (issuedAt <= (state.outSince.get(person) ?? -Infinity)) this.leave(seat, 'thrownOut')
      else this.#record(seat)
    }
    this.#changed()
  }

  hear(seat: Seat, message: FromPage): void {
    const { media } = this.#parts
    const { person, mayPublish } = seat.granted
    if (this.#seats.get(person) !== seat) return
    if (message.type === 'offer' && mayPublish && seat.up === 'none') {
      seat.up = 'offered'
      media.order({ do: 'publish', seat: seat.stay.id, room: this.#id, sdp: message.sdp })
    }
    if (message.type === 'answer') media.order({ do: 'answer', seat: seat.stay.id, sdp: message.sdp })
    if (message.type === 'say' && seat.isPresent)
      for (const other of this.#seats.values()) if (other !== seat) other.page.tell({ type: 'message', from: person, data: message.data })
    if (message.type === 'self')
      seat.self = { isMuted: message.isMuted || !mayPublish, shows: mayPublish ? message.shows : null, signs: message.signs }
    if (message.type === 'want') seat.want = { large: message.large, line: message.line }
    if (message.type === 'media') {
      seat.noMediaSince = message.hasNoMedia ? (seat.noMediaSince ?? Date.now()) : undefined
      this.#retrying.delete(person)
    }
    if (message.type === 'self' || message.type === 'want' || message.type === 'media') this.#changed()
  }

  send(data: unknown, to: readonly string[] | undefined): void {
    for (const [person, { page }] of this.#seats) if (to?.includes(person) ?? true) page.tell({ type: 'message', from: null, data })
  }

  /** @param at the time of the person's last activity */
  leave(seat: Seat, why: LeaveReason, at = Date.now()): void {
    if (this.#seats.get(seat.granted.person) !== seat) return
    this.#seats.delete(seat.granted.person)
    this.#record(seat)
    this.#parts.media.order({ do: 'leave', seat: seat.stay.id })
    if (seat.isPresent) this.#parts.owed.end(seat.stay, { at: Math.min(at, seat.noMediaSince ?? at), why })
    if (why === 'lost' && seat.noMediaSince !== undefined) this.#awaitRetry(seat)
    if (why !== 'left' && why !== 'lost') seat.page.tell({ type: 'end', why })
    seat.page.hangUp()
    this.#changed()
  }

  #awaitRetry(seat: Seat): void {
    const { person } = seat.granted
    this.#retrying.set(person, seat)
    setTimeout(() => this.#retrying.get(person) === seat && this.#retrying.delete(person) && this.#changed(), retryGapMs).unref()
  }

  /** Disconnects all participants as `lost`. Their clients reconnect automatically. */
  drop(): void {
    for (const seat of this.#seats.values()) this.leave(seat, 'lost')
  }

  #reported(seat: Seat, report: MediaReport): void {
    if (report.said === 'answer') seat.page.tell({ type: 'answer', sdp: report.sdp })
    if (report.said === 'live') {
      seat.up = 'live'
      if (!seat.isPresent) this.#beginStay(seat)
      this.#record(seat)
      this.#changed()
    }
    if (report.said === 'down') {
      const persons = new Map([...this.#seats].map(([person, { stay }]) => [stay.id, person]))
      const mids = Object.entries(report.mids).flatMap(([mid, from]) =>
        persons.has(from) ? [[mid, persons.get(from) ?? ''] as const] : [],
      )
      seat.page.tell({ type: 'down', sdp: report.sdp, mids: Object.fromEntries(mids) })
    }
    if (report.said === 'failed') {
      this.#parts.log.info({ why: report.why }, 'a video connection failed')
      this.leave(seat, 'lost')
    }
  }

  #isRecorded({ granted }: Seat): boolean {
    return granted.mayPublish && this.#recorded.includes(granted.person)
  }

  /** Starts or stops a seat's recording to match the current state. */
  #record(seat: Seat): void {
    const { media, owed } = this.#parts
    const shouldRecord = seat.up === 'live' && this.#isRecorded(seat) && this.#seats.get(seat.granted.person) === seat
    if (shouldRecord && seat.part === undefined) {
      seat.part = this.#note('part', seat.granted.person)
      owed.begin(seat.part)
      media.order({ do: 'record', seat: seat.stay.id, path: owed.tapeOf(seat.part) })
    }
    if (!shouldRecord && seat.part !== undefined) {
      owed.end(seat.part, { at: Date.now(), why: 'left' }, media.endRecord(seat.stay.id, owed.tapeOf(seat.part)))
      seat.part = undefined
    }
  }

  #changed(): void {
    if (!this.#willArrange) setTimeout(() => this.#arrange(), batchDelayMs)
    this.#willArrange = true
  }

  #toParticipant(seat: Seat): Participant {
    const { person: key, name, mayPublish } = seat.granted
    const isMuted = seat.self.isMuted || this.#muted.includes(key)
    return { key, name, mayPublish, isRecorded: this.#isRecorded(seat), ...seat.self, isMuted }
  }

  #arrange(): void {
    this.#willArrange = false
    const seats = [...this.#seats.values()]
    const all = seats.filter(({ isPresent }) => isPresent).map((seat) => this.#toParticipant(seat))
    const withoutMedia = [...seats, ...this.#retrying.values()]
      .filter(({ noMediaSince }) => noMediaSince !== undefined)
      .map(({ granted }) => ({ key: granted.person, name: granted.name }))
    const allText = JSON.stringify([all, withoutMedia])
    const live = seats.filter(({ up }) => up === 'live')
    const pictures = new Set<string>()
    for (const seat of seats) {
      const waiting = seat.isPresent ? [] : [this.#toParticipant(seat)]
      if (hasChanged(seat, 'all', allText + JSON.stringify(waiting)))
        seat.page.tell({ type: 'participants', all: [...all, ...waiting], withoutMedia })
      if (!seat.isPresent) continue
      const wanted = subscriptionsFor(
        seat,
        live.filter((other) => other !== seat),
        this.#muted,
      )
      for (const { seat: from, picture } of wanted) pictures.add(`${from} ${picture}`)
      if (hasChanged(seat, 'wanted', JSON.stringify(wanted)))
        this.#parts.media.order({ do: 'receive', seat: seat.stay.id, room: this.#id, wanted })
    }
    for (const seat of live) {
      const taken = {
        large: seat.part !== undefined || pictures.has(`${seat.stay.id} large`),
        small: pictures.has(`${seat.stay.id} small`),
      }
      if (hasChanged(seat, 'taken', JSON.stringify(taken))) seat.page.tell({ type: 'taken', ...taken })
    }
  }
}
