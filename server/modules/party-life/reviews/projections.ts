/** Follows names and departures, and carries a transferred member's self-assessment to the new branch. */
import { createMemberNamesProjection } from '#modules/directory/members'
import { defineUndoableUpdate, type Projection, sql, type PersonReference, personReference } from '#platform'
import { continueReviewAfterMerger } from './mergers.ts'

export const memberNamesProjection = createMemberNamesProjection('reviews', (ctx, members) =>
  ctx.query(sql`
    update reviews.person p set name = m.name from ${members} m, reviews.review r
    where p.county = m.county and p.member_id = m.id and p.name <> m.name
      and (r.county, r.organisation_id, r.year) = (p.county, p.organisation_id, p.year) and r.state <> 'CLOSED'`),
)

const isInOpenReview = sql<boolean>`exists (
  select from reviews.review r where (r.county, r.organisation_id, r.year) = (t.county, t.organisation_id, t.year) and r.state <> 'CLOSED')`

export const departedReviewees = defineUndoableUpdate({
  table: 'reviews.person',
  key: ['county', 'organisation_id', 'year', 'member_id'],
  columns: ['has_left'],
  isRestorable: isInOpenReview,
  describe: () => ({ zh: '重新列入尚未结束的民主评议。', en: 'They are listed again in a review that is still open.' }),
})

/** Marks the members who leave during a review. Their rows stay, because the ballots were issued for the whole roster. */
export const reviewedMemberReference: PersonReference = personReference({
  on: 'left',
  policy: 'end',
  run: (ctx, { rows: departures }) =>
    departedReviewees.run(ctx, {
      causeId: sql`d.member_id`,
      set: sql`has_left = d.left_on is not null`,
      from: sql`${departures} d`,
      where: sql`(t.county, t.organisation_id, t.member_id) = (d.county, d.organisation_id, d.member_id) and ${isInOpenReview}`,
    }),
})

/**
 * Adds a transferred member, with their self-assessment from an open review, to the review that the new branch is preparing. The old branch
 * drops them when it opens its ratings.
 */
export const memberTransfersProjection: Projection = {
  name: 'reviews.followMembers',
  listens: ['members.member.transferred'],
  async apply(ctx, events) {
    for (const event of events) {
      await continueReviewAfterMerger(ctx, event)
      const { county, nodeId, subjectId, data } = event
      const inOldBranch = sql`r.county = ${data.fromCounty} and r.organisation_id = ${data.from}`
      const inNewBranch = sql`r.county = ${county} and r.organisation_id = ${nodeId}`
      const ofReview = sql`(p.county, p.organisation_id, p.year) = (r.county, r.organisation_id, r.year)`
      await ctx.query(sql`
        insert into reviews.person (county, organisation_id, year, member_id, path, name, probationary, assessment_sealed)
        select n.county, n.organisation_id, n.year, p.member_id, n.path, p.name, p.probationary, p.assessment_sealed
        from reviews.review r join reviews.person p on ${ofReview} join (select * from reviews.review r where ${inNewBranch}) n on n.year = r.year
        where ${inOldBranch} and p.member_id = ${subjectId} and r.state <> 'CLOSED' and n.state = 'PREPARING'
        on conflict (county, organisation_id, year, member_id) do update set assessment_sealed = excluded.assessment_sealed
          where reviews.person.assessment_sealed is null`)
      await ctx.query(sql`
        update reviews.review r set people = (select count(*) from reviews.person p where ${ofReview}) where ${inNewBranch} and state = 'PREPARING'`)
    }
  },
  // Nothing to reset: copied rows are kept.
  async reset() {},
}
