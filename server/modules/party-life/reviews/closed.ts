/** Reviews that are over, as the duties of a branch read them. */
import { type Context, type Node, sql } from '#platform'
import { type Grade, peopleOf } from './read.ts'

export interface ClosedReview {
  organisationId: string
  /** That was reviewed; it may have been closed in the next. */
  year: string
  gatheringId: string | null
}

/** Closed reviews of these organisations from a year on, by organisation. */
export async function closedReviews(
  ctx: Context,
  organisations: readonly { id: string; county: string }[],
  from: string,
): Promise<Map<string, ClosedReview[]>> {
  const rows = await ctx.query(sql<ClosedReview>`
    select organisation_id, year, gathering_id from reviews.review
    where county = any(${[...new Set(organisations.map(({ county }) => county))]}::text[])
      and organisation_id = any(${organisations.map(({ id }) => id)}::uuid[]) and state = 'CLOSED' and year >= ${from}`)
  return Map.groupBy(rows, ({ organisationId }) => organisationId)
}

/** Who is asked to rate and to write about themselves now, and for which year; undefined while nobody is. Nothing of who has done it. */
export async function ratingNow(
  ctx: Context,
  { id, county }: Node,
): Promise<{ year: string; people: { memberId: string; name: string }[] } | undefined> {
  const review = await ctx.find(sql<{ year: string }>`
    select year from reviews.review where county = ${county} and organisation_id = ${id} and state = 'RATING' order by year desc limit 1`)
  if (review === undefined) return undefined
  return { year: review.year, people: await peopleOf(ctx, { county, organisationId: id, year: review.year }) }
}

/** For their letter of introduction: the year of a member's last closed review, in whichever branch, and their grade; whoever was on probation has none. */
export const lastReviewOf = (ctx: Context, county: string, memberId: string) =>
  ctx.find(sql<{ year: string; grade: Grade | null }>`select year, grade from reviews.last_of(${county}, ${memberId})`)
