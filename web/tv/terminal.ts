/** The terminal's background work: pairing, reports, broadcasts, downloads and the playout log. The pages only show its state. */
import { heartbeatSeconds, listTerminalBroadcasts, maxPlaysPerReport, reportStatus, requestPairingCode } from '#contract/media/terminals'
import { call, Problem } from '../shared/client.ts'
import { newDisplaySecret } from '../shared/displaySecret.ts'
import { timeoutSignal } from '../shared/request.ts'
import { type Broadcast, secondsUntilNextPoll } from './broadcasts.ts'
import { downloadNextPart, isUnreachable, refreshCaptions } from './download.ts'
import { isLicensed, listShowings } from './schedule.ts'
import { type Database, deleteFile, type Fault, type Film, listFiles, openDatabase, type Play, type Settings } from './storage.ts'

export interface TerminalState extends Settings {
  /** Shown while the terminal is not paired. */
  code: string | null
  /** Whether the platform replied to the last request. Undefined in the first seconds, until that is known. */
  isOnline: boolean | undefined
  broadcasts: Broadcast[]
  /** Ids of the films that can be played. */
  stored: string[]
  download: { filmId: string; share: number } | null
  /** By film id. */
  downloadFaults: Partial<Record<string, Fault>>
}

const pairingPollSeconds = 3
/** From the start of a failed request to the next one. */
const reconnectSeconds = 25
/** Without a reply for this long the terminal shows that it is offline. A later reply still counts. */
const replySeconds = 8
/** A failed download is not repeated sooner, because it may fetch the whole file each time. */
const retryMilliseconds = 3_600_000

const hasNoReply = (error: unknown): boolean => error instanceof Problem && error.code === 'OFFLINE'

function newSettings(): Settings {
  return { secret: newDisplaySecret(), lineup: null, clock: { lastContact: 0, ahead: 0 }, playbackFault: null }
}

export class Terminal {
  readonly db: Database
  #state: TerminalState
  /** The film that a viewer has chosen. It is fetched first and never evicted. */
  #chosenId: string | undefined
  #reportDue = 0
  #pollDue = 0
  #isPolling = false
  #areDownloadsHeld = false
  #endSleep = (): void => {}
  readonly #listeners = new Set<() => void>()

  private constructor(db: Database, settings: Settings) {
    this.db = db
    this.#state = { ...settings, code: null, isOnline: undefined, broadcasts: [], stored: [], download: null, downloadFaults: {} }
  }

  static async open(): Promise<Terminal> {
    const db = await openDatabase()
    const terminal = new Terminal(db, (await db.get('settings', 'settings')) ?? newSettings())
    await terminal.#save({})
    await terminal.#deleteOldFiles()
    return terminal
  }

  readonly getState = (): TerminalState => this.#state

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** The server's time in milliseconds. A set-top box without a battery may start in the past, so it is never before the last contact. */
  readonly now = (): number => Math.max(Date.now() + this.#state.clock.ahead, this.#state.clock.lastContact)

  /** Reports as soon as possible. */
  readonly wake = (): void => {
    this.#reportDue = 0
    this.#pollDue = 0
    this.#endSleep()
  }

  /** Runs until the page closes. */
  async run(): Promise<never> {
    // Apart from the steps, because one part of a film can take minutes.
    setInterval(() => void this.pollBroadcasts(), 1000)
    for (;;) {
      const seconds = await this.step()
      if (seconds === 0 || this.#reportDue === 0) continue
      await new Promise<void>((resolve) => {
        this.#endSleep = resolve
        setTimeout(resolve, seconds * 1000)
      })
    }
  }

  /** Reports if that is due, and fetches one part of a film. @returns the seconds to wait before the next step */
  async step(): Promise<number> {
    const started = performance.now()
    const isReportDue = started >= this.#reportDue
    if (isReportDue) this.#reportDue = performance.now() + heartbeatSeconds * 1000
    try {
      if (this.#state.lineup === null && !(await this.#isPaired())) return pairingPollSeconds
      if (isReportDue || this.#state.lineup === null) await this.#report()
      return (await this.#download()) ? 0 : Math.max(0, this.#reportDue - performance.now()) / 1000
    } catch (error) {
      if (error instanceof Problem && error.code === 'NOT_PAIRED') return this.#reset()
      this.#set({ code: null, download: null, ...(hasNoReply(error) && { isOnline: false }) })
      this.#reportDue = performance.now() + 1
      await this.#deleteOldFiles().catch(() => {})
      return Math.max(1, Math.ceil(reconnectSeconds - (performance.now() - started) / 1000))
    }
  }

  /** Asks for the broadcasts if that is due and the last request has ended. */
  async pollBroadcasts(): Promise<void> {
    if (this.#state.lineup === null || this.#isPolling || performance.now() < this.#pollDue) return
    this.#isPolling = true
    const started = performance.now()
    try {
      const request = call(listTerminalBroadcasts, { secret: this.#state.secret }, timeoutSignal(reconnectSeconds * 1000))
      this.#set({ broadcasts: (await this.#awaitReply(request)).items })
    } catch (error) {
      // The next report makes the terminal forget everything.
      if (error instanceof Problem && error.code === 'NOT_PAIRED') this.wake()
    }
    const seconds = secondsUntilNextPoll(this.#state.broadcasts, this.now())
    this.#pollDue = started + Math.min(seconds, this.#state.isOnline === true ? Infinity : reconnectSeconds) * 1000
    this.#isPolling = false
  }

  /** Leaves the line to a live broadcast. @returns a function that lets the downloads go on */
  holdDownloads(): () => void {
    this.#areDownloadsHeld = true
    return () => {
      this.#areDownloadsHeld = false
      this.wake()
    }
  }

  /** Tells which film a viewer is watching or waiting for. */
  choose(filmId: string | undefined): void {
    this.#chosenId = filmId
    if (filmId === undefined || this.#state.stored.includes(filmId)) return
    this.#setDownloadFault(filmId, undefined)
    this.wake()
  }

  /** Queues a play, or a newer state of it. A film that plays also ends a playback fault. */
  async logPlay(play: Play): Promise<void> {
    await this.db.put('plays', play)
    if (this.#state.playbackFault !== null) await this.#save({ playbackFault: null })
  }

  /** Reports the fault and deletes the file, which may be damaged. */
  async failPlayback(film: Film): Promise<void> {
    await deleteFile(this.db, film)
    await this.#save({ playbackFault: this.#newFault('PLAYBACK'), stored: this.#state.stored.filter((id) => id !== film.id) })
    this.wake()
  }

  #set(change: Partial<TerminalState>): void {
    this.#state = { ...this.#state, ...change }
    for (const listener of this.#listeners) listener()
  }

  async #save(change: Partial<TerminalState>): Promise<void> {
    this.#set(change)
    const { secret, lineup, clock, playbackFault } = this.#state
    // A full disk must not stop the report that tells of it.
    await this.db.put('settings', { secret, lineup, clock, playbackFault }, 'settings').catch(() => {})
  }

  #newFault(kind: Fault['kind']): Fault {
    return { kind, at: new Date(this.now()).toISOString() }
  }

  #setDownloadFault(filmId: string, fault: Fault | undefined): void {
    this.#set({ downloadFaults: { ...this.#state.downloadFaults, [filmId]: fault } })
  }

  #films(): Film[] {
    return this.#state.lineup?.films.filter((film) => isLicensed(film, this.now())) ?? []
  }

  /** The next showing first. */
  #scheduledFilms(): Film[] {
    return this.#state.lineup === null ? [] : listShowings(this.#state.lineup, this.now()).map(({ film }) => film)
  }

  /**
   * Sets `isOnline` by the outcome of a request.
   * @throws Problem
   */
  async #awaitReply<T>(request: Promise<T>): Promise<T> {
    const timer = setTimeout(() => this.#set({ isOnline: false }), replySeconds * 1000)
    try {
      const reply = await request
      this.#set({ isOnline: true })
      return reply
    } catch (error) {
      this.#set({ isOnline: !hasNoReply(error) })
      throw error
    } finally {
      clearTimeout(timer)
    }
  }

  async #isPaired(): Promise<boolean> {
    const { code } = await this.#awaitReply(call(requestPairingCode, { secret: this.#state.secret }))
    this.#set({ code })
    return code === null
  }

  /** Forgets everything after an unpairing. */
  async #reset(): Promise<0> {
    await Promise.all((['films', 'parts', 'plays'] as const).map((store) => this.db.clear(store)))
    await this.#save({ ...newSettings(), broadcasts: [], stored: [], download: null, downloadFaults: {} })
    return 0
  }

  async #report(): Promise<void> {
    const { secret, lineup, stored, playbackFault, downloadFaults } = this.#state
    const missing = this.#scheduledFilms().filter(({ id }) => !stored.includes(id))
    const plays = await this.db.getAll('plays', null, maxPlaysPerReport)
    const { quota, usage = 0 } = 'storage' in navigator && 'estimate' in navigator.storage ? await navigator.storage.estimate() : {}
    const body = {
      version: lineup?.version ?? null,
      isReady: missing.length === 0,
      usedBytes: this.#films().reduce((sum, { id, bytes }) => sum + (stored.includes(id) ? bytes : 0), 0),
      freeBytes: quota === undefined ? null : Math.max(0, quota - usage),
      fault: playbackFault ?? missing.map(({ id }) => downloadFaults[id]).find(Boolean) ?? null,
      plays,
    }
    const answer = await this.#awaitReply(call(reportStatus, { secret, body }))
    const lastContact = Date.parse(answer.now)
    await this.#save({ lineup: answer.lineup ?? lineup, clock: { lastContact, ahead: lastContact - Date.now() } })
    // A play that has grown in the meantime is sent again.
    for (const { id, seconds } of plays) if ((await this.db.get('plays', id))?.seconds === seconds) await this.db.delete('plays', id)
    await this.#deleteOldFiles()
    // After a failure the old captions stay until the next report.
    await refreshCaptions(this.db, secret, this.#films()).catch(() => {})
    if (answer.lineup !== null || plays.length === maxPlaysPerReport) this.wake()
  }

  /** Deletes withdrawn, expired and replaced films. */
  async #deleteOldFiles(): Promise<void> {
    for (const file of await listFiles(this.db))
      if (!this.#films().some(({ id, sha256 }) => id === file.id && sha256 === file.sha256)) await deleteFile(this.db, file)
    this.#set({ stored: await this.db.getAllKeys('films') })
  }

  /** Deletes the oldest film that is neither scheduled nor chosen. @returns false if there is none */
  async #evict(): Promise<boolean> {
    const files = await listFiles(this.db)
    const needed = new Set([this.#chosenId, ...this.#scheduledFilms().map(({ id }) => id)])
    const oldest = this.#films().findLast(({ id }) => !needed.has(id) && files.some((file) => file.id === id))
    if (oldest === undefined) return false
    await deleteFile(this.db, oldest)
    await this.#deleteOldFiles()
    return true
  }

  /** @returns false if there is nothing to fetch */
  async #download(): Promise<boolean> {
    const { secret, stored, downloadFaults } = this.#state
    const isWanted = ({ id }: Film) => !stored.includes(id) && Date.parse(downloadFaults[id]?.at ?? '1970') < this.now() - retryMilliseconds
    const film = [...this.#films().filter(({ id }) => id === this.#chosenId), ...this.#scheduledFilms()].find(isWanted)
    if (film === undefined || this.#areDownloadsHeld) return false
    try {
      const share = await downloadNextPart(this.db, secret, film)
      this.#set({ download: { filmId: film.id, share } })
      if (share < 1) return true
      this.#set({ stored: await this.db.getAllKeys('films') })
      this.#setDownloadFault(film.id, undefined)
    } catch (error) {
      if (isUnreachable(error)) throw error
      const isFull = (error as Error).name === 'QuotaExceededError'
      if (isFull && (await this.#evict())) return true
      // The other films and the playout log need the room.
      if (isFull) await deleteFile(this.db, film)
      this.#setDownloadFault(film.id, this.#newFault(isFull ? 'STORAGE_FULL' : 'DOWNLOAD'))
    }
    this.#set({ download: null })
    this.wake()
    return true
  }
}
