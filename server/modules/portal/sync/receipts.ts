/** A receipt stores a command's outcome. It is written in the command's transaction, and returned if the command arrives again. */
import type { z } from 'zod'
import type { Receipt } from '#contract/portal/sync'
import { type Account, type Context, DomainError, hashOf, insert, sql } from '#platform'
import type { CommandInput, CommandResult } from './incomingCommand.ts'

type StoredReceipt = z.output<typeof Receipt>

/** A receipt with the operation's response in `answer`, which is null for a repeated command. */
export interface ExecutedCommand extends StoredReceipt {
  repeated: boolean
  answer: unknown
}

/** A received command with its author. */
export interface ReceivedCommand {
  account: Account
  actId: string
  act: CommandInput
  /** The content hash, which detects a different command under the same id. */
  hash: Buffer
}

export const toReceivedCommand = (account: Account, actId: string, act: CommandInput): ReceivedCommand => ({
  account,
  actId,
  act,
  hash: hashCommand(act),
})

const hashCommand = ({ operation, params, body, base, postId, deviceAt }: CommandInput): Buffer =>
  hashOf([operation, params, body ?? null, base ?? null, postId, deviceAt])

/** A command's unique key. */
const key = (accountId: string, actId: string): string => `${accountId} ${actId}`
export const keyOf = ({ account, actId }: ReceivedCommand): string => key(account.id, actId)

/** Finds existing receipts. A command whose id was used with different content maps to an ID_TAKEN error. */
export async function findReceipts(
  ctx: Context,
  commands: readonly ReceivedCommand[],
): Promise<Map<ReceivedCommand, ExecutedCommand | DomainError>> {
  const rows = await ctx.query(sql<StoredReceipt & { accountId: string; hash: Buffer }>`
    select account_id, id as "actId", a.operation, a.outcome, a.device_at, a.received_at, a.said, a.problem, a.content_hash as hash
    from unnest(${commands.map(({ account }) => account.id)}::uuid[], ${commands.map(({ actId }) => actId)}::uuid[]) as asked(account_id, id)
    join sync.act a using (account_id, id)`)
  const rowsByKey = new Map(rows.map((row) => [key(row.accountId, row.actId), row]))
  return new Map(
    commands.flatMap((act): [ReceivedCommand, ExecutedCommand | DomainError][] => {
      const row = rowsByKey.get(keyOf(act))
      if (row === undefined) return []
      const { accountId: _author, hash, ...receipt } = row
      return [[act, hash.equals(act.hash) ? { ...receipt, repeated: true, answer: null } : new DomainError('ID_TAKEN')]]
    }),
  )
}

/** Saves receipts. With two concurrent copies of a command, the second conflicts here, is retried, and finds the first one's receipt. */
export async function saveReceipts(
  ctx: Context,
  commands: readonly (readonly [ReceivedCommand, CommandResult])[],
): Promise<ExecutedCommand[]> {
  if (commands.length === 0) return []
  const receivedAt = ctx.now.toISOString()
  const rows = commands.map(([{ account, actId, act, hash }, { outcome, said, problem }]) => {
    const { operation, seq, deviceAt, offsetMs } = act
    return { accountId: account.id, id: actId, operation, contentHash: hash, seq, deviceAt, offsetMs, receivedAt, outcome, said, problem }
  })
  await ctx.query(insert('sync.act', rows))
  return commands.map(([{ actId, act }, { outcome, said, problem, answer }]) => ({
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
