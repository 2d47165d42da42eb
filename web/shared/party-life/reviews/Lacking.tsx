import type { ReturnsOf } from '#contract/operation'
import type { getReview } from '#contract/party-life/reviews'
import { useLocalize } from '../../i18n.ts'

/** What nobody can make up for once a review has gone on. */
export function Lacking({ review }: { review: Pick<ReturnsOf<typeof getReview>, 'lacking'> }) {
  const localize = useLocalize()
  return review.lacking.map((sentence) => (
    <p key={sentence.zh} className="note">
      {localize(sentence)}
    </p>
  ))
}
