/** Tells the meetings module which reviews are linked to a gathering. */
import { linkedReviewsHook } from '#modules/party-life/meetings'
import { sql, type TableRow } from '#platform'

export const linkedReviews = linkedReviewsHook.implement((ctx, { county, organisationId, id }) =>
  ctx.query(sql<Pick<TableRow<'reviews.review'>, 'year' | 'state'>>`
    select year, state from reviews.review where county = ${county} and organisation_id = ${organisationId} and gathering_id = ${id} order by year`),
)
