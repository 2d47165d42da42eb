/** Receipts: what became of an act, written in the transaction that does it and read when the act arrives again. */
import type { z } from 'zod'
import type { Receipt } from '#contract/portal/sync'
import { type Account, type Context, DomainError, hashOf, insert, sql } from '#platform'
import type { ActInput, Done } from './incomingCommand.ts'

type ReceiptOf = z.output<typeof Receipt>

/** A receipt; `answer` is what the operation answered, null when it had been done before. */
export interface Executed extends ReceiptOf {
  repeated: boolean
  answer: unknown
}

/** An act as it arrived, with its author. */
export interface Arrived {
  account: Account
  actId: string
  act: ActInput
  /** Of its content: another act under the same id has another. */
  hash: Buffer
}

export const arrivedOf = (account: Account, actId: string, act: ActInput): Arrived => ({ account, actId, act, hash: hashOfAct(act) })

const hashOfAct = ({ operation, params, body, base, postId, deviceAt }: ActInput): Buffer =>
  hashOf([operation, params, body ?? null, base ?? null, postId, deviceAt])

/** What an act is known by. */
const key = (accountId: string, actId: string): string => `${accountId} ${actId}`
export const keyOf = ({ account, actId }: Arrived): string => key(account.id, actId)

/** The receipts there are already; of an act that was another one under the same id, that its id is taken. */
export async function receiptsOf(ctx: Context, acts: readonly Arrived[]): Promise<Map<Arrived, Executed | DomainError>> {
  const rows = await ctx.query(sql<ReceiptOf & { accountId: string; hash: Buffer }>`
    select account_id, id as "actId", a.operation, a.outcome, a.device_at, a.received_at, a.said, a.problem, a.content_hash as hash
    from unnest(${acts.map(({ account }) => account.id)}::uuid[], ${acts.map(({ actId }) => actId)}::uuid[]) as asked(account_id, id)
    join sync.act a using (account_id, id)`)
  const kept = new Map(rows.map((row) => [key(row.accountId, row.actId), row]))
  return new Map(
    acts.flatMap((act): [Arrived, Executed | DomainError][] => {
      const row = kept.get(keyOf(act))
      if (row === undefined) return []
      const { accountId: _author, hash, ...receipt } = row
      return [[act, hash.equals(act.hash) ? { ...receipt, repeated: true, answer: null } : new DomainError('ID_TAKEN')]]
    }),
  )
}

/** Writes down what became of acts. Two at once: the second collides here, is done again and finds the receipt of the first. */
export async function keepReceipts(ctx: Context, acts: readonly (readonly [Arrived, Done])[]): Promise<Executed[]> {
  if (acts.length === 0) return []
  const receivedAt = ctx.now.toISOString()
  const rows = acts.map(([{ account, actId, act, hash }, { outcome, said, problem }]) => {
    const { operation, seq, deviceAt, offsetMs } = act
    return { accountId: account.id, id: actId, operation, contentHash: hash, seq, deviceAt, offsetMs, receivedAt, outcome, said, problem }
  })
  await ctx.query(insert('sync.act', rows))
  return acts.map(([{ actId, act }, { outcome, said, problem, answer }]) => ({
    actId,
    operation: act.operation,
    outcome,
    deviceAt: new Date(act.deviceAt).toISOString(),
    receivedAt,
    said,
    problem,
    repeated: false,
    answer: answer ?? null,
  }))
}
