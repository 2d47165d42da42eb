/** Keeps a room connected by starting new attempts until the user leaves or the server ends it. */
import type { FromPage, Participant, Signs } from '#contract/video'
import { newId } from '../device.ts'
import { Call } from './call.ts'
import type { Connection, JoinOptions, Person, View } from './connection.ts'
import { Gauge, worseOf } from './gauge.ts'
import { Own } from './own.ts'

/** Backoff between attempts. Up to 100% jitter is added, because all participants may disconnect at once. */
const pauseMilliseconds = { first: 200, longest: 3000 }
const grantMilliseconds = 15_000
/** Uplink bits per second. Below `good` the connection is poor. Below `poor`, video takes bandwidth from audio. */
const leastUp = { good: 150_000, poor: 90_000 }

/** Joins a room and reconnects automatically. */
export function joinRoom(options: JoinOptions): Connection {
  const id = newId()
  const listeners = new Set<() => void>()
  const [up, down] = [new Gauge(), new Gauge()]
  const own = new Own(() => {
    call?.sendOwn()
    changed()
  })
  let call: Call | undefined
  let view: View = { state: 'connecting', ending: undefined, people: [], line: 'good' }
  let known: { me: string | undefined; participants: Participant[] } = { me: undefined, participants: [] }
  let streams = new Map<string, MediaStream>()
  let told = new Map<string, string>()
  let signs: Signs = {}
  let large: string[] | null = null
  let ending: View['ending']
  let failures = 0
  let pause: ReturnType<typeof setTimeout> | undefined

  async function attempt(): Promise<void> {
    pause = undefined
    try {
      const tooLate = new Promise<never>((_done, fail) => setTimeout(() => fail(new Error('no grant in time')), grantMilliseconds))
      const grant = await Promise.race([options.grant(), tooLate])
      if (ending !== undefined) return
      if (grant === null) return end('refused')
      told = new Map()
      call = new Call(
        grant,
        { id, isBack: known.me !== undefined },
        {
          own,
          lineUp: () => up.line,
          changed,
          onMessage: (data, from) => options.onMessage?.(data, from),
          ended: (why) => (why === undefined ? again() : end(why)),
        },
      )
    } catch {
      again()
    }
  }

  function again(): void {
    if (ending !== undefined) return
    call = undefined
    const wait = Math.min(pauseMilliseconds.first * 2 ** failures++, pauseMilliseconds.longest)
    pause = setTimeout(() => void attempt(), wait * (1 + Math.random()))
    changed()
  }

  /** Runs when the phone is unlocked or comes back online. */
  function wake(): void {
    own.mend()
    if (pause === undefined) return
    clearTimeout(pause)
    void attempt()
  }

  function end(why: NonNullable<View['ending']>): void {
    if (ending !== undefined) return
    ending = why
    clearTimeout(pause)
    clearInterval(beat)
    removeEventListener('online', wake)
    document.removeEventListener('visibilitychange', wake)
    call?.close(1000)
    call = undefined
    own.stop()
    changed()
  }

  function tellIfNew(message: FromPage): void {
    const text = JSON.stringify(message)
    if (told.get(message.type) !== text && call?.tell(message) === true) told.set(message.type, text)
  }

  function changed(): void {
    const self = { isMuted: own.isMuted, shows: own.picture?.source.shows ?? null, signs }
    tellIfNew({ type: 'self', ...self, shows: up.line === 'sound' ? null : self.shows })
    tellIfNew({ type: 'want', large, line: down.line })
    if (call?.participants !== undefined) known = { me: call.me, participants: call.participants }
    const before = streams
    streams = new Map()
    const streamOf = (key: string, track: MediaStreamTrack | undefined) => {
      if (track === undefined) return undefined
      const name = `${key} ${track.kind}`
      const kept = before.get(name)
      streams.set(name, kept?.getTracks()[0] === track ? kept : new MediaStream([track]))
      return streams.get(name)
    }
    const people = known.participants.map((one): Person => {
      const { key } = one
      if (key === known.me) return { ...one, ...self, isMe: true, sound: undefined, picture: streamOf(key, own.picture?.large) }
      const picture = one.shows === null ? undefined : call?.trackOf(key, 'video')
      return { ...one, isMe: false, sound: streamOf(key, call?.trackOf(key, 'audio')), picture: streamOf(key, picture) }
    })
    const away = view.state === 'connecting' ? 'connecting' : 'reconnecting'
    const state = ending !== undefined ? 'ended' : call?.isConnected === true ? 'connected' : away
    view = { state, ending, people: ending === undefined ? people : [], line: worseOf(up.line, down.line) }
    for (const listener of listeners) listener()
  }

  async function judge(): Promise<void> {
    call?.watch()
    if (call?.isConnected !== true) return
    failures = 0
    const [bitsUp, isChoked] = await Promise.all([call.bitsUp(), call.isChokedDown()])
    const before = [up.line, down.line].join()
    // Between the two thresholds a poor uplink stays at that level, and the browser adapts the video to fit.
    if (up.line !== 'poor' || bitsUp < leastUp.poor || bitsUp >= leastUp.good) up.note(bitsUp < leastUp.good)
    down.note(isChoked)
    if (before === [up.line, down.line].join()) return
    call?.sendOwn()
    changed()
  }

  const beat = setInterval(() => judge().catch(() => {}), 1000)
  addEventListener('online', wake)
  document.addEventListener('visibilitychange', wake)
  void attempt()

  return {
    view: () => view,
    subscribe(listener) {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    setMuted: (isMuted) => own.setMuted(isMuted),
    setPicture: (source) => own.setPicture(source),
    setSigns(next) {
      signs = next
      changed()
    },
    say: (data) => call?.tell({ type: 'say', data }) ?? false,
    enlarge(keys) {
      const next = keys?.slice(0, 4) ?? null
      if (JSON.stringify(next) === JSON.stringify(large)) return
      large = next
      changed()
    },
    leave: () => end('left'),
  }
}
