/** The media process. All its state is rebuilt when clients reconnect, so it simply exits on any fatal error. */
import type { MediaBackend, MediaSettings, MediaCommand, MediaReport } from './protocol.ts'
import { withoutCandidates, withResilientAudio } from './sdp.ts'
import { TapeWriter } from './recording.ts'

// `process.exit` would wait for the native library's threads.
const killSelf = () => process.kill(process.pid, 'SIGKILL')
process.on('disconnect', killSelf)
process.on('uncaughtException', (error) => {
  console.error(`视频进程结束 / the media process is exiting: ${error.message}`)
  killSelf()
})
// Ignore Ctrl-C. The web process stops this one after the recordings are written.
process.on('SIGINT', () => {})

function report(message: MediaReport): void {
  const sent = 'sdp' in message && message.sdp !== undefined ? { ...message, sdp: withResilientAudio(message.sdp) } : message
  process.send?.(sent, () => {})
}

async function start(settings: MediaSettings): Promise<MediaBackend> {
  if (settings.janus !== undefined) return (await import('./janus.ts')).openJanus(settings.janus, report)
  return (await import('./forwarder.ts')).openForwarder(settings, report)
}

const started = start(JSON.parse(process.env['VIDEO'] ?? '{}') as MediaSettings)
const recorders = new Map<string, TapeWriter>()
/** One queue per seat, so that its commands run in order. */
const seatQueues = new Map<string, Promise<void>>()

async function runCommand(command: MediaCommand): Promise<void> {
  const forwarding = await started
  const { seat } = command
  switch (command.do) {
    case 'publish':
      return forwarding.publish(seat, command.room, withResilientAudio(withoutCandidates(command.sdp)))
    case 'receive':
      return forwarding.receive(seat, command.room, command.wanted)
    case 'answer':
      return forwarding.answer(seat, withResilientAudio(withoutCandidates(command.sdp)))
    case 'record': {
      const recorder = new TapeWriter(
        command.path,
        () => forwarding.askKeyFrame(seat),
        (error) => report({ said: 'failed', seat, why: `the recording cannot be written: ${error.message}` }),
      )
      recorders.set(command.path, recorder)
      return forwarding.tap(seat, (kind, packet) => recorder.take(kind, packet))
    }
    case 'endRecord':
      await recorders.get(command.path)?.end()
      recorders.delete(command.path)
      report({ said: 'written', path: command.path })
      return forwarding.tap(seat, undefined)
    case 'leave':
      seatQueues.delete(seat)
      return forwarding.leave(seat)
  }
}

process.on('message', (command: MediaCommand) => {
  const task = (seatQueues.get(command.seat) ?? Promise.resolve()).then(() => runCommand(command))
  seatQueues.set(
    command.seat,
    task.catch((error: unknown) => report({ said: 'failed', seat: command.seat, why: String(error) })),
  )
})
const running = await started
if (!process.connected) killSelf()
setInterval(() => report({ said: 'flowing', seats: running.flowing() }), 500)
