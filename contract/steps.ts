/**
 * What can be done with a record, as data: from which states, with which permission, and what it is called in a refusal. The platform refuses by these
 * tables and answers with each record what its reader may do now; a phone without a network computes the same from them.
 */
import type { GatheringState } from '#rules'
import { holds, type Permission, type Role } from './roles.ts'

interface Step<State extends string> {
  /** Null: it is done for oneself, whatever one's post. */
  may: Permission | null
  from: readonly State[]
  zh: string
  en: string
}
type Steps<State extends string> = Readonly<Record<string, Step<State>>>

/** Somebody in the post they act in. `isAtHome`: the record is of the very organisation of that post. */
export interface Asker {
  role: Role
  isAtHome: boolean
  /** Their own record as a member. */
  memberId: string | null
}

/** Steps that are open in this state, in the order of the table. @param allows does the caller have this permission? */
const openAt = <Name extends string, State extends string>(
  steps: Readonly<Record<Name, Step<State>>>,
  state: State,
  allows: (may: Permission | null) => boolean,
): Name[] => (Object.keys(steps) as Name[]).filter((name) => steps[name].from.includes(state) && allows(steps[name].may))

const holdsAny =
  ({ role, isAtHome }: Pick<Asker, 'role' | 'isAtHome'>) =>
  (may: Permission | null) =>
    may !== null && holds(role, may, isAtHome)

const ahead = ['PLANNED', 'NOTIFIED', 'POSTPONED'] as const

/**
 * The lifecycle of a gathering.
 *
 * PLANNED       the secretary or recorder has set time, place and agenda; nobody has been told.
 * NOTIFIED      members have been told and may ask for leave.
 * POSTPONED     told that the time changed; may be notified again or started.
 * IN_PROGRESS   the roster of the day is fixed; roll-call and sign-in are open.
 * DRAFT_MINUTES the record is written; roll-call may still be corrected.
 * CONFIRMED     a second person has confirmed; only amendments from now on.
 * ARCHIVED      filed.
 * CANCELLED     called off with a reason; never counts.
 */
export const gatheringSteps = {
  plan: { may: 'write:gathering', from: ahead, zh: '修改安排', en: 'change the plan' },
  notify: { may: 'write:gathering', from: ['PLANNED', 'POSTPONED'], zh: '发通知', en: 'notify' },
  start: { may: 'write:gathering', from: ahead, zh: '开始', en: 'start' },
  takeBack: { may: 'write:gathering', from: ['IN_PROGRESS'], zh: '收回“开始”', en: 'take back the start' },
  callRoll: { may: 'write:gathering', from: ['IN_PROGRESS', 'DRAFT_MINUTES'], zh: '点名', en: 'call the roll' },
  leave: { may: 'attend:gathering', from: ['NOTIFIED', 'POSTPONED', 'IN_PROGRESS'], zh: '请假', en: 'ask for leave' },
  answer: { may: 'attend:gathering', from: ['NOTIFIED', 'POSTPONED'], zh: '回复通知', en: 'answer the notice' },
  signIn: { may: 'attend:gathering', from: ['IN_PROGRESS'], zh: '签到', en: 'sign in' },
  contribute: {
    may: 'attend:gathering',
    from: ['NOTIFIED', 'POSTPONED', 'IN_PROGRESS', 'DRAFT_MINUTES', 'CONFIRMED'],
    zh: '发言',
    en: 'contribute',
  },
  record: { may: 'write:gathering', from: ['IN_PROGRESS', 'DRAFT_MINUTES'], zh: '写记录', en: 'write the record' },
  sign: { may: 'attend:gathering', from: ['DRAFT_MINUTES'], zh: '签名', en: 'sign' },
  check: { may: 'check:gathering', from: ['DRAFT_MINUTES'], zh: '检查记录', en: 'check the record' },
  confirm: { may: 'confirm:gathering', from: ['DRAFT_MINUTES'], zh: '确认', en: 'confirm' },
  giveBack: { may: 'confirm:gathering', from: ['DRAFT_MINUTES'], zh: '退回记录', en: 'give the record back' },
  archive: { may: 'archive:gathering', from: ['CONFIRMED'], zh: '归档', en: 'archive' },
  cancel: { may: 'write:gathering', from: ahead, zh: '取消', en: 'cancel' },
  postpone: { may: 'write:gathering', from: ahead, zh: '延期', en: 'postpone' },
  amend: { may: 'amend:gathering', from: ['CONFIRMED', 'ARCHIVED'], zh: '更正', en: 'amend' },
} as const satisfies Steps<GatheringState>

export type GatheringStep = keyof typeof gatheringSteps
export const gatheringStepNames = Object.keys(gatheringSteps) as [GatheringStep, ...GatheringStep[]]

/** Can this step be taken there, by whoever may? */
export const isPossible = (step: GatheringStep, state: GatheringState): boolean =>
  (gatheringSteps[step].from as readonly GatheringState[]).includes(state)

interface Attended {
  state: GatheringState
  hostId: string | null
  roster: readonly { memberId: string; state: string }[]
  signatures: readonly { as: string }[]
}

/** What somebody may do with a gathering now, in the order of the table. @param confirms is it their turn to confirm the record? */
export function gatheringMay({ state, hostId, roster, signatures }: Attended, asker: Asker, confirms: boolean): GatheringStep[] {
  const own = roster.find(({ memberId }) => memberId === asker.memberId)
  const isAwaited = own !== undefined && !own.state.startsWith('PRESENT')
  const hosts = hostId !== null && hostId === asker.memberId && !signatures.some(({ as }) => as === 'HOST')
  const forThem: Partial<Record<GatheringStep, boolean>> = {
    leave: isAwaited,
    answer: isAwaited,
    signIn: isAwaited,
    contribute: own !== undefined,
    sign: hosts,
    confirm: confirms,
    giveBack: confirms,
  }
  return openAt(gatheringSteps, state, holdsAny(asker)).filter((step) => forThem[step] ?? true)
}

export type ReviewState = 'PREPARING' | 'RATING' | 'OPINION' | 'CLOSED'

/**
 * The review of a branch for a year.
 *
 * PREPARING  the meeting is prepared: study, talks, opinions of others, everybody's own look at themselves.
 * RATING     the roster is fixed; members write about themselves and put their ballots in the box, paper is tallied.
 * OPINION    the box was opened and emptied; the organisation writes grade and opinion of each.
 * CLOSED     each member has a letter; only amendments from now on.
 */
export const reviewSteps = {
  prepare: { may: 'write:review', from: ['PREPARING', 'RATING', 'OPINION'], zh: '改会前准备', en: 'change the preparation' },
  open: { may: 'decide:review', from: ['PREPARING'], zh: '开始评议', en: 'open the ratings' },
  assess: { may: null, from: ['PREPARING', 'RATING'], zh: '写自评', en: 'write a self-assessment' },
  cast: { may: null, from: ['RATING'], zh: '投票', en: 'cast a ballot' },
  tally: { may: 'write:review', from: ['RATING', 'OPINION'], zh: '录入票数', en: 'enter tallies' },
  count: { may: 'decide:review', from: ['RATING'], zh: '计票', en: 'count' },
  opine: { may: 'assess:member', from: ['OPINION'], zh: '写评定意见', en: 'write an opinion' },
  close: { may: 'decide:review', from: ['OPINION'], zh: '结束评议', en: 'close the review' },
  amend: { may: 'assess:member', from: ['CLOSED'], zh: '更正', en: 'amend' },
} as const satisfies Steps<ReviewState>

export type ReviewStep = keyof typeof reviewSteps
export const reviewStepNames = Object.keys(reviewSteps) as [ReviewStep, ...ReviewStep[]]

/** What somebody who runs it may do with a review now. */
export const reviewMay = (state: ReviewState, asker: Omit<Asker, 'memberId'>): ReviewStep[] => openAt(reviewSteps, state, holdsAny(asker))

/** What whoever is reviewed may do for themselves now. */
export const reviewedMay = (state: ReviewState): ReviewStep[] => openAt(reviewSteps, state, (may) => may === null)
