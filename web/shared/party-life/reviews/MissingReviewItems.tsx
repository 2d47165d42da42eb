import type { ReturnsOf } from '#contract/operation'
import type { getReview } from '#contract/party-life/reviews'
import { useLocalize } from '../../i18n.ts'

/** Lists the missing items that cannot be added once the review moves to its next stage. */
export function MissingReviewItems({ review }: { review: Pick<ReturnsOf<typeof getReview>, 'lacking'> }) {
  const localize = useLocalize()
  return review.lacking.map((sentence) => (
    <p key={sentence.zh} className="note">
      {localize(sentence)}
    </p>
  ))
}
