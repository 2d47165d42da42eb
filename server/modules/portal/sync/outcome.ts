/** Applies an offline command to data that may have changed since. The outcome is DONE, MERGED or CONFLICT (contract/portal/merge.ts). */
import type { z } from 'zod'
import { askLeave, putAttendance, signInToGathering } from '#contract/party-life/attendance'
import { type Case, numberInParts, openCase } from '#contract/core/cases'
import { getGathering, type Gathering } from '#contract/party-life/meetings'
import { type Fields, type Mark, merge, mergeMarks, type Seen, same } from '#contract/portal/merge'
import { documents, nameOfField } from '#contract/portal/sync'
import { isAgency } from '#contract/roles'
import { findPlaces, successorOf } from '#modules/directory/agencies'
import { membersMarkedByOthersSince } from '#modules/party-life/meetings'
import { type Context, DomainError, isId, type LocalizedText, type Services } from '#platform'
import type { IncomingCommand, CommandResult } from './incomingCommand.ts'
import { recordConflict } from './conflicts.ts'

type Perform = Services['perform']
type GatheringDetail = z.output<typeof Gathering>

const doneResult = (answer: unknown): CommandResult => ({ outcome: 'DONE', said: null, problem: null, answer })

/**
 * Applies a command with the merge strategy for its operation.
 * @throws DomainError if the operation rejects it
 */
export function applyCommand(perform: Perform, ctx: Context, command: IncomingCommand): Promise<CommandResult> {
  const { operation } = command
  if (documents[operation.id] !== undefined) return mergeDocument(perform, ctx, command)
  if (operation.id === putAttendance.id) return mergeAttendance(perform, ctx, command)
  if (operation.id === signInToGathering.id || operation.id === askLeave.id) return applySelfAttendance(perform, ctx, command)
  if (operation.id === openCase.id) return applyCounterCase(perform, ctx, command)
  return applyDirectly(perform, ctx, command)
}

/** Redirects a command for a closed agency to its successor, if the author's post has moved there. */
async function paramsAtSuccessor(ctx: Context, { caller: { post }, act: { params } }: IncomingCommand): Promise<Record<string, string>> {
  const { organisationId = '' } = params
  if (post === null || !isAgency(post.node) || organisationId === post.node.id || !isId(organisationId)) return params
  const [named] = await findPlaces(ctx, [organisationId])
  return named !== undefined && (await successorOf(ctx, named)).id === post.node.id ? { ...params, organisationId: post.node.id } : params
}

async function applyDirectly(perform: Perform, ctx: Context, command: IncomingCommand): Promise<CommandResult> {
  const { operation, caller, act } = command
  return doneResult(await perform(ctx, operation, caller, { params: await paramsAtSuccessor(ctx, command), body: act.body }))
}

/** Opens a case taken at a counter. Reports MERGED if it joined an existing case, or got a different number from the printed receipt. */
async function applyCounterCase(perform: Perform, ctx: Context, command: IncomingCommand): Promise<CommandResult> {
  const result = await applyDirectly(perform, ctx, command)
  const { id, number } = result.answer as z.output<typeof Case>
  const { params, body } = command.act
  const parts = numberInParts(number)
  if (id !== params['caseId']) {
    const said = {
      zh: `已有相同申请正在办理（${parts}），已合并处理。本回执仍可用于查询。`,
      en: `Merged with an identical application in progress (${parts}). This receipt can still be used to track it.`,
    }
    return { ...result, outcome: 'MERGED', said }
  }
  if (!isFields(body) || (body['number'] ?? number) === number) return result
  const said = {
    zh: `已收件，办件编号为${parts}。原回执编号和查询码仍然有效。`,
    en: `Received as case ${parts}. The number and code on the receipt remain valid.`,
  }
  return { ...result, outcome: 'MERGED', said }
}

/** Loads the stored gathering as the author. Returns undefined if it does not exist. */
async function findStoredGathering(perform: Perform, ctx: Context, { caller, act }: IncomingCommand): Promise<GatheringDetail | undefined> {
  const { organisationId = '', gatheringId = '' } = act.params
  try {
    return await perform(ctx, getGathering, caller, { params: { organisationId, gatheringId } })
  } catch (error) {
    if (error instanceof DomainError && error.code === 'NOT_FOUND') return undefined
    throw error
  }
}

const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value)

/** Merge attempts. The merge is repeated if another user writes between the read and the write. */
const maxAttempts = 3

async function mergeDocument(perform: Perform, ctx: Context, command: IncomingCommand, attemptsLeft = maxAttempts): Promise<CommandResult> {
  const { operation, caller, act } = command
  const gathering = await findStoredGathering(perform, ctx, command)
  const parsed = operation.body?.safeParse(isFields(act.body) ? { version: 0, ...act.body } : act.body)
  const content = documents[operation.id]?.content
  // Pass a malformed body on to the operation, whose validation error names the field.
  if (content === undefined || parsed?.success !== true || !isFields(parsed.data)) return applyDirectly(perform, ctx, command)
  const { version: _seen, ...mine } = parsed.data
  if (gathering === undefined) return doneResult(await perform(ctx, operation, caller, { params: act.params, body: mine }))
  const { fields, taken, conflicts } = merge(isFields(act.base) ? act.base : undefined, mine, content(gathering))
  try {
    // After a conflict, the record is not what its author wrote. They do not sign it, and a write without a change would remove signatures.
    const { sign: _sign, ...unsigned } = fields
    const body = { ...(conflicts.length > 0 ? unsigned : fields), version: gathering.version }
    const isUnchanged = conflicts.length > 0 && same(unsigned, content(gathering))
    const answer = isUnchanged ? gathering : await perform(ctx, operation, caller, { params: act.params, body })
    for (const { field, mine: my, theirs } of conflicts) await recordConflict(ctx, command, { field, mine: my, theirs })
    if (conflicts.length > 0)
      return { outcome: 'CONFLICT', said: conflictMessage(conflicts.map(({ field }) => field)), problem: null, answer }
    return taken.length > 0 ? { outcome: 'MERGED', said: mergedMessage(taken), problem: null, answer } : doneResult(answer)
  } catch (error) {
    if (attemptsLeft > 1 && error instanceof DomainError && error.code === 'STALE_VERSION')
      return mergeDocument(perform, ctx, command, attemptsLeft - 1)
    throw error
  }
}

const formatFieldNames = (fields: readonly string[]) => ({
  zh: fields.map((field) => `“${nameOfField(field).zh}”`).join('、'),
  en: fields.map((field) => nameOfField(field).en).join(', '),
})

const mergedMessage = (fields: readonly string[]): LocalizedText => ({
  zh: `他人同时修改了${formatFieldNames(fields).zh}，已与您的修改合并。`,
  en: `Your changes were merged with another user’s changes to ${formatFieldNames(fields).en}.`,
})

const conflictMessage = (fields: readonly string[]): LocalizedText => ({
  zh: `${formatFieldNames(fields).zh}存在修改冲突。这部分暂不变更，您的修改已保留，待记录人核对。`,
  en: `Conflicting changes to ${formatFieldNames(fields).en}. That part is unchanged, and yours is kept for the recorder to review.`,
})

/** Returns the attendance states that the author saw, from the command's `base`. */
const baseStatesOf = (base: unknown): Seen[] | undefined => (Array.isArray(base) ? (base as Seen[]).filter(isFields) : undefined)

async function mergeAttendance(perform: Perform, ctx: Context, command: IncomingCommand): Promise<CommandResult> {
  const { operation, caller, act } = command
  const rows = operation.body?.safeParse(act.body)
  const gathering = rows?.success === true ? await findStoredGathering(perform, ctx, command) : undefined
  if (gathering === undefined || rows?.success !== true) return applyDirectly(perform, ctx, command)
  // An offline user has seen only their own changes. Ignore their base for members whom another user has marked since.
  const unseen = await ctx.as(caller, (part) => membersMarkedByOthersSince(part, gathering, act.deviceAt))
  const base = baseStatesOf(act.base)?.filter(({ memberId }) => !unseen.has(memberId))
  const { hold, stay } = mergeMarks(base, (rows.data as { rows: Mark[] }).rows, gathering.roster)
  const answer = hold.length === 0 ? gathering : await perform(ctx, operation, caller, { params: act.params, body: { rows: hold } })
  if (stay.length === 0) return doneResult(answer)
  const names = gathering.roster.filter(({ memberId }) => stay.includes(memberId)).map(({ name }) => name)
  const said = {
    zh: `${names.join('、')}已有签到、请假或考勤记录，以已有记录为准。`,
    en: `${names.join(', ')}: the existing check-in, leave or attendance record takes precedence.`,
  }
  return { outcome: 'MERGED', said, problem: null, answer }
}

/** Errors that late delivery can cause: the sign-in code has expired, or the gathering has ended. */
const lateErrorCodes = ['CODE_EXPIRED', 'WRONG_STATE']
/** The lifetime of a sign-in code. A command that arrives sooner was already late when written, so the user gets the error directly. */
const lateMilliseconds = 60_000
const isPresent = (state: string) => state === 'PRESENT_ONSITE' || state === 'PRESENT_ONLINE'

/** Applies a member's own sign-in or leave request. If it was delivered too late, it becomes a conflict for the recorder. */
async function applySelfAttendance(perform: Perform, ctx: Context, command: IncomingCommand): Promise<CommandResult> {
  const { operation, caller, act } = command
  try {
    return await applyDirectly(perform, ctx, command)
  } catch (error) {
    const cameLate = ctx.now.getTime() - Date.parse(act.deviceAt) > lateMilliseconds
    if (!(error instanceof DomainError) || !lateErrorCodes.includes(error.code) || !cameLate) throw error
    const { memberId = '' } = act.params
    const gathering = await findStoredGathering(perform, ctx, command)
    if (gathering?.state === 'CANCELLED') throw error
    const row = gathering?.roster.find((each) => each.memberId === memberId)
    if (row === undefined || caller.account?.subjectId !== memberId) throw error
    const body = isFields(act.body) ? act.body : {}
    const state = operation.id === askLeave.id ? 'LEAVE' : body['how'] === 'CODE' ? 'PRESENT_ONSITE' : 'PRESENT_ONLINE'
    if (row.state === state || (isPresent(row.state) && isPresent(state))) return doneResult({ memberId, state: row.state })
    if (isPresent(row.state)) throw error
    const claim = { memberId, name: row.name, leaveReason: body['reason'] ?? null, deviceAt: act.deviceAt }
    await recordConflict(ctx, command, {
      field: 'attendance',
      mine: { ...claim, state },
      theirs: { memberId, name: row.name, state: row.state, leaveReason: row.leaveReason },
    })
    const said = {
      zh: '已超过同步时限，无法自动计入，已转记录人核对，您无需操作。',
      en: 'Synced too late to count automatically and sent to the recorder for review. No action is needed.',
    }
    return { outcome: 'CONFLICT', said, problem: null, answer: null }
  }
}
