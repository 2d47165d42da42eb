/** Duties follow what happens: an event says whose duties to compute again, never what they are. */
import { followMove } from '#modules/directory/organisations'
import { type Context, type Event, type Projection, Scope, sql } from '#platform'
import { forget, recompute, recomputeAll } from './recompute.ts'

const ids = (...values: unknown[]): string[] => values.filter((value): value is string => typeof value === 'string')

/** Organisations an event is about: where it happened, and the other party of a transfer or a change of the tree. */
const touchedBy = ({ nodeId, data }: Event): string[] =>
  ids(nodeId, data.from, data.into, data.newId, data.parentId, data.oldParentId, data.newParentId)

/** On the day from which a rule reads differently, whoever it holds for is looked at again; there may be thousands, so not at once. */
const lookOn = (ctx: Context, { path, data }: Event) =>
  ctx.query(sql`
    update duties.outlook set look_again_on = ${String(data.since)}::date where ${new Scope(path).covers(sql`path`)} and look_again_on > ${String(data.since)}::date`)

const goLiveDaySet = 'organisations.goLiveDay.set'

/** The storage key that an organisation gave up, because it was removed or corrected to another county. */
function abandonedKey({ type, county, nodeId: id, data }: Event): { county: string; id: string }[] {
  if (type === 'organisations.organisation.removed') return [{ county, id }]
  return typeof data.oldCounty === 'string' ? [{ county: data.oldCounty, id }] : []
}

export const followRecords: Projection = {
  name: 'duties.followRecords',
  listens: [
    'meetings.gathering.confirmed',
    'meetings.gathering.amended',
    'reviews.review.closed',
    'organisations.organisation.',
    goLiveDaySet,
    'members.member.',
    'provisions.laidDown',
  ],
  async apply(ctx, events) {
    for (const event of events) await followMove(ctx, event, ['duties.duty', 'duties.outlook'])
    await forget(ctx, events.flatMap(abandonedKey))
    if (events.some(({ type }) => type === goLiveDaySet)) await recomputeAll(ctx)
    else await recompute(ctx, [...new Set(events.flatMap(touchedBy))])
    // Last, since computing says anew when to look again, and this process may not have read yet what was laid down.
    for (const event of events.filter(({ type }) => type === 'provisions.laidDown')) await lookOn(ctx, event)
  },
  async reset(ctx) {
    await ctx.query(sql`delete from duties.duty`)
    await ctx.query(sql`delete from duties.outlook`)
    await recomputeAll(ctx)
  },
  refills: true,
}
