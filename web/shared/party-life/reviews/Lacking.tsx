import type { ReturnsOf } from '#contract/operation'
import type { getReview } from '#contract/party-life/reviews'
import { useSay } from '../../i18n.ts'

/** What nobody can make up for once a review has gone on. */
export function Lacking({ review }: { review: Pick<ReturnsOf<typeof getReview>, 'lacking'> }) {
  const say = useSay()
  return review.lacking.map((sentence) => (
    <p key={sentence.zh} className="note">
      {say(sentence)}
    </p>
  ))
}
