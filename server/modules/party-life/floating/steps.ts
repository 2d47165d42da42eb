/** Executes registration steps and their side effects. Actors, transitions and required fields are defined by `floatSteps` in the rules. */
import { randomUUID } from 'node:crypto'
import type { z } from 'zod'
import type * as contract from '#contract/party-life/floating'
import { findNode } from '#modules/directory/organisations'
import {
  domainError,
  type Context,
  DomainError,
  hashOf,
  insert,
  assertState,
  type Node,
  Scope,
  checkIdempotency,
  type Services,
  sql,
  type TableInput,
  update,
  validationError,
} from '#platform'
import {
  formatDayWithYear,
  addMonths,
  citationOf,
  ruleInteger,
  dayOf,
  departureAdvice,
  type FloatAction,
  type FloatField,
  type FloatTransition,
  type FloatSide,
  floatStateLabels,
  findFloatTransition,
  floatSteps,
  untriedTracingMethods,
  minTracingMethods,
} from '#rules'
import { isBranch } from '#rules/branches'
import { notifyRegistrationStep } from './notifications.ts'
import { parseName, recordOutsideAttendance } from './outsideHosts.ts'
import { isShortAbsence } from './parties.ts'
import { coSign, issuePass, generatePassNumber, updatePassState } from './passes.ts'
import { invalidateLetters, recordRegistrationEvent, refreshDeadlines, type StoredRegistration, withoutHost } from './rows.ts'
import { grantGuestPosts } from './guestAccess.ts'

/** A step's input. `hostId` is set only when members report in themselves. */
export type StepInput = z.output<typeof contract.StepInput> & { hostId?: string | null }
/** New values of registration columns, by column name. */
type Changes = TableInput<'floating.registration'>

/**
 * Returns whether this step was already recorded.
 * @throws DomainError ID_TAKEN if the id belongs to a different step
 */
export async function isStepRecorded(ctx: Context, county: string, stepId: string, hash: Buffer): Promise<boolean> {
  const existing = await ctx.find(sql<{ contentHash: Buffer }>`
    select content_hash from floating.entry where county = ${county} and id = ${stepId}`)
  return checkIdempotency(existing, {}, { contentHash: hash }) !== undefined
}

/** A history entry. Automatic steps have no `id` or `hash`. */
interface Entry {
  id?: string
  action: FloatAction
  on: string
  side: FloatSide
  how?: string | null
  note?: string
  /** For a letter of membership: the issuing branch, and the code by which a host looks it up. */
  letter?: { of: string; code: string } | undefined
  hash?: Buffer
}

/**
 * Adds a step to the history, and updates the registration and its deadlines. All steps go through this function.
 * @param changes omit if a SECURITY DEFINER function has already written them
 * @returns the updated registration
 */
export async function recordStep(
  ctx: Context,
  { county, id }: Pick<StoredRegistration, 'county' | 'id'>,
  { id: entryId = randomUUID(), action, on, side, how, note = '', letter, hash = Buffer.alloc(0) }: Entry,
  changes?: Changes,
): Promise<StoredRegistration> {
  const step = { registrationId: id, action, onDay: on, side, how: how ?? undefined, note, letterOf: letter?.of, letterCode: letter?.code }
  const byName = ctx.caller.account?.name ?? ''
  await ctx.query(insert('floating.entry', { county, id: entryId, ...step, byName, contentHash: hash }))
  if (changes !== undefined) await ctx.query(update('floating.registration', { county, id }, changes))
  return refreshDeadlines(ctx, { county, id })
}

/**
 * Emits the step's event and notifies the parties.
 * @param hostId the host that the member joins or leaves
 */
export async function announceStep(
  ctx: Context,
  stored: StoredRegistration,
  { id, action, note }: { id: string; action: FloatAction; note: string },
  { hostId, branches = [] }: { hostId: string | null; branches?: (string | null)[] },
): Promise<void> {
  recordRegistrationEvent(ctx, stored, 'floating.registration.stepped', { action, branches: branches.filter((each) => each !== null) })
  await notifyRegistrationStep(ctx, stored, { stepId: id, action, note, hostId })
}

const absence = { record: { zh: '该外出登记', en: 'this registration' }, states: floatStateLabels }

/**
 * Returns the transition for a step taken by one of these sides.
 * @throws DomainError WRONG_STATE with the reason why the step is not allowed
 */
export function getTransition(
  status: Parameters<typeof findFloatTransition>[0],
  action: FloatAction,
  sides: readonly FloatSide[],
): FloatTransition {
  const transition = findFloatTransition(status, action, sides)
  if (transition !== undefined) return transition
  const { by, needs, ...step } = floatSteps[action]
  if (!sides.some((side) => by.includes(side))) {
    throw domainError('WRONG_STATE', `您所在一方无权办理“${step.zh}”。`, `“${step.en}” is handled by another party.`)
  }
  assertState(absence, step, status.state)
  throw new DomainError('WRONG_STATE', needs && { sentence: { zh: needs.zh, en: needs.en } })
}

/**
 * Checks that a date is between `notBefore` and today.
 * @throws DomainError DATES_DISAGREE
 */
export function assertStepDate(ctx: Context, on: string, notBefore: string): void {
  if (on > dayOf(ctx.now)) throw validationError('DATES_DISAGREE', 'body.on', '日期不能晚于今天。', 'The date cannot be in the future.')
  if (on < notBefore)
    throw validationError('DATES_DISAGREE', 'body.on', `日期不能早于${notBefore}。`, `The date cannot be before ${notBefore}.`)
}

/**
 * Checks that the step's required fields are filled in.
 * @throws DomainError INVALID, EVIDENCE_NEEDED
 */
function assertRequiredFields(input: StepInput): void {
  for (const [field, requirement] of Object.entries(floatSteps[input.action].asks ?? {})) {
    const value = input[field as FloatField]
    if (requirement === true || (value ?? '') !== '') continue
    throw validationError(field === 'note' ? 'EVIDENCE_NEEDED' : 'INVALID', `body.${field}`, requirement.zh, requirement.en)
  }
}

interface StepContext {
  ctx: Context
  services: Services
  stored: StoredRegistration
  /** The acting organisation. For a member's own step, the home branch. */
  node: Node
  id: string
  input: StepInput
}

/** What a validated step writes in addition to the new state. */
interface Effect {
  changes?: Changes
  note?: string
  letter?: Entry['letter']
  /** The host or host branch where the member takes part from now on. */
  place?: Node
}

const latest = (one: string | null, other: string) => (one !== null && one > other ? one : other)
const contactChanges = ({ stored: { lastContactOn }, input: { on } }: StepContext) => ({ lastContactOn: latest(lastContactOn, on) })

const effects: Partial<Record<FloatAction, (stepContext: StepContext) => Effect | Promise<Effect>>> = {
  ISSUE: async ({ ctx, services, stored, node, id, input: { on } }) => ({
    note: node.name,
    changes: { issuedOn: on, validUntil: await issuePass(ctx, services.secrets, node, stored, id, on) },
  }),
  async REPORT_IN({ ctx, stored, input: { on, hostId = null } }) {
    const host = await getAcceptingHost(ctx, hostId)
    await coSign(ctx, stored, host, on)
    return { note: host.name, place: host, changes: { hostCounty: host.county, hostId: host.id, hostPath: host.path, reportedOn: on } }
  },
  REPORT_OUTSIDE({ ctx, stored, input: { on, note } }) {
    assertStepDate(ctx, on, stored.movedOn ?? stored.outOn)
    return { changes: { outsideHost: parseName(note), reportedOn: on } }
  },
  async ATTEND_OUTSIDE({ ctx, stored, input }) {
    assertStepDate(ctx, input.on, stored.reportedOn ?? stored.outOn)
    await recordOutsideAttendance(ctx, stored, input)
    return { changes: { lastTookPartOn: latest(stored.lastTookPartOn, input.on) } }
  },
  CERTIFY: async ({ ctx, stored, input: { on } }) => ({
    note: await nextLetterNumber(ctx, stored, on),
    letter: { of: stored.homeId, code: `Z${generatePassNumber(stored.county)}` },
  }),
  async ASSIGN({ ctx, stored, node, input }) {
    const branch = await getAssignableBranch(ctx, node, stored, input)
    return { place: branch, changes: { branchId: branch.id, branchPath: branch.path, groupId: input.groupId, guestPostId: null } }
  },
  CONTACT: (stepContext) => ({ changes: contactChanges(stepContext) }),
  REPORT_BACK: (stepContext) => ({
    changes: { lastReportOn: latest(stepContext.stored.lastReportOn, stepContext.input.on), ...contactChanges(stepContext) },
  }),
  MOVE: ({ input: { on } }) => ({ changes: { movedOn: on, contentHash: Buffer.alloc(0) } }),
  FIND: (stepContext) => ({ changes: { lostSince: null, movedOn: stepContext.input.on, ...contactChanges(stepContext) } }),
  async LOSE({ ctx, stored, input: { on } }) {
    await assertSearchedEnough(ctx, stored)
    // The member may be found somewhere other than the place in the letter.
    await invalidateLetters(ctx, stored)
    return { changes: { lostSince: on } }
  },
  CLOSE({ stored, input: { on } }) {
    if (stored.state === 'LOST_CONTACT') assertLostLongEnough(stored, on)
    return {}
  },
}

/**
 * Executes a step as one of these sides. Idempotent.
 * @throws DomainError WRONG_STATE, ID_TAKEN, DATES_DISAGREE; depending on the step also INVALID, EVIDENCE_NEEDED, KIND_NOT_APPLICABLE,
 * ISSUER_KEY_NEEDED
 */
export async function takeStep(stepContext: StepContext, sides: readonly FloatSide[]): Promise<void> {
  const { ctx, services, stored, id, input } = stepContext
  const { county, outOn } = stored
  const { action, on, how, destination } = input
  const { before, leavesHost = false, asks } = floatSteps[action]
  const hash = hashOf([stored.id, input])
  if (await isStepRecorded(ctx, county, id, hash)) return
  const transition = getTransition(stored, action, sides)
  const today = dayOf(ctx.now)
  assertStepDate(ctx, on, before === 'ALWAYS' ? '1990-01-01' : before === 'FROM_TODAY' && today < outOn ? today : outOn)
  assertRequiredFields(input)
  const { changes, note = input.note, letter, place } = (await effects[action]?.(stepContext)) ?? {}
  const written = { ...changes, ...(asks?.destination !== undefined && destination) }
  const changesPlacement = leavesHost || place !== undefined
  if (changesPlacement) await endGuestPost(ctx, services, stored)
  const entry = { id, action, on, side: transition.side, how, note, letter, hash }
  if (leavesHost && transition.side === 'HOST') {
    // Write the other changes first, because the host loses access once it releases the member.
    await recordStep(ctx, stored, entry, written)
    await ctx.get(sql`select floating.let_go(${county}, ${stored.id}, ${on})`)
  } else {
    await recordStep(ctx, stored, entry, { ...written, ...(leavesHost && withoutHost), state: transition.state })
  }
  if (place !== undefined) await grantGuestPosts(ctx, services, [stored.memberId])
  await updatePassState(ctx, stored, transition, note)
  const hostId = place?.id ?? stored.branchId ?? stored.hostId
  // `branches` are the branches whose rosters gain or lose the member.
  await announceStep(ctx, stored, { id, action, note }, { hostId, branches: changesPlacement ? [stored.branchId, place?.id ?? null] : [] })
}

/**
 * Allocates the branch's next letter number for the year.
 * @throws DomainError WRONG_STATE if the absence needs a pass
 */
async function nextLetterNumber(ctx: Context, stored: StoredRegistration, on: string): Promise<string> {
  if (!isShortAbsence(stored)) throw new DomainError('WRONG_STATE', { sentence: departureAdvice(stored, stored.county).sentence })
  const year = Number(on.slice(0, 4))
  const { last } = await ctx.get(sql<{ last: number }>`
    insert into floating.letter_count as c (county, organisation_id, year, last) values (${stored.county}, ${stored.homeId}, ${year}, 1)
    on conflict (county, organisation_id, year) do update set last = c.last + 1 returning last`)
  return `〔${year}〕第${last}号`
}

/**
 * Checks that enough search methods were tried before contact is declared lost. Source: FLOW-LOOK.
 * @throws DomainError EVIDENCE_NEEDED
 */
async function assertSearchedEnough(ctx: Context, { county, id }: StoredRegistration): Promise<void> {
  const rows = await ctx.query(sql<{ how: string }>`
    select distinct how from floating.entry where county = ${county} and registration_id = ${id} and action = 'CONTACT' and how <> 'TALK'`)
  const minMethods = minTracingMethods({ on: dayOf(ctx.now), at: county })
  const untried = untriedTracingMethods(rows.map(({ how }) => how))
  if (rows.length >= minMethods) return
  throw validationError(
    'EVIDENCE_NEEDED',
    'body.note',
    `认定失联前须至少通过${minMethods}种方式查找并写明经过。尚未采用：${untried.map(({ zh }) => zh).join('；')}。`,
    `Record at least ${minMethods} search methods first. Not yet tried: ${untried.map(({ en }) => en).join('; ')}.`,
  )
}

/**
 * Checks that contact has been lost for the required number of months. Source: MEM-LOST-SUSPEND.
 * @throws DomainError WRONG_STATE
 */
function assertLostLongEnough({ county, lostSince }: StoredRegistration, on: string): void {
  const due = addMonths(lostSince ?? on, ruleInteger('MEM-LOST-SUSPEND', 'months', { on: lostSince ?? on, at: county }))
  if (on >= due) return
  throw domainError(
    'WRONG_STATE',
    `自${formatDayWithYear(lostSince ?? on).zh}失去联系，${formatDayWithYear(due).zh}以前请继续查找，不能办结。依据：${citationOf('MEM-LOST-SUSPEND')}`,
    `Out of contact since ${lostSince ?? on}; go on looking until ${due}. ${citationOf('MEM-LOST-SUSPEND')}`,
  )
}

/**
 * Loads a host where members can report in.
 * @throws DomainError KIND_NOT_APPLICABLE
 */
async function getAcceptingHost(ctx: Context, hostId: string | null): Promise<Node> {
  const host = hostId === null ? undefined : await findNode(ctx, hostId)
  const hostPlace = await ctx.find(sql<{ takesIn: boolean }>`
    select takes_in from floating.host_place where county = ${host?.county ?? ''} and organisation_id = ${hostId}`)
  if (host !== undefined && hostPlace?.takesIn === true) return host
  throw validationError(
    'KIND_NOT_APPLICABLE',
    'body.hostId',
    '该党组织不受理报到，请在“报到点查询”中重新选择。',
    'This organisation does not accept floating members. Select another host.',
  )
}

/**
 * Loads the branch for an assignment, and checks that the branch and group belong to the host.
 * @throws DomainError KIND_NOT_APPLICABLE, INVALID
 */
async function getAssignableBranch(
  ctx: Context,
  node: Node,
  { hostPath }: StoredRegistration,
  { branchId, groupId }: StepInput,
): Promise<Node> {
  const branch = branchId === null ? node : await findNode(ctx, branchId)
  if (branch === undefined || hostPath === null || !new Scope(hostPath).contains(branch.path)) {
    throw validationError('INVALID', 'body.branchId', '请选择本级或下级党支部。', 'Choose a branch of this organisation or below it.')
  }
  if (!isBranch(branch)) {
    throw validationError('KIND_NOT_APPLICABLE', 'body.branchId', '流动党员编入支部或流动党员党组织，请选择一个支部。', 'Choose a branch.')
  }
  const group = groupId === null ? undefined : await findNode(ctx, groupId)
  if (groupId !== null && (group?.kind !== 'GROUP' || group.parentId !== branch.id)) {
    throw validationError('INVALID', 'body.groupId', '该党小组不属于所选支部。', 'The group does not belong to this branch.')
  }
  return branch
}

/** Ends the member's guest post when they leave the host branch. */
async function endGuestPost(ctx: Context, { forget }: Services, { guestPostId }: StoredRegistration): Promise<void> {
  if (guestPostId === null) return
  await ctx.query(
    sql`update platform.post set until_day = platform.today() - 1, from_day = least(from_day, platform.today() - 1) where id = ${guestPostId}`,
  )
  ctx.after(forget)
}
