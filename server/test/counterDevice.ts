/**
 * Simulates a counter's computer: the console's own numbering and sync code, with an in-memory store and an unreliable connection to the
 * real app.
 */
import { openCase, takeStep } from '#contract/core/cases'
import { putLease } from '#contract/core/counter'
import type { Operation, ReturnsOf } from '#contract/operation'
import { putAct } from '#contract/portal/sync'
import type { Person } from '#test-app'
import { dayOf } from '#rules'
import { type Drawer, Numbers } from '../../web/console/core/cases/counter/numbers.ts'
import { type Application, type Opening, openingOf, stepOf } from '../../web/console/core/cases/counter/taking.ts'
import { actFor, Sights } from '../../web/shared/offline/command.ts'
import { Away, send, type Store, type Told, type Waiting } from '../../web/shared/offline/exchange.ts'

/** The outcome of each request, in order. Later requests succeed. */
export type Line = readonly ('fine' | 'request lost' | 'answer lost')[]

const unused = (): never => {
  throw new Error('the test counter has no offline cache')
}

export class CounterDevice implements Store, Drawer {
  readonly #clerk: Person
  readonly #officeId: string
  /** Milliseconds by which its clock is behind. */
  readonly #behind: number
  #kept = { words: new Map<string, string>(), outbox: [] as Waiting[] }
  #backup = structuredClone(this.#kept)
  #tabs: Numbers[] = []
  #seq = 0
  readonly told: Told[] = []
  readonly cursor = unused
  readonly keep = unused

  constructor(clerk: Person, officeId: string, behind = 0) {
    this.#clerk = clerk
    this.#officeId = officeId
    this.#behind = behind
    this.reload()
  }

  word = (name: string) => Promise.resolve(this.#kept.words.get(name))
  keepWord = (name: string, value: string) => Promise.resolve(void this.#kept.words.set(name, value))
  waiting = () => Promise.resolve([...this.#kept.outbox])

  write(act: Omit<Waiting, 'seq'>): Promise<Waiting> {
    const written = { ...act, seq: (this.#seq += 1) }
    this.#kept.outbox.push(written)
    return Promise.resolve(written)
  }

  arrived(id: string, told: Told | undefined): Promise<void> {
    const { outbox } = this.#kept
    if (told !== undefined && outbox.some((act) => act.id === id)) this.told.push(told)
    this.#kept.outbox = outbox.filter((act) => act.id !== id)
    return Promise.resolve()
  }

  /** Simulates a page reload: both tabs lose their in-memory state. */
  reload(): void {
    this.#tabs = [new Numbers(this, this.#officeId), new Numbers(this, this.#officeId)]
  }

  backUp(): void {
    this.#backup = structuredClone(this.#kept)
  }

  /** Restores the browser's backup. Numbers that were already used and commands that were already delivered reappear. */
  restore(): void {
    const { words, outbox } = structuredClone(this.#backup)
    this.#kept = { words, outbox: [...outbox, ...this.#kept.outbox.filter(({ id }) => !outbox.some((act) => act.id === id))] }
    this.reload()
  }

  #tab(n: number): Numbers {
    return this.#tabs[n] ?? unused()
  }

  #do(operation: Operation, { params, body }: { params: Record<string, string>; body: object }): Promise<Waiting> {
    const deviceAt = new Date(Date.now() - this.#behind).toISOString()
    const act = actFor(operation, { params, body: { ...body, deviceAt } }, { postId: this.#clerk.postId, sights: new Sights() })
    return this.write({ ...act, deviceAt })
  }

  async take(application: Application, tab = 0): Promise<Opening> {
    const opening = await openingOf(this.#tab(tab), this.#officeId, application)
    await this.#do(openCase, opening)
    return opening
  }

  /** Simulates a power cut between taking a number and saving the case. */
  async fail(): Promise<void> {
    await this.#tab(0).take()
    this.reload()
  }

  step = (opening: Opening, step: string, seen: number): Promise<Waiting> => this.#do(takeStep, stepOf(opening, step, {}, seen))

  /** Sends the outbox and leases numbers until a request is lost. @param count size of a lease, and of the wanted stock of numbers */
  async connect(line: Line = [], tab = 0, count = 2): Promise<void> {
    const fates = [...line]
    const over = async <O extends Operation>(operation: O, asked: object): Promise<ReturnsOf<O>> => {
      const fate = fates.shift() ?? 'fine'
      if (fate === 'request lost') throw new Away()
      const { status, body } = await this.#clerk.ask<Operation>(operation, asked)
      if (status !== 200 && status !== 503) throw new Error(`${operation.id}: ${status} ${JSON.stringify(body)}`)
      if (fate === 'answer lost' || status === 503) throw new Away()
      return body as ReturnsOf<O>
    }
    const deliver = ({ id, ...act }: Waiting) => over(putAct, { params: { actId: id }, body: { ...act, offsetMs: this.#behind } })
    const lease = (leaseId: string) => over(putLease, { params: { organisationId: this.#officeId, leaseId }, body: { count } })
    try {
      await send(this, { deliver, page: unused }, () => undefined)
      await this.#tab(tab).topUp(lease, dayOf(new Date()), { ahead: count, count })
    } catch (error) {
      if (!(error instanceof Away)) throw error
    }
  }
}
