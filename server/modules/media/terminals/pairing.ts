/** Pairing by code, and the authentication of a paired terminal. */
import { randomInt } from 'node:crypto'
import type { pairTerminal } from '#contract/media/terminals'
import type { BodyOf } from '#contract/operation'
import { findNode } from '#modules/directory/organisations'
import {
  assertWithinRateLimit,
  type Context,
  DomainError,
  hashOf,
  type Node,
  rateLimit,
  type Secrets,
  sql,
  uuidFromHash,
  validationError,
} from '#platform'
import { findTerminal, type Terminal } from './terminals.ts'

const codeMilliseconds = 10 * 60_000
/** New codes per hour and network. A waiting terminal needs six, and many may share an address. */
const maxCodesPerNetwork = 300
/** Codes that are valid at one time. A guess hits one with a probability of at most 1 in 20,000. */
const maxOpenCodes = 5000
/** Wrong codes per hour and account. */
const maxWrongCodes = 10

/** The calling terminal. */
export type PairedTerminal = Pick<Terminal, 'id' | 'name'> & { node: Node }

/** The id is a hash of the secret, so only the terminal can claim it. @throws DomainError INVALID */
function callingTerminalId({ caller }: Context): string {
  if (!/^[0-9a-f]{64}$/.test(caller.secret ?? ''))
    throw validationError('INVALID', 'headers.x-secret', '终端密钥须为 64 位十六进制数。', 'A terminal’s secret has 64 hex digits.')
  return uuidFromHash(hashOf(caller.secret))
}

/** Row-level security then shows this terminal only, even if a person is signed in on the device. */
const asRecord = <T>(ctx: Context, id: string, work: (ctx: Context) => Promise<T>): Promise<T> =>
  ctx.as({ ...ctx.caller, account: null, post: null, record: id }, work)

/**
 * Runs work for the calling terminal.
 * @throws DomainError NOT_PAIRED
 */
export function asTerminal<T>(ctx: Context, work: (ctx: Context, terminal: PairedTerminal) => Promise<T>): Promise<T> {
  const id = callingTerminalId(ctx)
  return asRecord(ctx, id, async (own) => {
    const stored = await own.find(sql<Pick<Terminal, 'name' | 'organisationId'>>`
      select name, organisation_id from terminals.terminal where id = ${id} and unpaired_at is null`)
    const node = stored && (await findNode(own, stored.organisationId))
    if (stored !== undefined && node !== undefined) return work(own, { id, name: stored.name, node })
    const sentence = { zh: '终端未绑定或已解除绑定，请重新配对。', en: 'This terminal is not paired. Pair it again.' }
    throw new DomainError('NOT_PAIRED', { status: 403, sentence })
  })
}

/**
 * Returns the calling terminal's valid code or a new one; null once it was paired.
 * @throws DomainError TOO_MANY_ATTEMPTS, BUSY
 */
export async function issueCode(ctx: Context, secrets: Secrets, network: string): Promise<string | null> {
  const id = callingTerminalId(ctx)
  if ((await asRecord(ctx, id, (own) => own.find(sql`select from terminals.terminal where id = ${id}`))) !== undefined) return null
  const valid = await ctx.find(
    sql<{ code: string }>`select code from terminals.pairing where terminal_id = ${id} and expires_at > ${ctx.now}`,
  )
  if (valid !== undefined) return valid.code
  await rateLimit(ctx, 'pairing code', secrets.passing('network', network), maxCodesPerNetwork, 3600)
  await ctx.query(sql`delete from terminals.pairing where expires_at <= ${ctx.now}`)
  const issued = await ctx.find(sql<{ code: string }>`
    insert into terminals.pairing (terminal_id, code, expires_at)
    select ${id}, ${String(randomInt(1e8)).padStart(8, '0')}, ${new Date(ctx.now.getTime() + codeMilliseconds)}
    where (select count(*) from terminals.pairing) < ${maxOpenCodes} on conflict do nothing returning code`)
  // There are too many codes, or this one is taken. The terminal asks again in a few seconds.
  if (issued === undefined) throw new DomainError('BUSY')
  return issued.code
}

/**
 * Pairs the terminal that shows the code. A repeated request returns the same terminal.
 * @throws DomainError INVALID, TOO_MANY_ATTEMPTS
 */
export async function pair(ctx: Context, secrets: Secrets, node: Node, { code, name }: BodyOf<typeof pairTerminal>): Promise<Terminal> {
  const guesses = ['pairing guess', secrets.passing('account', ctx.account.id), maxWrongCodes, 3600] as const
  await assertWithinRateLimit(ctx, ...guesses)
  const added = await ctx.find(sql<{ id: string }>`
    insert into terminals.terminal (id, organisation_id, path, name, paired_at, seen_at)
    select terminal_id, ${node.id}, ${node.path}, ${name}, ${ctx.now}, ${ctx.now} from terminals.pairing
    where code = ${code} and expires_at > ${ctx.now} on conflict do nothing returning id`)
  if (added !== undefined) ctx.happened('terminals.terminal.paired', node, added.id)
  const shown = added ?? (await ctx.find(sql<{ id: string }>`select terminal_id as id from terminals.pairing where code = ${code}`))
  const terminal = shown && (await findTerminal(ctx, node, shown.id))
  if (terminal?.organisationId === node.id) return terminal
  await rateLimit(ctx, ...guesses)
  throw validationError(
    'INVALID',
    'body.code',
    '配对码错误、已过期或已使用，请输入电视上当前显示的配对码。',
    'The code is wrong, expired or used. Enter the one that the television shows now.',
  )
}
