/** The status of a received announcement, the same in both apps. */
import { useEffect } from 'react'
import type { getReceivedAnnouncement, listReceivedAnnouncements } from '#contract/administration/announcements'
import type { ReturnsOf } from '#contract/operation'
import { dayOf } from '../../dates.ts'
import { loadLocal, saveLocal } from '../../device.ts'
import { useSession } from '../../session.tsx'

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

/** Hides the announcement's entry in a member's task list. The last ten task keys are kept on this device, and never sent. */
export function useHideReadingTask({ id, corrections, postId, withdrawalReason }: ReceivedRow): void {
  const prefix = `${useSession().me.accountId}announcement-read:${id}:`
  const key = `${prefix}${withdrawalReason === null ? corrections.length : 'withdrawn'}`
  useEffect(() => {
    const others = (loadLocal('tasks.seen') ?? '').split(' ').filter((each) => each !== '' && !each.startsWith(prefix))
    if (postId === null) saveLocal('tasks.seen', `${[key, ...others].slice(0, 10).join(' ')} `)
  }, [prefix, key, postId])
}
