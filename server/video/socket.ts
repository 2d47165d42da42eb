/** Serves one client's WebSocket: message validation, rate limits and timeouts. */
import type { WebSocket } from 'ws'
import { z } from 'zod'
import type { FromPage, Knocking, ToPage } from '#contract/video'
import type { ClientSocket, Room, Seat } from './room.ts'

const fitsJsonLength = (characters: number) => (value: unknown) => (JSON.stringify(value) ?? '').length <= characters

const Message: z.ZodType<FromPage> = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('hello'),
    grant: z.string().max(3000),
    page: z.object({ id: z.string().max(64), isBack: z.boolean() }).optional(),
  }),
  z.object({ type: z.literal('pong') }),
  z.object({ type: z.literal('offer'), sdp: z.string() }),
  z.object({ type: z.literal('answer'), sdp: z.string() }),
  z.object({
    type: z.literal('self'),
    isMuted: z.boolean(),
    shows: z.enum(['camera', 'screen', 'document']).nullable(),
    signs: z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()])).refine(fitsJsonLength(1000)),
  }),
  z.object({ type: z.literal('want'), large: z.array(z.string().max(100)).max(30).nullable(), line: z.enum(['good', 'poor', 'sound']) }),
  z.object({ type: z.literal('media'), hasNoMedia: z.boolean() }),
  z.object({ type: z.literal('say'), data: z.unknown().refine(fitsJsonLength(2000)) }),
])

/** Limits per second. Extra `say` messages (`words`) are dropped. Exceeding `messages` closes the socket. */
const rateLimits = { words: 5, messages: 60 }
/**
 * Seconds of silence before a client counts as lost (ICE would take thirty). The limit is longer while its media arrives, because then only
 * TCP is slow. `forMedia` limits the wait for a page's uplink, during which no module checks its access.
 */
const timeoutSeconds = { silent: 4, flowing: 30, forHello: 10, forMedia: 30 }
const maxBufferedBytes = 4 * 2 ** 20

export interface Admitted {
  room: Room
  seat: Seat
}

interface SocketDependencies {
  admit(grant: string, page: ClientSocket): Promise<Admitted | undefined>
  isFlowing(seat: Seat): boolean
}

function parseMessage(data: Buffer): FromPage | undefined {
  try {
    return Message.parse(JSON.parse(data.toString()))
  } catch {
    return undefined
  }
}

export function serveVideoSocket(socket: WebSocket, parts: SocketDependencies): void {
  const page = {
    isOpen: true,
    knocking: undefined as Knocking | undefined,
    tell: (message: ToPage) => (socket.bufferedAmount > maxBufferedBytes ? socket.terminate() : socket.send(JSON.stringify(message))),
    hangUp() {
      page.isOpen = false
      socket.close()
      setTimeout(() => socket.terminate(), 2000).unref()
    },
  }
  let admitted: Admitted | undefined
  let hasSaidHello = false
  let counts = { words: 0, messages: 0 }
  // Count timer ticks, not elapsed time, so that a stall of this process does not time out clients.
  let silent = 0
  let waited = 0
  let lastActivityAt = Date.now()

  const markLost = () => (admitted === undefined ? page.hangUp() : admitted.room.leave(admitted.seat, 'lost', lastActivityAt))

  const heartbeat = setInterval(() => {
    counts = { words: 0, messages: 0 }
    silent += 1
    if (admitted === undefined) return void (silent >= timeoutSeconds.forHello && markLost())
    if (!admitted.seat.isPresent && ++waited > timeoutSeconds.forMedia) return markLost()
    const isFlowing = parts.isFlowing(admitted.seat)
    if (isFlowing) lastActivityAt = Date.now()
    if (silent >= (isFlowing ? timeoutSeconds.flowing : timeoutSeconds.silent) || Date.now() > (admitted.seat.granted.until ?? Infinity))
      markLost()
    else page.tell({ type: 'ping' })
  }, 1000)

  async function hello(grant: string, knocking: Knocking | undefined): Promise<void> {
    hasSaidHello = true
    page.knocking = knocking
    admitted = await parts.admit(grant, page)
    silent = 0
    if (admitted === undefined) page.hangUp()
  }

  /** Counts a frame of any kind. Terminates a flooding socket without the closing handshake. */
  function checkFlood(): boolean {
    if (++counts.messages > rateLimits.messages) socket.terminate()
    return counts.messages > rateLimits.messages
  }

  socket.on('ping', checkFlood).on('pong', checkFlood)
  socket.on('message', (data: Buffer) => {
    if (checkFlood() || !page.isOpen) return
    const message = parseMessage(data)
    if (admitted === undefined) return message?.type === 'hello' && !hasSaidHello ? void hello(message.grant, message.page) : markLost()
    silent = 0
    lastActivityAt = Date.now()
    if (message !== undefined && (message.type !== 'say' || ++counts.words <= rateLimits.words)) admitted.room.hear(admitted.seat, message)
  })
  socket.on('error', () => {})
  socket.on('close', (code) => {
    clearInterval(heartbeat)
    page.isOpen = false
    // 1000: the user pressed the leave button. 1001: the page was closed.
    if (code === 1000 || code === 1001) admitted?.room.leave(admitted.seat, 'left')
    else markLost()
  })
}
