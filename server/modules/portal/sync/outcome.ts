/** Applies an offline command to data that may have changed since. The outcome is DONE, MERGED or CONFLICT (contract/portal/merge.ts). */
import type { z } from 'zod'
import { askLeave, putAttendance, signInToGathering } from '#contract/party-life/attendance'
import { type Case, numberInParts, openCase } from '#contract/core/cases'
import { getGathering, type Gathering } from '#contract/party-life/meetings'
import { type Fields, type Mark, merge, mergeMarks, type Seen } from '#contract/portal/merge'
import { documents, nameOfField } from '#contract/portal/sync'
import { wordsOfOthersSince } from '#modules/party-life/meetings'
import { type Context, DomainError, type LocalizedText, type Services } from '#platform'
import type { Arriving, Done } from './incomingCommand.ts'
import { leaveToRecorder } from './conflicts.ts'

type Perform = Services['perform']
type Whole = z.output<typeof Gathering>

const done = (answer: unknown): Done => ({ outcome: 'DONE', said: null, problem: null, answer })

/**
 * Applies a command with the merge strategy for its operation.
 * @throws DomainError if the operation rejects it
 */
export function doIt(perform: Perform, ctx: Context, arriving: Arriving): Promise<Done> {
  const { operation } = arriving
  if (documents[operation.id] !== undefined) return change(perform, ctx, arriving)
  if (operation.id === putAttendance.id) return mark(perform, ctx, arriving)
  if (operation.id === signInToGathering.id || operation.id === askLeave.id) return ownWord(perform, ctx, arriving)
  if (operation.id === openCase.id) return atCounter(perform, ctx, arriving)
  return plainly(perform, ctx, arriving)
}

async function plainly(perform: Perform, ctx: Context, { operation, caller, act }: Arriving): Promise<Done> {
  return done(await perform(ctx, operation, caller, { params: act.params, body: act.body }))
}

/** Opens a case taken at a counter. Reports MERGED if it joined an existing case, or got a different number from the printed receipt. */
async function atCounter(perform: Perform, ctx: Context, arriving: Arriving): Promise<Done> {
  const plain = await plainly(perform, ctx, arriving)
  const { id, number } = plain.answer as z.output<typeof Case>
  const { params, body } = arriving.act
  const parts = numberInParts(number)
  if (id !== params['caseId']) {
    const said = {
      zh: `同样的申请已经在办（${parts}），已合为一件。这张回执照样能查。`,
      en: `The same application is running already (${parts}); they are one case. This receipt leads to it.`,
    }
    return { ...plain, outcome: 'MERGED', said }
  }
  if (!isFields(body) || (body['number'] ?? number) === number) return plain
  const said = {
    zh: `已收下，办件编号是${parts}。回执上的编号和查询码照样能查。`,
    en: `It was received under the number ${parts}. The number and code on its receipt lead to it all the same.`,
  }
  return { ...plain, outcome: 'MERGED', said }
}

/** Loads the stored gathering as the author. Returns undefined if it does not exist. */
async function onRecord(perform: Perform, ctx: Context, { caller, act }: Arriving): Promise<Whole | undefined> {
  const { organisationId = '', gatheringId = '' } = act.params
  try {
    return (await perform(ctx, getGathering, caller, { params: { organisationId, gatheringId } })) as Whole
  } catch (error) {
    if (error instanceof DomainError && error.code === 'NOT_FOUND') return undefined
    throw error
  }
}

const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value)

/** Merge attempts. The merge is repeated if another user writes between the read and the write. */
const tries = 3

async function change(perform: Perform, ctx: Context, arriving: Arriving, left = tries): Promise<Done> {
  const { operation, caller, act } = arriving
  const whole = await onRecord(perform, ctx, arriving)
  const written = operation.body?.safeParse(isFields(act.body) ? { version: 0, ...act.body } : act.body)
  const content = documents[operation.id]?.content
  // Pass a malformed body on to the operation, whose validation error names the field.
  if (content === undefined || written?.success !== true || !isFields(written.data)) return plainly(perform, ctx, arriving)
  const { version: _seen, ...mine } = written.data
  if (whole === undefined) return done(await perform(ctx, operation, caller, { params: act.params, body: mine }))
  const { fields, taken, conflicts } = merge(isFields(act.base) ? act.base : undefined, mine, content(whole))
  try {
    const body = { ...fields, version: whole.version }
    const answer = await perform(ctx, operation, caller, { params: act.params, body })
    for (const { field, mine: my, theirs } of conflicts) await leaveToRecorder(ctx, arriving, { field, mine: my, theirs })
    if (conflicts.length > 0) return { outcome: 'CONFLICT', said: leftOpen(conflicts.map(({ field }) => field)), problem: null, answer }
    return taken.length > 0 ? { outcome: 'MERGED', said: together(taken), problem: null, answer } : done(answer)
  } catch (error) {
    if (left > 1 && error instanceof DomainError && error.code === 'STALE_VERSION') return change(perform, ctx, arriving, left - 1)
    throw error
  }
}

const named = (fields: readonly string[]) => ({
  zh: fields.map((field) => `“${nameOfField(field).zh}”`).join('、'),
  en: fields.map((field) => nameOfField(field).en).join(', '),
})

const together = (fields: readonly string[]): LocalizedText => ({
  zh: `别人同时改了${named(fields).zh}，和您改的地方不同，已合到一起。`,
  en: `Meanwhile somebody changed other parts (${named(fields).en}); both hold.`,
})

const leftOpen = (fields: readonly string[]): LocalizedText => ({
  zh: `${named(fields).zh}两边都改过。已记录的先不动，您写的也留着，由记录人决定用哪一个。`,
  en: `Both of you changed ${named(fields).en}. What is on record stays for now, yours is kept, and the recorder decides.`,
})

/** Returns the attendance states that the author saw, from the command's `base`. */
const seenIn = (base: unknown): Seen[] | undefined => (Array.isArray(base) ? (base as Seen[]).filter(isFields) : undefined)

async function mark(perform: Perform, ctx: Context, arriving: Arriving): Promise<Done> {
  const { operation, caller, act } = arriving
  const rows = operation.body?.safeParse(act.body)
  const whole = rows?.success === true ? await onRecord(perform, ctx, arriving) : undefined
  if (whole === undefined || rows?.success !== true) return plainly(perform, ctx, arriving)
  // An offline user has seen only their own changes. Ignore their base for members whom another user has marked since.
  const unseen = await ctx.as(caller, (part) => wordsOfOthersSince(part, whole, act.deviceAt))
  const base = seenIn(act.base)?.filter(({ memberId }) => !unseen.has(memberId))
  const { hold, stay } = mergeMarks(base, (rows.data as { rows: Mark[] }).rows, whole.roster)
  const answer = hold.length === 0 ? whole : await perform(ctx, operation, caller, { params: act.params, body: { rows: hold } })
  if (stay.length === 0) return done(answer)
  const names = whole.roster.filter(({ memberId }) => stay.includes(memberId)).map(({ name }) => name)
  const said = {
    zh: `${names.join('、')}已有更确定的到会记录（本人签到、请假或别人点名），按那一条计，没有重复。`,
    en: `${names.join(', ')}: a surer word about being there is on record and holds; nobody is counted twice.`,
  }
  return { outcome: 'MERGED', said, problem: null, answer }
}

/** Errors that late delivery can cause: the sign-in code has expired, or the gathering has ended. */
const tooLate = ['CODE_EXPIRED', 'WRONG_STATE']
/** The lifetime of a sign-in code. A command that arrives sooner was already late when written, so the user gets the error directly. */
const lateMilliseconds = 60_000
const isPresent = (state: string) => state === 'PRESENT_ONSITE' || state === 'PRESENT_ONLINE'

/** Applies a member's own sign-in or leave request. If it was delivered too late, it becomes a conflict for the recorder. */
async function ownWord(perform: Perform, ctx: Context, arriving: Arriving): Promise<Done> {
  const { operation, caller, act } = arriving
  try {
    return await plainly(perform, ctx, arriving)
  } catch (error) {
    const cameLate = ctx.now.getTime() - Date.parse(act.deviceAt) > lateMilliseconds
    if (!(error instanceof DomainError) || !tooLate.includes(error.code) || !cameLate) throw error
    const { memberId = '' } = act.params
    const row = (await onRecord(perform, ctx, arriving))?.roster.find((each) => each.memberId === memberId)
    if (row === undefined || caller.account?.subjectId !== memberId) throw error
    const body = isFields(act.body) ? act.body : {}
    const state = operation.id === askLeave.id ? 'LEAVE' : body['how'] === 'CODE' ? 'PRESENT_ONSITE' : 'PRESENT_ONLINE'
    if (row.state === state || (isPresent(row.state) && isPresent(state))) return done({ memberId, state: row.state })
    if (isPresent(row.state)) throw error
    const word = { memberId, name: row.name, leaveReason: body['reason'] ?? null, deviceAt: act.deviceAt }
    await leaveToRecorder(ctx, arriving, {
      field: 'attendance',
      mine: { ...word, state },
      theirs: { memberId, name: row.name, state: row.state, leaveReason: row.leaveReason },
    })
    const said = {
      zh: '到得晚了，平台不能自动计入，已交记录人核对，您不用再做什么。',
      en: 'It arrived too late to be counted by itself; the recorder has been asked to look, and you need do nothing more.',
    }
    return { outcome: 'CONFLICT', said, problem: null, answer: null }
  }
}
