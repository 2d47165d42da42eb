/** A book follows its organisation: to another superior, and into the one it is merged with, which remits what was left. */
import { findNode, followMove, type OpenWork } from '#modules/directory/organisations'
import { type Context, DomainError, type Node, type Projection, sql } from '#platform'
import { collects } from './clerks.ts'
import { listRemittances, moneyOf } from './entries.ts'

export const followBooks: Projection = {
  name: 'dues.followBooks',
  listens: ['organisations.organisation.moved', 'organisations.organisation.merged'],
  async apply(ctx, events) {
    for (const event of events) {
      await followMove(ctx, event, ['dues.entry', ['dues.entry', 'other_path'], 'dues.order'])
      if (!event.type.endsWith('.merged')) continue
      const [into, path] = [String(event.data.into), String(event.data.intoPath)]
      for (const table of ['dues.entry', 'dues.order'])
        await ctx.query(
          sql`update ${sql.table(table)} set organisation_id = ${into}, path = ${path} where organisation_id = ${event.nodeId}`,
        )
      await ctx.query(sql`update dues.entry set other_id = ${into}, other_path = ${path} where other_id = ${event.nodeId}`)
    }
  },
  // Whose book it is is corrected in place; reading the same events again changes nothing.
  async reset() {},
}

const lifeOf = (id: string) => sql`hashtextextended(${`life of book ${id}`}, 0)`

/** Who keeps the book of this organisation today: itself, or the one it was merged into; nobody once it is dissolved. That holds until the transaction ends. */
export async function holdKeeper(ctx: Context, id: string): Promise<Node | undefined> {
  await ctx.query(sql`select pg_advisory_xact_lock_shared(${lifeOf(id)})`)
  const node = await findNode(ctx, id)
  if (node?.ended !== true) return node
  const merger = await ctx.find(
    sql<{ otherId: string }>`select other_id from organisations.change where organisation_id = ${id} and kind = 'MERGE'`,
  )
  return merger && holdKeeper(ctx, merger.otherId)
}

/** Nothing is written into a book in the moment in which it ends. @throws DomainError ENDED */
export async function holdLiving(ctx: Context, { id }: { id: string }): Promise<Node> {
  const keeper = await holdKeeper(ctx, id)
  if (keeper?.id !== id) throw new DomainError('ENDED')
  return keeper
}

/**
 * An organisation that is dissolved has no successor, so its book is empty first, nothing is left to remit, and nothing is on its way. No amount is said: whoever dissolves it is
 * not its clerk.
 */
export async function moneyLeft(ctx: Context, { id }: { id: string }, isMerged: boolean): Promise<OpenWork> {
  await ctx.query(sql`select pg_advisory_xact_lock(${lifeOf(id)})`)
  if (isMerged) return { effects: [], blockers: [] }
  const node = await findNode(ctx, id)
  const [{ balance, toRemit }, sent] = await Promise.all([
    moneyOf(ctx, id, node !== undefined && collects(node)),
    listRemittances(ctx, sql`(e.organisation_id = ${id} or e.other_id = ${id})`),
  ])
  const held = { zh: '党费账上还有结余，请先上缴或按规定用完。', en: 'Its dues book still holds money; have it remitted or used first.' }
  const unchecked = new Set(sent.flatMap(({ received, to }) => (received === null ? [to] : [])))
  const waiting = Array.from(unchecked, (to) => ({
    zh: `还有交给${to}的党费没有核对，请他们先核对。`,
    en: `Dues sent to ${to} are not checked yet; have them checked there first.`,
  }))
  return { effects: [], blockers: [...(balance > 0 || toRemit > 0 ? [held] : []), ...waiting] }
}
