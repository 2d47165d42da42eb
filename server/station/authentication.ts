/**
 * Authenticates clerks on the station node, which has no accounts of its own. While online, it asks the platform on every request whether
 * the session may see the office's queue. While offline, the last result is valid for the period of rule COUNTER-AWAY.
 */
import { createHash } from 'node:crypto'
import type { Http2ServerRequest } from 'node:http2'
import { me } from '#contract/portal/identity'
import type { ReturnsOf } from '#contract/operation'
import { onDay, type Queue, withCopy } from '#contract/public-services/queue'
import { getQueue } from '#contract/public-services/stations'
import { resolveTimeLimit } from '#procedures'
import { addDays, dayOf, nationalDefault } from '#rules'
import type { StationStore } from './disk.ts'
import type { UpstreamResponse, Upstream, Session } from './upstream.ts'

/** The platform timeout for a clerk who was admitted before. Their page gives up on the node after five seconds. */
const knownClerkTimeoutMs = 2500

export function sessionOf({ headers }: Http2ServerRequest): Session {
  const cookie = /(?:^|;\s*)(yigongli=[^;]+)/.exec(headers.cookie ?? '')?.[1] ?? ''
  const others = ['x-device-id', 'x-post', 'accept-language'].map((name) => [name, String(headers[name] ?? '')] as const)
  return { cookie, ...Object.fromEntries(others) }
}

const hashOf = (...parts: (string | undefined)[]) => createHash('sha256').update(JSON.stringify(parts)).digest('base64url')
export const sessionHashOf = (session: Session) => hashOf(session['cookie'])

/**
 * `theirs` is the platform's copy of the queue, if just fetched. `owner` is the account hash. An undefined `refusal` means that the user
 * cannot be identified offline.
 */
type AdmissionResult = { queue: Queue; theirs: Queue | undefined; owner: string } | { refusal: UpstreamResponse | undefined }

export class ClerkSessions {
  readonly #disk: StationStore
  readonly #line: Upstream
  /** Sessions admitted since startup, kept only in memory. The relay uses them to deliver parcels. */
  readonly #sessions = new Map<string, { session: Session; owner: string }>()

  constructor(disk: StationStore, upstream: Upstream) {
    this.#disk = disk
    this.#line = upstream
  }

  get carrier(): Session | undefined {
    return this.#sessions.values().next().value?.session
  }

  /** The newest session of this clerk. */
  findSession(owner: string): Session | undefined {
    return [...this.#sessions.values()].findLast((one) => one.owner === owner)?.session
  }

  /** Milliseconds since 1970 by the platform's clock. */
  get platformMs(): number {
    return Date.now() + (this.#line.aheadMs ?? this.#disk.state.offsetMs)
  }

  get #today(): string {
    return dayOf(new Date(Date.now() + this.#disk.state.offsetMs))
  }

  /** Returns today's queue of an office whose clerks use this node. */
  findQueue(officeId: string): Queue | undefined {
    const { queues } = this.#disk.state
    const stored = Object.hasOwn(queues, officeId) ? queues[officeId] : undefined
    return stored && onDay(stored, this.#today)
  }

  keepQueue(officeId: string, { today, mostAhead, days }: Queue): void {
    this.#disk.keep({ queues: { ...this.#disk.state.queues, [officeId]: { today, mostAhead, days } } })
  }

  /** Removes a session that has ended or is signing out. */
  forget(session: Session): void {
    this.#sessions.delete(sessionHashOf(session))
    this.#keepOnly((name) => !name.startsWith(sessionHashOf(session)))
  }

  #keepOnly(shouldKeep: (name: string, day: string) => boolean): void {
    this.#disk.keep({
      admitted: Object.fromEntries(Object.entries(this.#disk.state.admitted).filter(([name, { day }]) => shouldKeep(name, day))),
    })
  }

  async admit(session: Session, officeId: string): Promise<AdmissionResult> {
    const name = `${sessionHashOf(session)} ${hashOf(session['x-device-id'], session['x-post'], officeId)}`
    const earliest = addDays(this.#today, -resolveTimeLimit('COUNTER-AWAY.away', { ...nationalDefault, on: this.#today }).n)
    this.#keepOnly((_, day) => day >= earliest)
    const isKnown = () => name in this.#disk.state.admitted
    const request = { params: { organisationId: officeId }, ...(isKnown() && { patience: knownClerkTimeoutMs }) }
    const response = isKnown() && !this.#line.isUp ? undefined : await this.#line.ask(getQueue, session, request)
    if (response !== undefined && response.status !== 200) {
      this.#keepOnly((other) => other !== name)
      return { refusal: response }
    }
    const theirs = response?.body as Queue | undefined
    if (theirs !== undefined) {
      this.#setClock()
      this.keepQueue(officeId, withCopy(theirs, this.#disk.state.queues[officeId]?.today ?? theirs.today))
      const owner = this.#disk.state.admitted[name]?.owner ?? (await this.#findOwner(session))
      if (owner !== undefined) this.#disk.keep({ admitted: { ...this.#disk.state.admitted, [name]: { day: theirs.today.day, owner } } })
    }
    const [queue, owner] = [this.findQueue(officeId), this.#disk.state.admitted[name]?.owner]
    if (queue === undefined || owner === undefined) return { refusal: undefined }
    this.#sessions.set(sessionHashOf(session), { session, owner })
    return { queue, theirs, owner }
  }

  async #findOwner(session: Session): Promise<string | undefined> {
    const response = await this.#line.ask(me, session, { params: {} })
    return response?.status === 200 ? hashOf((response.body as ReturnsOf<typeof me>).accountId) : undefined
  }

  /** Saves the offset from the platform's clock, because an old computer can be days off. Changes under a minute are not written. */
  #setClock(): void {
    const offsetMs = this.platformMs - Date.now()
    if (Math.abs(offsetMs - this.#disk.state.offsetMs) > 60_000) this.#disk.keep({ offsetMs })
  }
}
