import type { ReactElement } from 'react'
import type { z } from 'zod'
import { packReviewStates, type PackRow } from '#contract/party-life/study'
import { useT } from '../../../shared/i18n.ts'
import { useToday } from '../../ui/field/today.ts'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'

/** Shows whether a pack is offered to members, and the state of content that has not passed its reviews. */
export function PackStatus({ pack: { withdrawnAt, expiresOn, isPublished, review } }: { pack: z.output<typeof PackRow> }): ReactElement {
  const t = useT()
  const today = useToday()
  if (withdrawnAt !== null) return <StatusBadge tone="calm">{t('console.study.withdrawn')}</StatusBadge>
  if (review !== null && review.state !== 'APPROVED') {
    const state = t(packReviewStates.words[review.state])
    const tone = review.state === 'DROPPED' ? 'calm' : review.state === 'RETURNED' ? 'late' : 'wait'
    return <StatusBadge tone={tone}>{isPublished ? t('console.study.changeState', { state }) : state}</StatusBadge>
  }
  if (expiresOn !== null && expiresOn < today) return <StatusBadge tone="wait">{t('console.study.expired')}</StatusBadge>
  return <StatusBadge tone="ok">{t('console.study.offered')}</StatusBadge>
}
