/** The video engine of one app process. Until a person joins a room, it runs only a timer. */
import { randomUUID } from 'node:crypto'
import type { IncomingMessage, Server } from 'node:http'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import type { Logger } from 'pino'
import type { WebSocket, WebSocketServer } from 'ws'
import type { Grant, OpenRoom, VideoEngine, VideoEvent } from './engine.ts'
import { grantTtlMs, type GrantClaims, readGrant, type Relay, type Sign, writeGrant } from './grants.ts'
import { type Admitted, serveVideoSocket } from './socket.ts'
import type { MediaSettings } from './media/protocol.ts'
import { MediaProcess } from './mediaProcess.ts'
import { RoomStore } from './roomStore.ts'
import { PendingEvents, type PendingNote, touchMilliseconds } from './pendingEvents.ts'
import { type ClientSocket, Room } from './room.ts'

export interface VideoSettings extends MediaSettings {
  relay?: Relay | undefined
}

/** Pub/sub between the app's processes, up to 7,900 bytes per message. A process that is not listening misses the message. */
export interface VideoPubSub {
  say(text: string): Promise<void>
  /** Resolves once subscribed. Calling it again restores a lost connection. */
  listen(onMessage: (text: string) => void): Promise<unknown>
}

/** Replaces the shared folder for what other machines must see: the rooms, and who is in them. Recordings stay in the local folder. */
export interface SharedVideoState extends Pick<RoomStore, keyof RoomStore> {
  /** Records that these stays are still running. */
  confirmStays(notes: readonly PendingNote[]): Promise<void>
  removeStay(id: string): Promise<void>
  listStays(): Promise<PendingNote[]>
  /** Removes the stays that no process confirms any more. `seenAt` is in epoch milliseconds. */
  takeLostStays(): Promise<{ note: PendingNote; seenAt: number }[]>
}

export interface VideoOptions {
  /** Shared by all processes of the app, unless `shared` is given. */
  folder: string
  shared?: SharedVideoState | undefined
  sign: Sign
  log: Logger
  settings?: VideoSettings | undefined
  intercom?: VideoPubSub
}

/** A message for a room's participants. Without `message`, it signals that the room's stored state changed. */
interface RoomNotification {
  from: string
  room: string
  message?: { data: unknown; to: readonly string[] | undefined }
}

const maxMessageBytes = 6000
/** Limit on sockets that have not sent a grant. Above it the oldest is closed, so that idle sockets cannot lock users out. */
const maxUnauthenticatedSockets = 1000

export class Video implements VideoEngine {
  readonly #options: VideoOptions
  readonly #me = randomUUID()
  readonly #book: Pick<RoomStore, keyof RoomStore>
  readonly #owed: PendingEvents
  readonly #media: MediaProcess
  /** The rooms that this process serves. */
  readonly #rooms = new Map<string, Room>()
  #sockets: Promise<WebSocketServer> | undefined
  readonly #unknown = new Set<WebSocket>()
  /**
   * Used grants and their issue times. Each stay costs database rows and a connection, so grants are single-use and modules can limit them.
   */
  readonly #spent = new Map<string, number>()
  #timer: NodeJS.Timeout | undefined
  #hasStopped = false

  constructor(options: VideoOptions) {
    const { relay: _relay, ...settings } = options.settings ?? {}
    this.#options = options
    this.#book = options.shared ?? new RoomStore(join(options.folder, 'rooms'))
    this.#owed = new PendingEvents(join(options.folder, 'owed'), options.log)
    const { shared } = options
    if (shared !== undefined) this.listen(async (event) => (event.type === 'left' ? shared.removeStay(event.id) : undefined))
    this.#media = new MediaProcess(settings, options.log, () => this.#rooms.forEach((room) => room.drop()))
  }

  /** The media process's id, if it is running. */
  get pid(): number | undefined {
    return this.#media.pid
  }

  async open(room: string): Promise<void> {
    await this.#book.open(room)
  }

  async close(room: string): Promise<void> {
    await this.#book.close(room)
    await this.#call(room)
  }

  async list(): Promise<OpenRoom[]> {
    const [rooms, stays] = await Promise.all([this.#book.rooms(), this.#options.shared?.listStays() ?? this.#owed.stays()])
    return Promise.all(
      rooms.map(async (room) => ({
        room,
        present: stays
          .filter((stay) => stay.room === room)
          .toSorted((a, b) => a.since - b.since)
          .map(({ person, since, basis }) => ({ person, since: new Date(since), basis })),
        recorded: (await this.#book.read(room))?.recorded ?? [],
      })),
    )
  }

  grant(grant: Grant): string {
    return writeGrant(this.#options.sign, grant)
  }

  async throwOut(room: string, person: string): Promise<void> {
    await this.#book.throwOut(room, person)
    await this.#call(room)
  }

  async record(room: string, persons: readonly string[]): Promise<void> {
    await this.#book.record(room, persons)
    await this.#call(room)
  }

  async mute(room: string, persons: readonly string[]): Promise<void> {
    await this.#book.mute(room, persons)
    await this.#call(room)
  }

  async send(room: string, data: unknown, to?: readonly string[]): Promise<void> {
    if (Buffer.byteLength(JSON.stringify(data) ?? '') > maxMessageBytes)
      throw new RangeError(`a message has at most ${maxMessageBytes} bytes`)
    if (to === undefined) return this.#call(room, { data, to })
    await Promise.all([...new Set(to)].map((person) => this.#call(room, { data, to: [person] })))
  }

  listen(listener: (event: VideoEvent) => Promise<void>): () => void {
    this.#owed.listeners.add(listener)
    return () => void this.#owed.listeners.delete(listener)
  }

  /** Handles a notification locally and publishes it to the other processes. */
  async #call(room: string, message?: RoomNotification['message']): Promise<void> {
    const notification: RoomNotification = { from: this.#me, room, message }
    await this.#take(notification)
    if (!this.#hasStopped) await this.#options.intercom?.say(JSON.stringify(notification)).catch(this.#complain)
  }

  async #take({ room: id, message }: Omit<RoomNotification, 'from'>): Promise<void> {
    if (message !== undefined) return this.#rooms.get(id)?.send(message.data, message.to)
    if (this.#sockets === undefined) return
    // Look up the room after the read, because a person may be joining right now.
    const state = await this.#book.read(id)
    this.#rooms.get(id)?.follow(state)
  }

  readonly #complain = (error: unknown): undefined => {
    this.#options.log.error({ error }, 'a video room operation failed')
  }

  readonly #overhear = (text: string): void => {
    const notification = JSON.parse(text) as RoomNotification
    if (notification.from !== this.#me && this.#rooms.has(notification.room)) this.#take(notification).catch(this.#complain)
  }

  /**
   * Serves WebSockets at `/api/video/<room>`, and starts delivering events left by earlier processes.
   * @param isOurs checks whether an origin is the platform's
   */
  serve(server: Server, isOurs: (origin: string, host: string) => boolean): void {
    const roomOf = ({ url = '' }: IncomingMessage) => /^\/api\/video\/([\w-]{1,64})$/.exec(url)?.[1]
    // Some clients send an h2c Upgrade header with every request. Treat those as normal requests.
    Object.assign(server, { shouldUpgradeCallback: (request: IncomingMessage) => roomOf(request) !== undefined })
    server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
      socket.on('error', () => {})
      const [room, { origin, host = '' }] = [roomOf(request), request.headers]
      if (room === undefined || this.#hasStopped || (origin !== undefined && !isOurs(origin, host)))
        return void socket.end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\ncontent-length: 0\r\n\r\n', () => socket.destroy())
      this.#sockets ??= import('ws').then(({ WebSocketServer: Sockets }) => new Sockets({ noServer: true, maxPayload: 128 * 1024 }))
      this.#sockets
        .then((sockets) => sockets.handleUpgrade(request, socket, head, (webSocket) => this.#answer(webSocket, room)))
        .catch(this.#complain)
    })
    this.#timer ??= setInterval(() => this.keep().catch(this.#complain), touchMilliseconds).unref()
  }

  #answer(socket: WebSocket, room: string): void {
    const [oldest] = this.#unknown.add(socket)
    if (oldest !== undefined && this.#unknown.size > maxUnauthenticatedSockets && this.#unknown.delete(oldest)) oldest.terminate()
    socket.on('close', () => this.#unknown.delete(socket))
    serveVideoSocket(socket, {
      isFlowing: (seat) => this.#media.isFlowing(seat.stay.id),
      admit: async (grant, page) => {
        const granted = readGrant(this.#options.sign, grant)
        if (granted?.room !== room) return undefined
        this.#unknown.delete(socket)
        return this.#admit(granted, page).catch(this.#complain)
      },
    })
  }

  async #admit(granted: GrantClaims, page: ClientSocket): Promise<Admitted | undefined> {
    const { intercom, log, settings } = this.#options
    await intercom?.listen(this.#overhear).catch(this.#complain)
    const state = await this.#book.read(granted.room)
    if (!page.isOpen || this.#hasStopped) return undefined
    const grantKey = `${granted.room} ${granted.person} ${granted.issuedAt}`
    if (this.#spent.has(grantKey)) return undefined
    const room =
      this.#rooms.get(granted.room) ?? new Room(granted.room, { media: this.#media, owed: this.#owed, relay: settings?.relay, log })
    this.#rooms.set(granted.room, room)
    const seat = state === undefined ? 'closed' : room.enter(granted, page, state)
    if (typeof seat !== 'string') {
      this.#spent.set(grantKey, granted.issuedAt)
      return { room, seat }
    }
    page.tell({ type: 'end', why: seat })
    return undefined
  }

  /** Runs every few seconds. Delivers pending events, and reloads room state in case a pub/sub message was lost. */
  async keep(): Promise<void> {
    for (const [grantKey, issuedAt] of this.#spent) if (Date.now() > issuedAt + 2 * grantTtlMs) this.#spent.delete(grantKey)
    await this.#owed.keep()
    await this.#shareStays()
    for (const [id, room] of this.#rooms) {
      if (room.isEmpty) this.#rooms.delete(id)
      else await this.#take({ room: id })
    }
    if (this.#rooms.size > 0 && !this.#hasStopped) await this.#options.intercom?.listen(this.#overhear)
  }

  /** Publishes this machine's stays, and ends those of a machine that has died. */
  async #shareStays(): Promise<void> {
    const { shared } = this.#options
    if (shared === undefined || this.#hasStopped) return
    const running = await this.#owed.stays()
    if (running.length > 0) await shared.confirmStays(running)
    for (const { note, seenAt } of await shared.takeLostStays()) this.#owed.end(note, { at: seenAt, why: 'lost' })
  }

  /** Stops this engine. Rooms stay open, and clients reconnect when a process serves them again. */
  async stop(): Promise<void> {
    this.#hasStopped = true
    clearInterval(this.#timer)
    for (const room of this.#rooms.values()) room.drop()
    await this.#owed.stop()
    await this.#media.stop()
    for (const socket of (await this.#sockets)?.clients ?? []) socket.terminate()
  }
}
