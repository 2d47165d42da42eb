/** An unsent announcement to a merged branch goes to its successor. If that is outside the sender's subtree, it becomes a draft when it is due. */
import { type Node, type RawBuilder, type Reference, sql } from '#platform'

const isAddressedTo = ({ id }: Node): RawBuilder<boolean> => sql`t.audience -> 'organisationIds' @> to_jsonb(${id}::text)`
const isUnsent = sql<boolean>`t.state in ('DRAFT', 'SCHEDULED')`

export const audienceReference: Reference = {
  to: 'node',
  pointsAt: isAddressedTo,
  rules: [
    {
      on: ['merged'],
      policy: 'follow',
      isLive: () => isUnsent,
      undo: { policy: 'restore' },
      run: (ctx, { from, into }) =>
        ctx.query(sql`
          update announcements.announcement t set version = version + 1, audience = jsonb_set(audience, '{organisationIds}',
            ((audience -> 'organisationIds') - ${from.id}::text - ${into.id}::text) || to_jsonb(${into.id}::text))
          where ${isUnsent} and ${isAddressedTo(from)}`),
    },
  ],
}
