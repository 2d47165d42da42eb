import type { z } from 'zod'
import { packReviewStates, type PackRow } from '#contract/party-life/study'
import { translate } from '../../../shared/i18n.ts'
import type { Status } from '../../ui/list/renderCell.tsx'

/** Tells whether a pack is offered to members, and the state of content that has not passed its reviews. */
export function describePackStatus({ withdrawnAt, expiresOn, isPublished, review }: z.output<typeof PackRow>, today: string): Status {
  if (withdrawnAt !== null) return ['calm', translate('console.study.withdrawn')]
  if (review !== null && review.state !== 'APPROVED') {
    const state = translate(packReviewStates.words[review.state])
    const tone = review.state === 'DROPPED' ? 'calm' : review.state === 'RETURNED' ? 'late' : 'wait'
    return [tone, isPublished ? translate('console.study.changeState', { state }) : state]
  }
  if (expiresOn !== null && expiresOn < today) return ['wait', translate('console.study.expired')]
  return ['ok', translate('console.study.offered')]
}
