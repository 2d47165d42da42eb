/**
 * Text messages leave after the commit: written in the transaction they belong to, handed to the gateway by this process at once, and by the worker
 * when that did not succeed. A gateway that is slow or away holds up nobody.
 */
import { randomUUID } from 'node:crypto'
import type { Context } from './context.ts'
import { outsideTransactions, transact } from './transact.ts'
import { type Pool, sql } from './database.ts'
import type { Job } from './jobs.ts'
import type { Secrets } from './secrets.ts'
import { Turns } from './turns.ts'

/** Sends a message; the demo shows it instead. */
export interface SmsGateway {
  /** Hands the message to the operator. @throws Error when it is not accepted */
  send(phone: string, text: string): Promise<void>
  /** False while there is no provider to send through. Absent: there always is one. */
  isConfigured?(ctx: Context): Promise<boolean>
}

interface Message {
  id: string
  phone: string
  text: string
}

/** Messages at the gateway at once, and how many of them may have been asked for by the same one. */
const mostAtOnce = 64
const mostOfOne = 16
/** More are left to the worker. */
const mostWaiting = 4000
/** The process that wrote a message has so long before the worker takes it over. */
const ownSeconds = 20

export class Outgoing {
  readonly #pool: Pool
  readonly #secrets: Secrets
  readonly #gateway: SmsGateway
  readonly #turns = new Turns(mostAtOnce, mostWaiting, mostOfOne)

  constructor(pool: Pool, secrets: Secrets, gateway: SmsGateway) {
    this.#pool = pool
    this.#secrets = secrets
    this.#gateway = gateway
  }

  /** False while the installation has no SMS provider. */
  async canSend(ctx: Context): Promise<boolean> {
    return (await this.#gateway.isConfigured?.(ctx)) ?? true
  }

  /**
   * Writes a message down; it leaves once this transaction is committed.
   * @param who asked for it: whoever asks for many waits behind themselves
   * @param seconds after which it is of no use; 0: it is of use to nobody, takes as long to write and never leaves
   */
  async write(ctx: Context, who: string, phone: string, text: string, seconds: number): Promise<void> {
    const message = { id: randomUUID(), phone, text }
    await ctx.query(sql`
      insert into platform.outgoing (id, sealed, good_until)
      values (${message.id}, ${this.#secrets.seal(JSON.stringify([phone, text]))}, ${new Date(ctx.now.getTime() + seconds * 1000)})`)
    if (seconds === 0) return
    const until = Date.now() + ownSeconds * 1000
    // One whose turn comes later than that is the worker's already.
    const send = async () => (Date.now() < until ? this.#send(message) : undefined)
    // Behind the answer, whose time would otherwise tell that there is a message.
    ctx.after(() => process.nextTick(() => void this.#turns.run(who, send).catch(() => {})))
  }

  async #send({ id, phone, text }: Message): Promise<void> {
    outsideTransactions('a text message')
    await this.#gateway.send(phone, text)
    await transact(this.#pool, (ctx) => ctx.query(sql`delete from platform.outgoing where id = ${id}`))
  }

  /** What did not leave at once is tried every minute while it is of use. */
  get job(): Job {
    return {
      name: 'platform.sendOutgoing',
      cron: '* * * * *',
      steps: async (within) => {
        const waiting = await within(async (ctx) => {
          await ctx.query(sql`delete from platform.outgoing where good_until < ${ctx.now}`)
          return ctx.query(sql<{ id: string; sealed: Buffer }>`
            select id, sealed from platform.outgoing where made_at < ${new Date(ctx.now.getTime() - ownSeconds * 1000)} order by made_at limit ${mostAtOnce}`)
        })
        const sent = await Promise.allSettled(
          waiting.map(({ id, sealed }) => {
            const [phone = '', text = ''] = JSON.parse(this.#secrets.open(sealed)) as string[]
            return this.#send({ id, phone, text })
          }),
        )
        if (waiting.length === mostAtOnce && sent.every(({ status }) => status === 'fulfilled')) return 'again'
      },
    }
  }
}
