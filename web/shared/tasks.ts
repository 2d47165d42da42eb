/** 轮到您: what waits for me to act, each with the one button that does it. It goes when the thing is done. Every face shows the same. */
import { listNotifications } from '#contract/portal/notifications'
import { holds, isOffice, type Permission } from '#contract/roles'
import { listMyTasks } from '#contract/portal/tasks'
import { dayOf, momentAt, showUntil } from './dates.ts'
import { useLanguage, useLocalize, useT } from './i18n.ts'
import { useOperation } from './query.ts'
import { useSession } from './session.tsx'

export interface Turn {
  key: string
  title: string
  note: string
  act: string
  /** Where it is done, an address of the platform; null when there is only a piece of paper. */
  href: string | null
  /** It is about my own vote, which nobody but me knows of. */
  votes: boolean
  /** The post it is done in, where that is another one than the chosen. */
  postId?: string | null
  /** How grave it is, and how late, where it is. */
  grave?: string | undefined
  late?: string | undefined
}

/** What a member is asked to do with a seat in the branch committee. Whoever also holds an office there does it in that office. */
const ofSeat = 'meetings.toConfirm'

/** The word on the button, where it can be said better than “do it”. */
const acts: Record<string, 'shared.turn.toConfirm' | 'shared.turn.toCorrect'> = {
  [ofSeat]: 'shared.turn.toConfirm',
  'meetings.toCorrect': 'shared.turn.toCorrect',
}

/** Everything that waits, however much has been told since. */
export const whatWaits = { query: { asking: 'true', limit: 200 } } as const

/** Notices of these kinds ask whoever runs a branch for what is read from the review itself. */
const fromReviews = ['reviews.toTally', 'reviews.toAssess', 'reviews.toClose']

/** Whole days since the last day, 0 when its time of day has passed; undefined while there is time. */
function daysLate(due: string, time = '23:59'): number | undefined {
  if (Date.now() < Date.parse(momentAt(due, time)) + 60_000) return undefined
  return (Date.parse(dayOf(new Date())) - Date.parse(due)) / 86_400_000
}

/**
 * @param fromRecords kinds of notices that ask whoever runs a branch for what the page shows from the records anyway
 * @param away the page where what waits for members who are away is done; without it, the list of the console
 */
export function useTurns(fromRecords: readonly string[] = [], away?: string): Turn[] {
  const { me, post } = useSession()
  const notices = useOperation(listNotifications, whatWaits).data?.items ?? []
  const localize = useLocalize()
  const t = useT()
  const language = useLanguage()
  const may = (permission: Permission) => post !== null && holds(post.role, permission)
  const office = may('write:gathering')
  const member = may('attend:gathering')
  const inOffice = me.posts.some(({ role, organisationId }) => isOffice(role) && organisationId === post?.organisationId)
  const shown = office ? [...fromReviews, ...fromRecords] : []
  // What is asked of an office is not done as a member.
  const asking = notices.filter(
    ({ kind }) =>
      !kind.startsWith('floating.') && !kind.startsWith('cases.') && (member ? kind === ofSeat && !inOffice : !shown.includes(kind)),
  )
  const tasks = useOperation(listMyTasks, {}).data?.items ?? []
  const howLate = (days: number | undefined) =>
    days === undefined ? undefined : t(days > 0 ? 'shared.turn.lateDays' : 'shared.turn.late', { count: days })
  return [
    ...tasks.map(({ key, kind, title, note, act, href, postId, due, time, grave }) => ({
      key,
      title: localize(title),
      note: [
        due === null ? localize(note) : localize(note).replace(/[。.]$/, ''),
        due === null ? '' : t('shared.turn.until', { day: showUntil(due, time, language) }),
      ]
        .filter((part) => part !== '')
        .join(' · '),
      act: localize(act),
      href: office && kind.startsWith('floating.') ? (away ?? href) : href,
      votes: ['reviews.VOTE', 'reviews.ON_PAPER', 'assessments.appraisal.vote', 'assessments.appraisal.again'].includes(kind),
      postId,
      grave: grave && localize(grave),
      late: howLate(due === null ? undefined : daysLate(due, time)),
    })),
    ...asking.map(({ id, kind, title, body, href }) => ({
      key: id,
      title: localize(title),
      note: localize(body),
      act: t(acts[kind] ?? 'shared.turn.act'),
      href,
      votes: false,
    })),
  ]
}
