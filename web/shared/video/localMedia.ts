/** The user's microphone and video tracks. They survive a reconnection. */
import type { VideoSource } from './connection.ts'

export interface LocalVideo {
  source: VideoSource
  large: MediaStreamTrack
  /** A clone, so that downscaling it does not affect the large track. */
  small: MediaStreamTrack
}

export class LocalMedia {
  sound: MediaStreamTrack | null = null
  picture: LocalVideo | null = null
  isMuted = true
  readonly #changed: () => void
  /** The camera to restore when screen sharing ends or the phone is unlocked. */
  #camera: VideoSource | null = null
  #turns: Record<'sound' | 'picture', Promise<unknown>> = { sound: Promise.resolve(), picture: Promise.resolve() }
  #hasStopped = false

  constructor(changed: () => void) {
    this.#changed = changed
  }

  /** Runs changes in sequence, because the user may tap again while a permission prompt is open. */
  #inTurn(kind: 'sound' | 'picture', work: () => Promise<void>): Promise<void> {
    const done = this.#turns[kind]
      .then(() => (this.#hasStopped ? undefined : work()))
      .finally(() => (this.#hasStopped ? this.stop() : this.#changed()))
    this.#turns[kind] = done.catch(() => {})
    return done
  }

  setMuted(isMuted: boolean): Promise<void> {
    return this.#inTurn('sound', async () => {
      if (!isMuted && this.sound?.readyState !== 'live') {
        this.isMuted = true
        const stream = await navigator.mediaDevices.getUserMedia({ audio: { echoCancellation: true, noiseSuppression: true } })
        this.sound = stream.getAudioTracks()[0] ?? null
        this.sound?.addEventListener('ended', () => this.mend())
      }
      this.isMuted = isMuted
      if (this.sound !== null) this.sound.enabled = !isMuted
    })
  }

  setPicture(source: VideoSource | null): Promise<void> {
    return this.#inTurn('picture', async () => {
      const before = this.picture?.source
      // A phone can open only one camera at a time.
      if (source === null || (source.shows === 'camera' && before?.shows === 'camera')) this.#put(null)
      if (source === null) return void (this.#camera = null)
      try {
        await this.#open(source)
      } catch (error) {
        if (this.picture === null && before !== undefined) await this.#open(before).catch(() => {})
        throw error
      }
    })
  }

  async #open(source: VideoSource): Promise<void> {
    const large = await source.open()
    large.addEventListener('ended', () => this.mend())
    this.#put({ source, large, small: large.clone() })
    if (source.shows === 'camera') this.#camera = source
  }

  #put(picture: LocalVideo | null): void {
    this.picture?.large.stop()
    this.picture?.small.stop()
    this.picture = picture
  }

  /** Reopens tracks that the device has ended, once the page is visible. */
  mend(): void {
    const restored = this.#inTurn('picture', async () => {
      const hasEnded = this.picture?.large.readyState === 'ended'
      const isScreen = this.picture?.source.shows === 'screen'
      if (hasEnded) this.#put(null)
      if (this.picture === null && this.#camera !== null && (isScreen || !document.hidden)) await this.#open(this.#camera)
    })
    restored.catch(() => {})
    if (!this.isMuted && this.sound?.readyState === 'ended' && !document.hidden) this.setMuted(false).catch(() => {})
  }

  stop(): void {
    this.#hasStopped = true
    this.sound?.stop()
    this.#put(null)
  }
}
