/**
 * `ctx` is the transaction: every handler, projection and job gets one, and no write happens outside it.
 * What a handler emits and what it read are written as events and audit rows in one statement right before the commit.
 */
import { randomUUID } from 'node:crypto'
import type pg from 'pg'
import { type Account, type Caller, type Node, ownRecord, type Post, Scope, rowSecuritySettings } from './caller.ts'
import { type RawBuilder, run, sendTogether, sql } from './database.ts'
import { DomainError } from '../runtime/errors.ts'

/** Something that happened, past tense: `module.thing.done`. */
export interface EventInput {
  type: string
  county: string
  /** The node it happened at. */
  nodeId: string
  path: string
  /** What it happened to. */
  subjectId: string
  data?: Record<string, unknown>
}

export interface AuditInput {
  operation: string
  county: string
  subjectId: string | null
  /** How many rows came back or were written. */
  rows: number
}

interface Happened {
  data?: Record<string, unknown>
  person?: string | null
  rows?: number
  /** Who did it, when a batch acts for many. */
  by?: Caller
}

/** Waited for after each statement, by work that gives way to others (../load/lowPriority.ts). */
export type Pause = () => Promise<void> | undefined

interface Manner {
  isPart?: boolean
  plansAnew?: boolean
  pause?: Pause | undefined
}

export class Context {
  readonly caller: Caller
  readonly now: Date
  readonly #client: pg.ClientBase
  readonly #events: (EventInput & Actor)[] = []
  readonly #audits: (AuditInput & Actor)[] = []
  readonly #after: (() => void)[] = []
  readonly #lasting: Lasting[] = []
  readonly #isPart: boolean
  #pause: Pause | undefined
  /** Is every statement planned for its own values? */
  #plansAnew: boolean
  #ended = false
  #closing: Promise<void> | undefined

  constructor(client: pg.ClientBase, caller: Caller, now: Date, { isPart = false, plansAnew = false, pause }: Manner = {}) {
    this.#client = client
    this.caller = caller
    this.now = now
    this.#isPart = isPart
    this.#plansAnew = plansAnew
    this.#pause = pause
  }

  /**
   * From here on no statement depends on the size of a scope, so PostgreSQL may keep its plans: to plan one costs as much as to run it. Says
   * something only where each is `planned` for itself.
   */
  keepPlans(): void {
    if (!this.#plansAnew) return
    this.#plansAnew = false
    sendTogether(this.#client)
    // If it fails, so does everything after it.
    this.#client.query('set local plan_cache_mode = auto').catch(() => {})
  }

  /** From here on it does not pause. Said before locking what others need: it would wait for them, and they for it. */
  hurry(): void {
    this.#pause = undefined
  }

  /** Rows of a query. */
  query<Row>(query: RawBuilder<Row>): Promise<Row[]> {
    // A forgotten `await` would otherwise run inside somebody else's transaction.
    if (this.#ended) return Promise.reject(new Error('the transaction of this context has ended'))
    const rows = run(this.#client, query)
    return this.#pause === undefined ? rows : rows.finally(this.#pause)
  }

  /** The first row, or undefined. */
  async find<Row>(query: RawBuilder<Row>): Promise<Row | undefined> {
    return (await this.query(query))[0]
  }

  /** The first row. @throws DomainError NOT_FOUND */
  async get<Row>(query: RawBuilder<Row>): Promise<Row> {
    const row = await this.find(query)
    if (row === undefined) throw new DomainError('NOT_FOUND')
    return row
  }

  /**
   * Rows of the last query of the work: what was emitted before it and the commit travel with it, one round trip for all. What is thrown
   * afterwards undoes nothing, so only its own rows may decide, and only whether something was written at all. In a part of other work (`as`)
   * it is a query like any other.
   */
  last<Row>(query: RawBuilder<Row>): Promise<Row[]> {
    const rows = this.query(query)
    if (this.#isPart) return rows
    this.end()
    this.#closing = finish(this.#client, this)
    this.#closing.catch(() => {})
    return rows
  }

  /** The commit that `last` has sent. */
  get closing(): Promise<void> | undefined {
    return this.#closing
  }

  /** The signed-in person. @throws DomainError NOT_SIGNED_IN */
  get account(): Account {
    if (this.caller.account === null) throw new DomainError('NOT_SIGNED_IN')
    return this.caller.account
  }

  /** The post the person acts in. @throws DomainError NOT_ALLOWED */
  get post(): Post {
    if (this.caller.post === null) throw new DomainError('NOT_ALLOWED')
    return this.caller.post
  }

  /** The subtree in which the caller may act. @throws DomainError NOT_ALLOWED without a post */
  get scope(): Scope {
    return new Scope(this.post.node.path)
  }

  /** Appends an event, written before the commit. `by` names the person when a batch acts for many. */
  emit(event: EventInput, by: Caller = this.caller): void {
    this.#mustBeOpen()
    this.#events.push({ ...event, ...actorOf(by) })
  }

  /** Appends an audit row, written before the commit. */
  audit(entry: AuditInput, by: Caller = this.caller): void {
    this.#mustBeOpen()
    this.#audits.push({ ...entry, ...actorOf(by) })
  }

  /**
   * Something was done: the event that followers read and the audit row of who did it, under one name, which has its words in `contract/portal/auditActions.ts`.
   *
   *     ctx.happened('plans.kit.published', node, kitId)
   *
   * @param at the node it belongs to, whoever did it
   * @param more.person whose record it concerns, when that is not the subject: they see it among those who looked at their data
   * @param more.rows how many rows were written; one unless told
   */
  happened(type: string, at: Pick<Node, 'id' | 'county' | 'path'>, subjectId: string, more: Happened = {}): void {
    const { data = {}, person = subjectId, rows = 1, by } = more
    const { id: nodeId, county, path } = at
    this.emit({ type, county, nodeId, path, subjectId, data }, by)
    this.audit({ operation: type, county, subjectId: person, rows }, by)
  }

  /** What is said after the end would be lost without a word. */
  #mustBeOpen(): void {
    if (this.#ended) throw new Error('the transaction of this context has ended')
  }

  /**
   * A part of the work as another caller, in the same transaction: with that caller's scope and own record, and undone alone when it
   * is refused; then this context may go on.
   * @param now another moment, for the past of the demo
   * @throws whatever `work` throws; after anything but a DomainError the whole transaction is lost
   */
  async as<T>(caller: Caller, work: (part: Context) => Promise<T>, now = this.now): Promise<T> {
    const part = new Context(this.#client, caller, now, { isPart: true, pause: this.#pause })
    await this.#client.query(`savepoint part; ${rowSecuritySettings(caller, ownRecord(caller))}`)
    try {
      const result = await work(part)
      part.end()
      await this.#client.query(`release savepoint part; ${rowSecuritySettings(this.caller, ownRecord(this.caller))}`)
      this.#events.push(...part.#events)
      this.#audits.push(...part.#audits)
      this.#after.push(...part.#after)
      return result
    } catch (error) {
      part.end()
      // What was set since the savepoint, the walls too, is as it was before it.
      if (error instanceof DomainError) {
        await this.#client.query('rollback to savepoint part; release savepoint part')
        await this.doLasting(part)
      }
      throw error
    }
  }

  /** Calls this once the transaction is committed, never when it is rolled back: for what is remembered in this process. */
  after(listener: () => void): void {
    this.#after.push(listener)
  }

  /**
   * What must stay on record though everything else is refused and undone: how often somebody has tried, that somebody looked beyond their scope.
   * Done again, by itself, after the refusal; when nothing is refused it is not called.
   */
  writeDespiteRollback(write: Lasting): void {
    this.#lasting.push(write)
  }

  /** @deprecated Use `writeDespiteRollback`. */
  evenIfRefused(write: Lasting): void {
    this.writeDespiteRollback(write)
  }

  /** Does again what must stay, in a transaction that is not refused. */
  async doLasting(refused: Context): Promise<void> {
    for (const write of refused.#lasting) {
      await write(this)
      this.#lasting.push(write)
    }
  }

  get hasLasting(): boolean {
    return this.#lasting.length > 0
  }

  get wrote(): boolean {
    return this.#events.length > 0 || this.#audits.length > 0
  }

  get emitted(): boolean {
    return this.#events.length > 0
  }

  /** No query may use this context any more. */
  end(): void {
    this.#ended = true
  }

  /** Tells those who wait for the commit. */
  committed(): void {
    for (const listener of this.#after) listener()
    if (this.emitted) for (const listener of afterCommit) listener()
  }

  /**
   * One statement for all events and audit rows of the transaction. The commit is on its way behind it, so it fails by itself, divided by nothing, when
   * fewer audit rows were taken than were given: a trigger could drop some, and the act would leave no trace.
   */
  flush(): Promise<unknown> {
    this.keepPlans()
    const e = this.#events
    const a = this.#audits
    // A reading is only audited: what adds no event costs half as much when none is mentioned.
    const events =
      e.length === 0
        ? sql``
        : sql`events as (
        insert into platform.event (county, id, type, node_id, path, subject_id, account_id, post_id, data)
        select * from unnest(
          ${e.map((x) => x.county)}::text[], ${e.map(orderedId)}::uuid[], ${e.map((x) => x.type)}::text[],
          ${e.map((x) => x.nodeId)}::uuid[], ${e.map((x) => x.path)}::text[], ${e.map((x) => x.subjectId)}::uuid[],
          ${e.map((x) => x.accountId)}::uuid[], ${e.map((x) => x.postId)}::uuid[], ${e.map((x) => JSON.stringify(x.data ?? {}))}::jsonb[])),`
    return run(
      this.#client,
      sql`with ${events} audits as (
        insert into platform.audit (county, id, operation, account_id, actor_name, post_id, post_role, purpose, subject_id, row_count, post_node_id)
        select * from unnest(
          ${a.map((x) => x.county)}::text[], ${a.map(orderedId)}::uuid[], ${a.map((x) => x.operation)}::text[],
          ${a.map((x) => x.accountId)}::uuid[], ${a.map((x) => x.actorName)}::text[], ${a.map((x) => x.postId)}::uuid[],
          ${a.map((x) => x.postRole)}::text[], ${a.map((x) => x.purpose)}::text[], ${a.map((x) => x.subjectId)}::uuid[], ${a.map((x) => x.rows)}::int[],
          ${a.map((x) => x.postNodeId)}::uuid[])
        returning 1)
      select 1 / (count(*) = ${a.length}::int)::int as whole from audits`,
    ).catch((error: unknown) => {
      if ((error as { code?: unknown }).code !== '22012') throw error
      throw new Error('the audit did not take every row, so nothing was done: `npm run audit:verify` names what stands at its table', {
        cause: error,
      })
    })
  }
}

/** UUIDv7 (RFC 9562): what is written at the same time lies side by side in the index, so a busy hour touches few of its pages. */
function orderedId(): string {
  const time = Date.now().toString(16).padStart(12, '0')
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`
}

type Lasting = (ctx: Context) => void | Promise<unknown>

interface Actor {
  accountId: string | null
  actorName: string
  postId: string | null
  postRole: string | null
  postNodeId: string | null
  purpose: string | null
}

function actorOf(caller: Caller): Actor {
  return {
    accountId: caller.account?.id ?? null,
    actorName: caller.account?.name ?? '系统',
    postId: caller.post?.id ?? null,
    postRole: caller.post?.role ?? null,
    postNodeId: caller.post?.node.id ?? null,
    purpose: caller.purpose,
  }
}

const afterCommit = new Set<() => void>()

/**
 * Calls `listener` after each commit that emitted events in this process, so that followers need not wait for their next poll.
 * @returns stops it
 */
export function onCommit(listener: () => void): () => void {
  afterCommit.add(listener)
  return () => void afterCommit.delete(listener)
}

/** Writes events and audit and commits; a commit that PostgreSQL turned into a rollback is an error, not an answer. */
export async function finish(client: pg.ClientBase, ctx: Context): Promise<void> {
  const flushed = ctx.wrote ? ctx.flush() : Promise.resolve()
  flushed.catch(() => {})
  sendTogether(client)
  const committed = client.query('commit')
  committed.catch(() => {})
  await flushed
  const { command } = await committed
  if (command !== 'COMMIT') throw new Error(`the transaction ended with ${command}`)
}
