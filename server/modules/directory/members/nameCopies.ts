/** Keeps copies of a member's name up to date when the roster is corrected. */
import { renameSeats } from '#modules/directory/organisations'
import { type Context, type Projection, type RawBuilder, sql } from '#platform'

/**
 * Creates a projection that updates a module's copies of member names. Closed records should keep the name that they had.
 * @param update receives a subquery with the `county`, `id`, `path` and current `name` of the changed members
 */
export const createMemberNamesProjection = (
  module: string,
  update: (ctx: Context, members: RawBuilder<unknown>) => Promise<unknown>,
): Projection => ({
  name: `${module}.followMemberNames`,
  listens: ['members.member.changed'],
  async apply(ctx, events) {
    const ids = events.map(({ subjectId }) => subjectId)
    await update(ctx, sql`(select county, id, path, name from members.member where id = any(${ids}::uuid[]))`)
  },
  // Nothing to reset: names are read from the current records.
  async reset() {},
})

export const seatNamesProjection = createMemberNamesProjection('members', async (ctx, members) =>
  renameSeats(ctx, await ctx.query(sql<Record<'id' | 'path' | 'name', string>>`select id, path, name from ${members} m`)),
)
