/**
 * The state machine of a floating member's (流动党员) registration. Every action on a registration is a step in this table.
 *
 * - REGISTERED_OUT 已登记: the destination and contact person are recorded; there is no pass yet.
 * - PASS_ISSUED 已发证: the home committee has issued the pass; the member has not reported to a host.
 * - REPORTED_IN 已报到: a host has accepted the member, which co-signs the pass.
 * - ASSIGNED 已编入: the member is assigned to one of the host's branches or groups.
 * - PARTICIPATING 参加活动: the member has attended there at least once, or has reported to a host outside the platform.
 * - MOVED 已变更地点: the member has moved, keeps the pass and must report to a new host.
 * - LOST_CONTACT 失联: tracing has failed and the pass is suspended. If found, the member continues as after a move.
 * - RETURNED 已返回: the member is home, and the pass is inspected and closed.
 * - CLOSED 已办结: the registration is finished, or the membership was transferred.
 */
import type { LocalizedText } from '../rule.ts'

export const floatStates = [
  'REGISTERED_OUT',
  'PASS_ISSUED',
  'REPORTED_IN',
  'ASSIGNED',
  'PARTICIPATING',
  'MOVED',
  'LOST_CONTACT',
  'RETURNED',
  'CLOSED',
] as const
export type FloatState = (typeof floatStates)[number]

/**
 * The actor of a step: 流出地党支部, 流出地基层党委, 流入地 or 本人. `RECORD` means that the host's attendance record triggers the step.
 */
export type FloatSide = 'HOME' | 'HOME_COMMITTEE' | 'HOST' | 'MEMBER' | 'RECORD'

/** Input fields of a step besides its date, named as in the API. */
export type FloatField = 'branchId' | 'destination' | 'how' | 'kind' | 'note'

/** Null if no pass was issued. */
export type PassState = 'ACTIVE' | 'SUSPENDED' | 'REVOKED' | 'EXPIRED' | 'CLOSED' | null

export interface FloatStep extends LocalizedText {
  from: readonly FloatState[]
  /** The next state. If absent, the state does not change. */
  to?: FloatState
  by: readonly FloatSide[]
  /** Input fields: the error message for a required field, or `true` for an optional one. */
  asks?: Partial<Record<FloatField, LocalizedText | true>>
  /**
   * Allows a date before the departure. `ALWAYS`: any such date, for facts learned late. `FROM_TODAY`: today or later, for documents that
   * the member takes along.
   */
  before?: 'ALWAYS' | 'FROM_TODAY'
  /** The user who registered the departure must not take this step. */
  notRegistrar?: true
  /** The pass states that allow the step, and the error message for other states. */
  needs?: LocalizedText & { pass: readonly PassState[] }
  /** The pass state after the step. */
  pass?: 'ACTIVE' | 'SUSPENDED' | 'REVOKED' | 'CLOSED'
  /** The step ends the host's responsibility. */
  leavesHost?: true
  /** The step cannot be undone, so the user must confirm it. */
  final?: true
}

const awayStates: readonly FloatState[] = ['REGISTERED_OUT', 'PASS_ISSUED', 'REPORTED_IN', 'ASSIGNED', 'PARTICIPATING', 'MOVED']
const openStates: readonly FloatState[] = [...awayStates, 'LOST_CONTACT']
const hostedStates: readonly FloatState[] = ['REPORTED_IN', 'ASSIGNED', 'PARTICIPATING']

/** Returns whether the member is still away, which includes lost contact. */
export const isAway = (state: FloatState): boolean => openStates.includes(state)
/** Returns whether a host is responsible for the member. */
export const isHosted = (state: FloatState): boolean => hostedStates.includes(state)

/** Shared settings of the committee's steps on an issued pass. */
const passDecision = {
  by: ['HOME_COMMITTEE'],
  asks: { note: { zh: '请输入原因（党员本人可见）。', en: 'Enter a reason (visible to the member).' } },
  before: 'FROM_TODAY',
} as const satisfies Partial<FloatStep>
const passEndedMessage: LocalizedText = { zh: '该活动证已收回或停用，请重新发证。', en: 'This pass is no longer valid. Issue a new one.' }

const steps = {
  // If a pass exists, this renews it and ends the old one.
  ISSUE: {
    zh: '发证',
    en: 'issue the pass',
    from: awayStates,
    by: ['HOME_COMMITTEE'],
    before: 'FROM_TODAY',
    notRegistrar: true,
    needs: {
      pass: [null, 'ACTIVE', 'EXPIRED', 'REVOKED', 'CLOSED'],
      zh: '活动证已暂停，请先恢复或收回。',
      en: 'The pass is suspended. Resume or revoke it first.',
    },
  },
  SUSPEND: {
    zh: '暂停活动证',
    en: 'suspend the pass',
    from: openStates,
    ...passDecision,
    needs: { pass: ['ACTIVE'], ...passEndedMessage },
    pass: 'SUSPENDED',
  },
  RESUME: {
    zh: '恢复活动证',
    en: 'resume the pass',
    from: awayStates,
    ...passDecision,
    needs: { pass: ['SUSPENDED'], ...passEndedMessage },
    pass: 'ACTIVE',
  },
  REVOKE: {
    zh: '收回活动证',
    en: 'revoke the pass',
    from: openStates,
    ...passDecision,
    needs: { pass: ['ACTIVE', 'SUSPENDED'], ...passEndedMessage },
    pass: 'REVOKED',
    final: true,
  },
  REPORT_IN: {
    zh: '报到',
    en: 'report in',
    from: ['PASS_ISSUED', 'MOVED'],
    to: 'REPORTED_IN',
    by: ['HOST', 'MEMBER'],
    needs: {
      pass: ['ACTIVE'],
      zh: '活动证已暂停、收回或到期，无法报到，请联系流出地支部。',
      en: 'Cannot report in with a suspended, revoked or expired pass. Contact your home branch.',
    },
  },
  // A host outside the platform takes no steps, so the home side records what that host confirms. It accepts paper, so no pass is needed.
  REPORT_OUTSIDE: {
    zh: '登记外地报到',
    en: 'record arrival elsewhere',
    from: ['REGISTERED_OUT', 'PASS_ISSUED', 'MOVED'],
    to: 'PARTICIPATING',
    by: ['HOME', 'MEMBER'],
    asks: { note: { zh: '请输入流入地党组织名称。', en: 'Enter the host’s name.' } },
    needs: { pass: [null, 'ACTIVE', 'EXPIRED'], ...passEndedMessage },
  },
  ATTEND_OUTSIDE: {
    zh: '登记外地活动',
    en: 'record attendance elsewhere',
    from: ['PARTICIPATING'],
    by: ['HOME'],
    asks: { kind: { zh: '请选择活动类型。', en: 'Select a type.' }, note: { zh: '请输入活动主题。', en: 'Enter the title.' } },
  },
  TAKE_PART: { zh: '参加活动', en: 'attend', from: ['ASSIGNED'], to: 'PARTICIPATING', by: ['RECORD'] },
  CERTIFY: { zh: '开具证明信', en: 'issue membership letter', from: ['REGISTERED_OUT'], by: ['HOME'], before: 'FROM_TODAY' },
  // `branchId` defaults to the branch that takes the step.
  ASSIGN: { zh: '编入支部', en: 'assign to a branch', from: hostedStates, to: 'ASSIGNED', by: ['HOST'], asks: { branchId: true } },
  CONTACT: {
    zh: '联系',
    en: 'record contact',
    from: openStates,
    by: ['HOME', 'HOST'],
    asks: { how: { zh: '请选择联系方式。', en: 'Select a contact method.' } },
    before: 'ALWAYS',
  },
  REPORT_BACK: {
    zh: '汇报',
    en: 'submit report',
    from: openStates,
    by: ['HOME', 'MEMBER'],
    asks: { note: { zh: '请输入汇报内容。', en: 'Enter your report.' } },
  },
  MOVE: {
    zh: '变更地点',
    en: 'change location',
    from: ['PASS_ISSUED', ...hostedStates],
    to: 'MOVED',
    by: ['HOME', 'HOST', 'MEMBER'],
    asks: { destination: { zh: '请输入新地点。', en: 'Enter the new location.' } },
    leavesHost: true,
  },
  FIND: {
    zh: '恢复联系',
    en: 'restore contact',
    from: ['LOST_CONTACT'],
    to: 'MOVED',
    by: ['HOME', 'HOST'],
    asks: { destination: true, note: { zh: '请输入恢复联系经过。', en: 'Describe how contact was restored.' } },
    pass: 'ACTIVE',
  },
  RETURN: {
    zh: '返回查验',
    en: 'confirm return',
    from: openStates,
    to: 'RETURNED',
    by: ['HOME'],
    asks: { note: true },
    pass: 'CLOSED',
    leavesHost: true,
    final: true,
  },
  LOSE: {
    zh: '认定失联',
    en: 'declare contact lost',
    from: awayStates,
    to: 'LOST_CONTACT',
    by: ['HOME'],
    asks: { note: { zh: '请输入查找经过。', en: 'Describe the search.' } },
    before: 'ALWAYS',
    pass: 'SUSPENDED',
    leavesHost: true,
    final: true,
  },
  CLOSE: {
    zh: '办结',
    en: 'close',
    from: ['RETURNED', 'LOST_CONTACT'],
    to: 'CLOSED',
    by: ['HOME'],
    asks: { note: true },
    pass: 'CLOSED',
    final: true,
  },
} as const satisfies Record<string, FloatStep>

export type FloatAction = keyof typeof steps
export const floatSteps: Readonly<Record<FloatAction, FloatStep>> = steps
export const floatActions = Object.keys(steps) as [FloatAction, ...FloatAction[]]

/** Returns whether another person must take the step. Users cannot take such a step on their own registration, whatever their post. */
export const requiresOtherPerson = (action: FloatAction): boolean => !floatSteps[action].by.includes('MEMBER')

export const floatStateLabels: Record<FloatState, LocalizedText> = {
  REGISTERED_OUT: { zh: '已登记外出', en: 'registered' },
  PASS_ISSUED: { zh: '已发证，待报到', en: 'pass issued, awaiting arrival' },
  REPORTED_IN: { zh: '已报到，待编入', en: 'reported in, awaiting assignment' },
  ASSIGNED: { zh: '已编入支部', en: 'assigned' },
  PARTICIPATING: { zh: '参加流入地活动', en: 'active at host organisation' },
  MOVED: { zh: '已变更地点，待报到', en: 'moved, awaiting arrival' },
  LOST_CONTACT: { zh: '失去联系', en: 'contact lost' },
  RETURNED: { zh: '已返回', en: 'returned' },
  CLOSED: { zh: '已办结', en: 'closed' },
}

/** The fields of a registration that decide which steps are allowed. */
export interface RegistrationStatus {
  state: FloatState
  passState: PassState
}

export interface FloatTransition {
  /** The side that takes the step. */
  side: FloatSide
  state: FloatState
  pass: NonNullable<FloatStep['pass']> | null
}

/** Returns a step's result, or undefined if the current state or these sides do not allow it. */
export function findFloatTransition(
  { state, passState }: RegistrationStatus,
  action: FloatAction,
  sides: readonly FloatSide[],
): FloatTransition | undefined {
  const { from, to = state, by, pass = null, needs } = floatSteps[action]
  const side = sides.find((each) => by.includes(each))
  if (side === undefined || !from.includes(state) || needs?.pass.includes(passState) === false) return undefined
  const hasPass = passState === 'ACTIVE' || passState === 'SUSPENDED' || passState === 'EXPIRED'
  return { side, state: stateAfter(action, state, to, hasPass), pass: hasPass ? pass : null }
}

/** Only the first pass changes the state; a renewal does not. A member who is found again without a pass returns to REGISTERED_OUT. */
function stateAfter(action: FloatAction, state: FloatState, to: FloatState, hasPass: boolean): FloatState {
  if (action === 'ISSUE' && state === 'REGISTERED_OUT') return 'PASS_ISSUED'
  return action === 'FIND' && !hasPass ? 'REGISTERED_OUT' : to
}

/** Lists the steps that these sides may take now, in table order. */
export const allowedFloatActions = (status: RegistrationStatus, sides: readonly FloatSide[]): FloatAction[] =>
  floatActions.filter((action) => findFloatTransition(status, action, sides) !== undefined)
