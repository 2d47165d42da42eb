/** The user's pending tasks (轮到您), the same in every app. Each has one action button and disappears when it is done. */
import { listNotifications } from '#contract/portal/notifications'
import { holds, isOffice, type Permission } from '#contract/roles'
import { listMyTasks } from '#contract/portal/tasks'
import { dayOf, momentAt, formatDeadline } from './dates.ts'
import { loadLocal } from './device.ts'
import { useLanguage, useLocalize, useT } from './i18n.ts'
import { useOperation } from './query.ts'
import { useSession } from './session.tsx'

export interface PendingTask {
  key: string
  title: string
  note: string
  /** What a case is about, or which of several is due. Its title names only the procedure and state. */
  subject?: string | undefined
  act: string
  /** The path of the page for the task, or null if the task is done on paper. */
  href: string | null
  /** Whether the task is about the user's own secret vote. */
  votes: boolean
  /** The post to use for the task, if it differs from the selected one. */
  postId?: string | null
  /** The day on which it arrived. */
  since?: string | null
  /** The due date, and the time of day for limits in minutes. */
  due?: string | null
  time?: string | undefined
  /** Badge texts for severity (`grave`) and for being overdue (`late`). */
  grave?: string | undefined
  late?: string | undefined
  /** Listed first on the phone, whatever its due date. */
  urgent?: boolean
}

/**
 * The notification for members with a seat on the branch committee. A user who also holds an officer post there sees it under that post.
 */
const committeeSeatKind = 'meetings.toConfirm'

/** Specific button labels by notification kind. Other kinds get the generic label. */
const actionLabels: Record<string, 'shared.turn.toConfirm' | 'shared.turn.toCorrect'> = {
  [committeeSeatKind]: 'shared.turn.toConfirm',
  'meetings.toCorrect': 'shared.turn.toCorrect',
}

/** The query for all notifications that need action, however many newer ones exist. */
export const actionableNotificationsQuery = { query: { asking: 'true', limit: 200 } } as const

/** Notification kinds that are hidden from branch officers, because the review itself provides the same tasks. */
const reviewKinds = ['reviews.toTally', 'reviews.toAssess', 'reviews.toClose']

/** Notification kinds for which the server also lists a task. */
const kindsWithTask = /^(floating|cases)\.|toApprovePosts/

/** Returns the whole days overdue, 0 if the deadline passed earlier today, or undefined if it has not passed. */
function daysLate(due: string, time = '23:59'): number | undefined {
  if (Date.now() < Date.parse(momentAt(due, time)) + 60_000) return undefined
  return (Date.parse(dayOf(new Date())) - Date.parse(due)) / 86_400_000
}

/**
 * Returns the user's tasks and the notifications that need action.
 * @param fromRecords notification kinds to hide from branch officers, because the page already shows those tasks
 * @param away the page for tasks about floating members; defaults to the console's list
 */
export function usePendingTasks(fromRecords: readonly string[] = [], away?: string): PendingTask[] {
  const { me, post } = useSession()
  const notices = useOperation(listNotifications, actionableNotificationsQuery).data?.items ?? []
  const localize = useLocalize()
  const t = useT()
  const language = useLanguage()
  const may = (permission: Permission) => post !== null && holds(post.role, permission)
  const isOfficer = may('write:gathering')
  const isMember = may('attend:gathering')
  const hasOfficerPost = me.posts.some(({ role, organisationId }) => isOffice(role) && organisationId === post?.organisationId)
  const hiddenKinds = isOfficer ? [...reviewKinds, ...fromRecords] : []
  // Officer tasks are not shown under a member post.
  const actionable = notices.filter(
    ({ kind }) => !kindsWithTask.test(kind) && (isMember ? kind === committeeSeatKind && !hasOfficerPost : !hiddenKinds.includes(kind)),
  )
  // Only this device knows which announcements a member has opened.
  const tasks =
    useOperation(listMyTasks, {}).data?.items.filter(({ key }) => !loadLocal('tasks.seen')?.includes(`${me.accountId}${key} `)) ?? []
  const formatOverdue = (days: number | undefined) =>
    days === undefined ? undefined : t(days > 0 ? 'shared.turn.lateDays' : 'shared.turn.late', { count: days })
  return [
    ...tasks.map(({ key, kind, title, note, act, href, postId, since, due, time, grave }) => ({
      key,
      title: localize(title),
      note:
        due === null
          ? localize(note)
          : t(note.zh === '' ? 'shared.turn.due' : 'shared.turn.until', {
              note: localize(note).replace(/[。.]$/, ''),
              day: formatDeadline(due, time, language),
            }),
      subject: kind.startsWith('cases.') || href?.startsWith('/cases/') ? localize(note) : undefined,
      act: localize(act),
      href: isOfficer && kind.startsWith('floating.') ? (away ?? href) : href,
      votes: ['reviews.VOTE', 'reviews.ON_PAPER', 'assessments.appraisal.vote', 'assessments.appraisal.again'].includes(kind),
      postId,
      since,
      due,
      time,
      grave: grave && localize(grave),
      urgent: grave !== undefined || kind === 'assessments.join',
      late: formatOverdue(due === null ? undefined : daysLate(due, time)),
    })),
    ...actionable.map(({ id, kind, title, body, href }) => ({
      key: id,
      title: localize(title),
      note: localize(body),
      act: t(actionLabels[kind] ?? 'shared.turn.act'),
      href,
      votes: false,
    })),
  ]
}
