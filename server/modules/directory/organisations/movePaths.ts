/** Follows moves by hand. Modules declare `references` instead; the first two functions remain for outside code. */
import { type Context, type Event, movePathColumn, type Projection } from '#platform'

const movedEvent = 'organisations.organisation.moved'

/**
 * Rewrites paths after a move event and ignores other events. Idempotent.
 * @deprecated Declare `references` on the table.
 * @param tables names of tables with a `path` column, or [table, column] pairs
 */
export async function updatePathsAfterMove(
  ctx: Context,
  { type, data }: Event,
  tables: readonly (string | readonly [table: string, column: string])[],
): Promise<void> {
  if (type !== movedEvent) return
  const [from, to] = [String(data.oldPath), String(data.newPath)]
  for (const each of tables) {
    const [table, column] = typeof each === 'string' ? [each, 'path'] : each
    await movePathColumn(ctx, table, column, from, to)
  }
}

/** @deprecated A column named `path` follows moves by itself. Declare any other in `references`. */
export const createMovePathsProjection = (module: string, tables: Parameters<typeof updatePathsAfterMove>[2]): Projection => ({
  name: `${module}.followOrganisations`,
  listens: [movedEvent],
  async apply(ctx, events) {
    for (const event of events) await updatePathsAfterMove(ctx, event, tables)
  },
  // Nothing to clear: paths are updated in place, and a replay changes nothing.
  async reset() {},
})

/** Returns the IDs of the organisations that the events concern, including the source of a transfer or split. */
export const affectedOrganisationIds = (events: Parameters<Projection['apply']>[1]): Set<string> =>
  new Set(events.flatMap(({ nodeId, data }) => (typeof data.from === 'string' ? [nodeId, data.from] : [nodeId])))
