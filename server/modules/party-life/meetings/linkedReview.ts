/** Keeps a gathering in the year of the review (民主评议) that is linked to it. */
import { type Context, defineSingleHook, type LocalizedText } from '#platform'
import { yearOfWork } from '#rules'
import type { StoredGathering } from './read.ts'

interface LinkedReview {
  year: string
  state: string
}

type ListLinkedReviews = (ctx: Context, gathering: Pick<StoredGathering, 'county' | 'organisationId' | 'id'>) => Promise<LinkedReview[]>

/** Lists the reviews that are linked to a gathering, earliest year first. The reviews module implements it. */
export const linkedReviewsHook = defineSingleHook<ListLinkedReviews>('meetings.linkedReviews')

/** Returns why a correction cannot move the gathering to this year, or undefined if it can. */
export async function findReviewObstacle(ctx: Context, gathering: StoredGathering, year: number): Promise<LocalizedText | undefined> {
  const { heldOn, forYear } = gathering
  if (year === yearOfWork(heldOn ?? '', forYear)) return undefined
  const reviews = (await ctx.hooks.find(linkedReviewsHook)?.(ctx, gathering)) ?? []
  const [review] = reviews
  if (review === undefined || reviews.some((each) => Number(each.year) === year)) return undefined
  const remedy =
    review.state === 'CLOSED'
      ? {
          zh: '评议已结束，记录确有错误的，请撤销后补录。',
          en: 'The review is closed. If the record is wrong, void it and enter it again.',
        }
      : { zh: '请先在民主评议中改选会议。', en: 'Choose another meeting in the review first.' }
  return {
    zh: `该会议已关联${review.year}年度民主评议，不能改为${year}年度。${remedy.zh}`,
    en: `This meeting is linked to the review of ${review.year}, so it cannot count for ${year}. ${remedy.en}`,
  }
}
