/** Stores the amendments of a record, whether a user amended it, voided it or merged two members on its roster. */
import { randomUUID } from 'node:crypto'
import { type Context, insert } from '#platform'
import type { StoredGathering } from './read.ts'

interface NewAmendment {
  /** Default: a random id. */
  id?: string
  /** Such as `title` or `attendance:<member>`. `formatAmendment` must know it. */
  field: string
  old: string
  new: string
  reason: string
}

/** Stores an amendment in the caller's name. It changes the record's digest. */
export async function insertAmendment(
  ctx: Context,
  { county, id: gatheringId }: Pick<StoredGathering, 'county' | 'id'>,
  { id = randomUUID(), ...change }: NewAmendment,
): Promise<void> {
  await ctx.query(insert('meetings.amendment', { county, id, gatheringId, accountId: ctx.account.id, byName: ctx.account.name, ...change }))
}
