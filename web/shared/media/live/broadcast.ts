/** What the phone app and the console share about a broadcast. */
import { useQuery, type UseQueryResult } from '@tanstack/react-query'
import { getBroadcast } from '#contract/media/live'
import type { ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import type { Problem } from '../../client.ts'
import { dayOf, formatDateTime, timeOf } from '../../dates.ts'
import { type Language, translate } from '../../i18n.ts'
import { queryOptionsFor } from '../../query.ts'
import type { Post } from '../../session.tsx'

export type Broadcast = ReturnsOf<typeof getBroadcast>

export const isOpen = ({ state }: Broadcast): boolean => state === 'SCHEDULED' || state === 'LIVE'

/** Whether the planned start has passed without a signal. */
export const isLate = ({ state, startsAt }: Broadcast): boolean => state === 'SCHEDULED' && Date.parse(startsAt) < Date.now()

/** Loads a broadcast and follows its state: every few seconds while a signal or its replay is expected, and otherwise twice a minute. */
export function useBroadcast(broadcastId: string): UseQueryResult<Broadcast, Problem> {
  const isChanging = (broadcast: Broadcast) =>
    isOpen(broadcast) ? Date.parse(broadcast.startsAt) - Date.now() < 3_600_000 : broadcast.hasReplay && broadcast.replayAssetId === null
  return useQuery({
    ...queryOptionsFor(getBroadcast, { params: { broadcastId } }),
    refetchInterval: ({ state: { data } }) => (data !== undefined && isChanging(data) ? 3000 : 30_000),
  })
}

/** Formats as 12月30日（周三）19:30–21:00. */
export const formatPlannedTime = ({ startsAt, endsAt }: Broadcast, language: Language): string =>
  `${formatDateTime(startsAt, language)}–${timeOf(endsAt)}`

/** The link to the prefilled plan of a party lecture, if the post may plan one. For a replay, the branch chooses the time. */
export function watchTogetherHref(broadcast: Broadcast, post: Post | null | undefined): string | undefined {
  if (!post || !holds(post.role, 'write:gathering', true) || !(isOpen(broadcast) || broadcast.hasReplay)) return undefined
  const { title, speaker, startsAt, endsAt } = broadcast
  const times = isOpen(broadcast) && { day: dayOf(new Date(startsAt)), from: timeOf(startsAt), until: timeOf(endsAt) }
  const suggestions = { kind: 'PARTY_LECTURE', title: translate('live.lectureTitle', { title }), lecturer: speaker, ...times }
  return `/meetings/plan?${new URLSearchParams(suggestions).toString()}`
}
