/** Pairing by code, and the authentication of a paired terminal. */
import type { pairTerminal } from '#contract/media/terminals'
import type { BodyOf } from '#contract/operation'
import { findNode } from '#modules/directory/organisations'
import { type Context, DomainError, type Node, type Secrets, sql } from '#platform'
import { displayIdOf, PairingCodes } from './pairingCodes.ts'
import { findTerminal, type Terminal } from './terminals.ts'

/** The calling terminal. */
export type PairedTerminal = Pick<Terminal, 'id' | 'name'> & { node: Node }

const codesOf = (secrets: Secrets) => new PairingCodes('terminals.pairing', secrets)

/** Row-level security then shows this terminal only, even if a person is signed in on the device. */
const asRecord = <T>(ctx: Context, id: string, work: (ctx: Context) => Promise<T>): Promise<T> =>
  ctx.as({ ...ctx.caller, account: null, post: null, record: id }, work)

/**
 * Runs work for the calling terminal.
 * @throws DomainError NOT_PAIRED
 */
export const asTerminal = <T>(ctx: Context, work: (ctx: Context, terminal: PairedTerminal) => Promise<T>): Promise<T> =>
  asTerminalWithId(ctx, displayIdOf(ctx.caller.secret), work)

/**
 * Runs work for a terminal that the caller has authenticated.
 * @throws DomainError NOT_PAIRED
 */
export function asTerminalWithId<T>(ctx: Context, id: string, work: (ctx: Context, terminal: PairedTerminal) => Promise<T>): Promise<T> {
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
  const id = displayIdOf(ctx.caller.secret)
  if ((await asRecord(ctx, id, (own) => own.find(sql`select from terminals.terminal where id = ${id}`))) !== undefined) return null
  return codesOf(secrets).issue(ctx, id, network)
}

/**
 * Pairs the terminal that shows the code. A repeated request returns the same terminal.
 * @throws DomainError INVALID, TOO_MANY_ATTEMPTS
 */
export function pair(ctx: Context, secrets: Secrets, node: Node, { code, name }: BodyOf<typeof pairTerminal>): Promise<Terminal> {
  return codesOf(secrets).redeem(ctx, code, async (id) => {
    const added = await ctx.find(sql`
      insert into terminals.terminal (id, organisation_id, path, name, paired_at, seen_at)
      values (${id}, ${node.id}, ${node.path}, ${name}, ${ctx.now}, ${ctx.now}) on conflict do nothing returning id`)
    if (added !== undefined) ctx.happened('terminals.terminal.paired', node, id)
    const terminal = await findTerminal(ctx, node, id)
    return terminal?.organisationId === node.id ? terminal : undefined
  })
}
