/** The status of a received announcement, the same in both apps. */
import type { getReceivedAnnouncement, listReceivedAnnouncements } from '#contract/administration/announcements'
import type { ReturnsOf } from '#contract/operation'
import { dayOf } from '../../dates.ts'
import { useHideTask } from '../../useHideTask.ts'

export type Received = ReturnsOf<typeof getReceivedAnnouncement>
export type ReceivedRow = ReturnsOf<typeof listReceivedAnnouncements>['items'][number]

export function statusOf({
  withdrawalReason,
  postId,
  signedAt,
  dueOn,
}: ReceivedRow): 'withdrawn' | 'readOnly' | 'signed' | 'overdue' | 'pending' {
  if (withdrawalReason !== null) return 'withdrawn'
  if (postId === null) return 'readOnly'
  if (signedAt !== null) return 'signed'
  return dueOn !== null && dueOn < dayOf(new Date()) ? 'overdue' : 'pending'
}

/** Hides the announcement's entry in a member's task list. */
export function useHideReadingTask({ id, corrections, postId, withdrawalReason }: ReceivedRow): void {
  useHideTask(`announcement-read:${id}:`, postId === null, withdrawalReason === null ? String(corrections.length) : 'withdrawn')
}
