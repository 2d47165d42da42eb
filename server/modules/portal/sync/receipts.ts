/** A receipt stores a command's outcome. It is written in the command's transaction, and returned if the command arrives again. */
import type { z } from 'zod'
import type { Receipt } from '#contract/portal/sync'
import { type Account, type Context, DomainError, hashOf, insert, sql } from '#platform'
import type { ActInput, Done } from './incomingCommand.ts'

type ReceiptOf = z.output<typeof Receipt>

/** A receipt with the operation's response in `answer`, which is null for a repeated command. */
export interface Executed extends ReceiptOf {
  repeated: boolean
  answer: unknown
}

/** A received command with its author. */
export interface Arrived {
  account: Account
  actId: string
  act: ActInput
  /** The content hash, which detects a different command under the same id. */
  hash: Buffer
}

export const arrivedOf = (account: Account, actId: string, act: ActInput): Arrived => ({ account, actId, act, hash: hashOfAct(act) })

const hashOfAct = ({ operation, params, body, base, postId, deviceAt }: ActInput): Buffer =>
  hashOf([operation, params, body ?? null, base ?? null, postId, deviceAt])

/** A command's unique key. */
const key = (accountId: string, actId: string): string => `${accountId} ${actId}`
export const keyOf = ({ account, actId }: Arrived): string => key(account.id, actId)

/** Finds existing receipts. A command whose id was used with different content maps to an ID_TAKEN error. */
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

/** Saves receipts. With two concurrent copies of a command, the second conflicts here, is retried, and finds the first one's receipt. */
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
