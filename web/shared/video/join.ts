/** Keeps a room connected by starting new attempts until the user leaves or the server ends it. */
import type { FromPage, Participant, Signs } from '#contract/video'
import { newId } from '../device.ts'
import { Call } from './call.ts'
import type { Connection, JoinOptions, RoomParticipant, ConnectionSnapshot } from './connection.ts'
import { QualityGauge, worseOf } from './gauge.ts'
import { LocalMedia } from './localMedia.ts'

/** Backoff between attempts. Up to 100% jitter is added, because all participants may disconnect at once. */
const backoffMilliseconds = { first: 200, longest: 3000 }
const grantTimeoutMilliseconds = 15_000
/** A page that has not been admitted after this long has no media either, for example because a proxy blocks WebSockets. */
const admissionSeconds = 15
/** Uplink bits per second. Below `good` the connection is poor. Below `poor`, video takes bandwidth from audio. */
const minUplinkBits = { good: 150_000, poor: 90_000 }

/** Joins a room and reconnects automatically. */
export function joinRoom(options: JoinOptions): Connection {
  const id = newId()
  const listeners = new Set<() => void>()
  const [up, down] = [new QualityGauge(), new QualityGauge()]
  const localMedia = new LocalMedia(() => {
    call?.sendOwn()
    changed()
  })
  let call: Call | undefined
  let view: ConnectionSnapshot = { state: 'connecting', ending: undefined, people: [], hasNoMedia: false, withoutMedia: [], line: 'good' }
  let known: { me: string | undefined; participants: Participant[] } = { me: undefined, participants: [] }
  let streams = new Map<string, MediaStream>()
  let lastSent = new Map<string, string>()
  let signs: Signs = {}
  let large: string[] | null = null
  let ending: ConnectionSnapshot['ending']
  let failures = 0
  let isMediaBroken = false
  let secondsOutside = 0
  let retryTimer: ReturnType<typeof setTimeout> | undefined

  async function attempt(): Promise<void> {
    retryTimer = undefined
    try {
      const tooLate = new Promise<never>((_done, fail) => setTimeout(() => fail(new Error('no grant in time')), grantTimeoutMilliseconds))
      const grant = await Promise.race([options.grant(), tooLate])
      if (ending !== undefined) return
      if (grant === null) return end('refused')
      lastSent = new Map()
      call = new Call(
        grant,
        { id, isBack: known.me !== undefined },
        {
          own: localMedia,
          lineUp: () => up.line,
          changed,
          onMediaCheck,
          onMessage: (data, from) => options.onMessage?.(data, from),
          ended: (why) => (why === undefined ? scheduleRetry() : end(why)),
        },
      )
    } catch {
      scheduleRetry()
    }
  }

  function onMediaCheck(hasNoMedia: boolean): void {
    if (hasNoMedia === isMediaBroken) return
    isMediaBroken = hasNoMedia
    changed()
  }

  function scheduleRetry(): void {
    if (ending !== undefined) return
    call = undefined
    const wait = Math.min(backoffMilliseconds.first * 2 ** failures++, backoffMilliseconds.longest)
    retryTimer = setTimeout(() => void attempt(), wait * (1 + Math.random()))
    changed()
  }

  /** Runs when the phone is unlocked or comes back online. */
  function wake(): void {
    localMedia.mend()
    if (retryTimer === undefined) return
    clearTimeout(retryTimer)
    void attempt()
  }

  function end(why: NonNullable<ConnectionSnapshot['ending']>): void {
    if (ending !== undefined) return
    ending = why
    clearTimeout(retryTimer)
    clearInterval(qualityTimer)
    removeEventListener('online', wake)
    document.removeEventListener('visibilitychange', wake)
    call?.close(1000)
    call = undefined
    localMedia.stop()
    changed()
  }

  function sendIfChanged(message: FromPage): void {
    const text = JSON.stringify(message)
    if (lastSent.get(message.type) !== text && call?.tell(message) === true) lastSent.set(message.type, text)
  }

  function changed(): void {
    const self = { isMuted: localMedia.isMuted, shows: localMedia.picture?.source.shows ?? null, signs }
    sendIfChanged({ type: 'self', ...self, shows: up.line === 'sound' ? null : self.shows })
    sendIfChanged({ type: 'want', large, line: down.line })
    sendIfChanged({ type: 'media', hasNoMedia: isMediaBroken })
    if (call?.participants !== undefined) known = { me: call.me, participants: call.participants }
    const before = streams
    streams = new Map()
    const streamOf = (key: string, track: MediaStreamTrack | undefined) => {
      if (track === undefined) return undefined
      const name = `${key} ${track.kind}`
      const existing = before.get(name)
      streams.set(name, existing?.getTracks()[0] === track ? existing : new MediaStream([track]))
      return streams.get(name)
    }
    const people = known.participants.map((one): RoomParticipant => {
      const { key } = one
      if (key === known.me) return { ...one, ...self, isMe: true, sound: undefined, picture: streamOf(key, localMedia.picture?.large) }
      const picture = one.shows === null ? undefined : call?.trackOf(key, 'video')
      return { ...one, isMe: false, sound: streamOf(key, call?.trackOf(key, 'audio')), picture: streamOf(key, picture) }
    })
    const pendingState = view.state === 'connecting' ? 'connecting' : 'reconnecting'
    const state = ending !== undefined ? 'ended' : call?.isConnected === true ? 'connected' : pendingState
    const hasNoMedia = ending === undefined && (isMediaBroken || (known.me === undefined && secondsOutside >= admissionSeconds))
    const withoutMedia = call?.withoutMedia.filter(({ key }) => key !== known.me) ?? []
    view = { state, ending, people: ending === undefined ? people : [], hasNoMedia, withoutMedia, line: worseOf(up.line, down.line) }
    for (const listener of listeners) listener()
  }

  async function checkQuality(): Promise<void> {
    call?.watch()
    if (known.me === undefined && ++secondsOutside === admissionSeconds) changed()
    if (call?.isConnected !== true) return
    failures = 0
    const [bitsUp, isChoked] = await Promise.all([call.bitsUp(), call.isChokedDown()])
    const before = [up.line, down.line].join()
    // Between the two thresholds a poor uplink stays at that level, and the browser adapts the video to fit.
    if (up.line !== 'poor' || bitsUp < minUplinkBits.poor || bitsUp >= minUplinkBits.good) up.note(bitsUp < minUplinkBits.good)
    down.note(isChoked)
    if (before === [up.line, down.line].join()) return
    call?.sendOwn()
    changed()
  }

  const qualityTimer = setInterval(() => checkQuality().catch(() => {}), 1000)
  addEventListener('online', wake)
  document.addEventListener('visibilitychange', wake)
  void attempt()

  return {
    view: () => view,
    subscribe(listener) {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    setMuted: (isMuted) => localMedia.setMuted(isMuted),
    setPicture: (source) => localMedia.setPicture(source),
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
