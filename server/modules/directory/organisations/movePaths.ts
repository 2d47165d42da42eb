/** What is kept below an organisation follows it when it moves, so that scopes keep finding it. */
import { type Context, type Event, type Projection, sql } from '#platform'
import { isWithin } from './paths.ts'

const moved = 'organisations.organisation.moved'

/**
 * Corrects paths after a move; other events change nothing, nor does the same one again.
 * @param tables those with a column `path`, or a table with a column of another name
 */
export async function followMove(
  ctx: Context,
  { type, data }: Event,
  tables: readonly (string | readonly [table: string, column: string])[],
): Promise<void> {
  if (type !== moved) return
  const [from, to] = [String(data.oldPath), String(data.newPath)]
  for (const each of tables) {
    const [table, column] = typeof each === 'string' ? [each, 'path'] : each
    const path = sql.ref(column)
    await ctx.query(sql`
      update ${sql.table(table)} set ${path} = ${to} || substr(${path}, ${from.length + 1}) where ${isWithin(path, from)}`)
  }
}

/** The projection of a module for which moves are all there is to follow. */
export const followingMoves = (module: string, tables: Parameters<typeof followMove>[2]): Projection => ({
  name: `${module}.followOrganisations`,
  listens: [moved],
  async apply(ctx, events) {
    for (const event of events) await followMove(ctx, event, tables)
  },
  // Paths are corrected in place; reading the same moves again changes nothing.
  async reset() {},
})

/** Each organisation the events tell of, once; where somebody came from too. */
export const touchedBy = (events: Parameters<Projection['apply']>[1]): Set<string> =>
  new Set(events.flatMap(({ nodeId, data }) => (typeof data.from === 'string' ? [nodeId, data.from] : [nodeId])))
