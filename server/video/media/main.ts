/** The media process. All its state is rebuilt when clients reconnect, so it simply exits on any fatal error. */
import type { Forwarding, MediaSettings, Order, Report } from './orders.ts'
import { withoutCandidates, withSturdySound } from './sdp.ts'
import { Tape } from './recording.ts'

// `process.exit` would wait for the native library's threads.
const end = () => process.kill(process.pid, 'SIGKILL')
process.on('disconnect', end)
process.on('uncaughtException', (error) => {
  console.error(`视频进程结束 / the media process is exiting: ${error.message}`)
  end()
})
// Ignore Ctrl-C. The web process stops this one after the recordings are written.
process.on('SIGINT', () => {})

function report(what: Report): void {
  const sent = 'sdp' in what && what.sdp !== undefined ? { ...what, sdp: withSturdySound(what.sdp) } : what
  process.send?.(sent, () => {})
}

async function start(settings: MediaSettings): Promise<Forwarding> {
  if (settings.janus !== undefined) return (await import('./janus.ts')).openJanus(settings.janus, report)
  return (await import('./forwarder.ts')).openForwarder(settings, report)
}

const started = start(JSON.parse(process.env['VIDEO'] ?? '{}') as MediaSettings)
const tapes = new Map<string, Tape>()
/** One queue per seat, so that its commands run in order. */
const turns = new Map<string, Promise<void>>()

async function carryOut(order: Order): Promise<void> {
  const forwarding = await started
  const { seat } = order
  switch (order.do) {
    case 'publish':
      return forwarding.publish(seat, order.room, withSturdySound(withoutCandidates(order.sdp)))
    case 'receive':
      return forwarding.receive(seat, order.room, order.wanted)
    case 'answer':
      return forwarding.answer(seat, withSturdySound(withoutCandidates(order.sdp)))
    case 'record': {
      const tape = new Tape(
        order.path,
        () => forwarding.askKeyFrame(seat),
        (error) => report({ said: 'failed', seat, why: `the recording cannot be written: ${error.message}` }),
      )
      tapes.set(order.path, tape)
      return forwarding.tap(seat, (kind, packet) => tape.take(kind, packet))
    }
    case 'endRecord':
      await tapes.get(order.path)?.end()
      tapes.delete(order.path)
      report({ said: 'written', path: order.path })
      return forwarding.tap(seat, undefined)
    case 'leave':
      turns.delete(seat)
      return forwarding.leave(seat)
  }
}

process.on('message', (order: Order) => {
  const turn = (turns.get(order.seat) ?? Promise.resolve()).then(() => carryOut(order))
  turns.set(
    order.seat,
    turn.catch((error: unknown) => report({ said: 'failed', seat: order.seat, why: String(error) })),
  )
})
const running = await started
if (!process.connected) end()
setInterval(() => report({ said: 'flowing', seats: running.flowing() }), 500)
