/**
 * Where things are on the phone, beside 今天: what stands under the third tab, on 办事 and in the three groups of 我. A page that a new system brings is one
 * line here; the search on 办事 finds it too.
 */
import { holds, isOffice } from '#contract/roles'
import type { Session } from '../shared/session.tsx'
import { may } from './party-life/meetings/meeting/gathering.ts'
import { thisYear } from './ui/days.ts'

/** The groups of 我: my life as a member, my account and this phone, how the app tells and shows me things. */
export const groups = ['life', 'account', 'looks'] as const
export type Group = (typeof groups)[number]

type Who = Pick<Session, 'me' | 'post'>

interface Place {
  at: Group | 'branch' | 'services'
  href: string
  /** Key of its words. */
  name: string
  shown?: (who: Who) => boolean
}

const isMember = ({ me }: Who) => me.member !== null
const takesPart = ({ me }: Who) => me.posts.some(({ role }) => role === 'EXPERT' || holds(role, 'answer:assessment', true))
const writes = ({ post }: Who) => may(post, 'write:gathering')
const keepsMembers = ({ post }: Who) => may(post, 'take:case') && may(post, 'read:member')

const places = (who: Who): readonly Place[] => [
  { at: 'branch', href: '/year', name: 'mobile.year.title', shown: ({ post }) => may(post, 'read:plan') },
  { at: 'branch', href: '/members', name: 'mobile.members.title', shown: writes },
  { at: 'branch', href: '/dues/book', name: 'mobile.dues.book', shown: ({ post }) => may(post, 'keep:dues', post?.organisationId) },
  { at: 'branch', href: '/admissions', name: 'mobile.admission.title', shown: ({ post }) => may(post, 'read:member') },
  { at: 'branch', href: '/organisation/cases/transfer', name: 'mobile.members.transfers', shown: keepsMembers },
  { at: 'branch', href: '/organisation/cases/standing', name: 'mobile.members.changes', shown: keepsMembers },
  { at: 'branch', href: '/organisation/cases/election', name: 'mobile.members.elections', shown: keepsMembers },
  { at: 'branch', href: '/groups', name: 'shared.groups.title', shown: ({ post }) => post?.role === 'BRANCH_SECRETARY' },
  { at: 'branch', href: '/assessed', name: 'mobile.assessed', shown: ({ post }) => may(post, 'answer:assessment', post?.organisationId) },
  { at: 'branch', href: '/reviews/branch', name: 'mobile.reviews.title', shown: ({ post }) => may(post, 'write:review') },
  { at: 'branch', href: '/organisation/cases', name: 'mobile.services.ofOrganisation', shown: ({ post }) => may(post, 'take:case') },
  { at: 'branch', href: '/roster', name: 'mobile.desk.roster', shown: ({ post }) => may(post, 'handle:case') },
  { at: 'branch', href: '/study/questions', name: 'mobile.study.questions', shown: ({ post }) => post !== null && isMember(who) },
  { at: 'services', href: `/agencies?in=${who.post?.county ?? who.me.member?.county ?? ''}`, name: 'mobile.agencies.title' },
  { at: 'services', href: '/snap', name: 'shared.snap' },
  { at: 'services', href: '/halls', name: 'mobile.halls.title' },
  { at: 'services', href: '/floating', name: 'mobile.floating.title', shown: isMember },
  { at: 'life', href: '/me/attendance', name: 'mobile.attendance.title', shown: isMember },
  { at: 'life', href: '/study', name: 'mobile.study.title' },
  { at: 'life', href: '/reviews', name: 'mobile.reviews.mine', shown: isMember },
  { at: 'life', href: '/dues', name: 'mobile.dues.mine', shown: isMember },
  { at: 'life', href: '/assessing', name: 'mobile.assessing', shown: takesPart },
  { at: 'life', href: '/pass', name: 'mobile.pass.title', shown: isMember },
  { at: 'life', href: '/floating/hosts', name: 'mobile.floating.hosts.title', shown: isMember },
  { at: 'life', href: `/floating/year/${thisYear()}`, name: 'mobile.floating.year.title', shown: isMember },
  { at: 'life', href: '/services/transfer', name: 'mobile.members.ownTransfer', shown: isMember },
  { at: 'life', href: '/me/admission', name: 'mobile.admission.mine' },
  { at: 'life', href: '/me/record', name: 'mobile.mine.record', shown: isMember },
  { at: 'account', href: '/me/devices', name: 'mobile.devices.title' },
  { at: 'account', href: '/me/phone', name: 'mobile.newPhone.title' },
  { at: 'account', href: '/me/password', name: 'shared.signIn.password' },
  { at: 'account', href: '/me/looked-at', name: 'mobile.looked.title' },
  { at: 'account', href: '/agreements', name: 'shared.agreements.title', shown: ({ me }) => me.posts.some(({ role }) => isOffice(role)) },
  { at: 'account', href: '/sync', name: 'mobile.sync.title' },
  { at: 'account', href: '/carry', name: 'mobile.carry.outTitle' },
  { at: 'account', href: '/carry/others', name: 'mobile.carry.othersTitle' },
  { at: 'looks', href: '/notices', name: 'mobile.notices.title' },
  { at: 'looks', href: '/me/reminders', name: 'mobile.reminders.title' },
  { at: 'looks', href: '/me/calendar', name: 'mobile.calendar.title' },
]

/** What this person finds there; everywhere without `at`. */
export const placesFor = (who: Who, at?: Place['at']): Place[] =>
  places(who).filter((place) => (at === undefined || place.at === at) && (place.shown?.(who) ?? true))

/** The third tab follows the post: 支部 for members and who looks after a branch, 办件 for an office, 考核 for an expert, 全省 and the like for who looks after many, 身边 for residents. */
export function workOf({ me, post }: Who): { href: string; icon: 'people' | 'list'; name: string } | undefined {
  if (may(post, 'score:assessment', post?.organisationId)) return { href: '/sessions', icon: 'list', name: 'assessment' }
  if (may(post, 'handle:case')) return { href: '/desk', icon: 'list', name: 'desk' }
  if (may(post, 'read:duty') && !writes({ me, post }) && !may(post, 'attend:gathering'))
    return {
      href: '/below',
      icon: 'people',
      name: post?.county.endsWith('0000') ? 'province' : post?.county.endsWith('00') ? 'prefecture' : 'below',
    }
  // A resident has no branch, and neither has a post that only looks after the system.
  const branch = me.member !== null || writes({ me, post }) || may(post, 'attend:gathering') || may(post, 'read:gathering')
  return branch
    ? { href: '/meetings', icon: 'people', name: 'branch' }
    : post === null
      ? { href: '/near', icon: 'people', name: 'near' }
      : undefined
}
