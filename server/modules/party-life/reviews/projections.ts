/** Reviews and talks follow their branch when it moves, and a member's part in a review follows the member. */
import { followingMoves } from '#modules/directory/organisations'
import { type Projection, sql } from '#platform'

export const followOrganisations = followingMoves('reviews', [
  'reviews.review',
  'reviews.person',
  'reviews.voter',
  'reviews.amendment',
  'reviews.talk',
  'reviews.oath',
])

/**
 * Whoever comes to a branch that is preparing its review is in it at once, with what they had written about themselves for a review that is not closed. Where they
 * were they drop out when the ratings open.
 */
export const followMembers: Projection = {
  name: 'reviews.followMembers',
  listens: ['members.member.transferred'],
  async apply(ctx, events) {
    for (const { county, nodeId, subjectId, data } of events) {
      const left = sql`r.county = ${data.fromCounty} and r.organisation_id = ${data.from}`
      const here = sql`r.county = ${county} and r.organisation_id = ${nodeId}`
      const ofReview = sql`(p.county, p.organisation_id, p.year) = (r.county, r.organisation_id, r.year)`
      await ctx.query(sql`
        insert into reviews.person (county, organisation_id, year, member_id, path, name, probationary, assessment_sealed)
        select n.county, n.organisation_id, n.year, p.member_id, n.path, p.name, p.probationary, p.assessment_sealed
        from reviews.review r join reviews.person p on ${ofReview} join (select * from reviews.review r where ${here}) n on n.year = r.year
        where ${left} and p.member_id = ${subjectId} and r.state <> 'CLOSED' and n.state = 'PREPARING' on conflict do nothing`)
      await ctx.query(sql`
        update reviews.review r set people = (select count(*) from reviews.person p where ${ofReview}) where ${here} and state = 'PREPARING'`)
    }
  },
  // What went along stays.
  async reset() {},
}
