/** Amends a confirmed record. Like the confirmation, an amendment takes two people. The old value stays visible beside the new one. */
import { attendanceStates } from '#contract/party-life/meetings'
import type { BodyOf } from '#contract/operation'
import * as recording from '#contract/party-life/record'
import {
  type Context,
  DomainError,
  insert,
  requireApproval,
  assertNoViolation,
  type LocalizedText,
  type Services,
  sql,
  validationError,
} from '#platform'
import { headsOf, timesAmiss, within } from '#rules'
import { fixVerdicts } from './confirm.ts'
import { digestInWords, mustBeAsConfirmed } from './digest.ts'
import type { MeetingScope } from './scope.ts'
import { heldOn, type Roster, rosterRows, type Stored, stored } from './read.ts'
import { judgeAll } from './record.ts'
import { revised } from './revisions.ts'
import { assertMay } from './states.ts'

type Amendment = BodyOf<typeof recording.amendGathering>
type Attendance = (typeof attendanceStates)[number]

/** Minimum and maximum length of each text field. */
const bounds = { title: [1, 120], place: [0, 120], minutes: [1, 50_000], agenda: [0, 4000] } as const

/** Maximum characters in a diff, so that the approver can read all of it. */
const mostToRead = 1000

/** Characters of context shown on each side of a diff. */
const around = 12

/** Attendance states that an amendment may set. */
const attendances: readonly string[] = ['PRESENT_ONSITE', 'PRESENT_ONLINE', 'LEAVE', 'ABSENT'] satisfies Attendance[]

const clock = new Intl.DateTimeFormat('zh-CN', { timeZone: 'Asia/Shanghai', hour: '2-digit', minute: '2-digit', hour12: false })

/** An amendment formatted for display. */
export interface InWords {
  what: LocalizedText
  old: LocalizedText
  new: LocalizedText
}

const same = (text: string): LocalizedText => (text === '' ? { zh: '（空）', en: '(nothing)' } : { zh: text, en: text })

/** Formats a stored value: an attendance state, a timestamp, votes such as `9 1 0`, or text. */
function valueInWords(field: Amendment['field'], value: string): LocalizedText {
  if (field === 'attendance')
    return value === 'EXPECTED' ? { zh: '没有点到', en: 'not called' } : within(attendanceStates.words[value as Attendance])
  if (field === 'actualStart' || field === 'actualEnd') return same(clock.format(new Date(value)))
  if (field !== 'votes') return same(value)
  const [agree, against, abstain] = value.split(' ')
  return { zh: `赞成${agree}、反对${against}、弃权${abstain}`, en: `${agree} for, ${against} against, ${abstain} abstained` }
}

/**
 * Formats an amendment for display.
 * @param field the stored field name, such as `title` or `attendance:<member>`
 */
export function inWords(
  { agenda, resolutions }: Pick<Stored, 'agenda' | 'resolutions'>,
  roster: Roster,
  { field, old, new: now }: { field: string; old: string; new: string },
): InWords {
  const [kind, of = ''] = field.split(':') as [Amendment['field'], string?]
  const nameOf = roster.find(({ memberId }) => memberId === of)?.name ?? ''
  const item = agenda.find(({ id }) => id === of)?.title ?? ''
  const vote = resolutions.find(({ itemId }) => itemId === of)?.title ?? item
  const what: Record<Amendment['field'], LocalizedText> = {
    title: { zh: '名称', en: 'title' },
    place: { zh: '地点', en: 'place' },
    minutes: { zh: '会议记录', en: 'minutes' },
    actualStart: { zh: '开始时间', en: 'start' },
    actualEnd: { zh: '结束时间', en: 'end' },
    attendance: { zh: `${nameOf}的到会情况`, en: `attendance of ${nameOf}` },
    agenda: { zh: `议题“${item}”的记录`, en: `notes on “${item}”` },
    votes: { zh: `“${vote}”的票数`, en: `votes on “${vote}”` },
  }
  return { what: what[kind], old: valueInWords(kind, old), new: valueInWords(kind, now) }
}

const wrongValue = (zh: string, en: string) => validationError('INVALID', 'body.new', zh, en)
const notThere = () => validationError('INVALID', 'body.of', '请选择要更正的是谁、是哪一项。', 'Choose whom or which item you correct.')

/**
 * Validates an amendment and returns the field's current value.
 * @throws DomainError INVALID if the member or item is not in the record, or the new value is invalid
 */
function before(gathering: Stored, roster: Roster, { field, of, new: now }: Amendment, today: Date): string {
  if (field === 'attendance') {
    const row = roster.find(({ memberId }) => memberId === of)
    if (row === undefined) throw notThere()
    if (!attendances.includes(now)) throw wrongValue('请选择到会、线上到会、请假或缺席。', 'Choose present, online, on leave or absent.')
    return row.state
  }
  if (field === 'actualStart' || field === 'actualEnd') {
    if (of !== null) throw notThere()
    const old = gathering[field] ?? ''
    // Only the start must stay on the same day, because a gathering may end after midnight.
    if (Number.isNaN(Date.parse(now)) || (field === 'actualStart' && heldOn(now) !== heldOn(old))) {
      throw wrongValue('只能更正当天的时刻；日期写错了，请另行补记。', 'Only the hour of that day can be corrected.')
    }
    const { actualStart, actualEnd } = gathering
    const times = { actualStart: actualStart ?? now, actualEnd: actualEnd ?? now }
    assertNoViolation(timesAmiss({ ...times, [field]: now }, today), 'new')
    return old
  }
  if (field === 'votes') {
    const vote = gathering.resolutions.find(({ itemId }) => itemId === of)
    if (vote === undefined) throw notThere()
    if (!/^\d{1,5} \d{1,5} \d{1,5}$/.test(now))
      throw wrongValue('请填写赞成、反对、弃权各多少票。', 'Enter how many were for, against and abstained.')
    return `${vote.agree} ${vote.against} ${vote.abstain}`
  }
  const item = gathering.agenda.find(({ id }) => id === of)
  if (field === 'agenda' ? item === undefined : of !== null) throw notThere()
  const [least, most] = bounds[field]
  const length = now.trim().length
  if (length < least || length > most) throw wrongValue(`请填写 ${least} 至 ${most} 个字。`, `Enter ${least} to ${most} characters.`)
  return field === 'agenda' ? (item?.note ?? '') : gathering[field]
}

/** Re-evaluates the resolutions with the amended attendance or votes, and returns them as JSON. */
function judged(gathering: Stored, roster: Roster, { field, of, new: now }: Amendment): string {
  const [agree = 0, against = 0, abstain = 0] = now.split(' ').map(Number)
  const resolutions = gathering.resolutions.map((vote) =>
    field === 'votes' && vote.itemId === of ? { ...vote, agree, against, abstain } : vote,
  )
  try {
    return JSON.stringify(judgeAll(resolutions, roster, gathering))
  } catch (error) {
    // The error points to a field of the record form, so point it to this request's field instead.
    if (error instanceof DomainError) throw validationError(error.code, 'body.new', error.sentence.zh, error.sentence.en)
    throw error
  }
}

/** Writes the amended value. `roster` and `resolutions` must already include the amendment. */
async function write(ctx: Context, gathering: Stored, roster: Roster, resolutions: string, input: Amendment): Promise<void> {
  const { county, id } = gathering
  const { field, of, new: now } = input
  const set = (change: ReturnType<typeof sql>) =>
    ctx.query(sql`update meetings.gathering set ${change}, version = version + 1, ${revised} where county = ${county} and id = ${id}`)
  if (field === 'attendance') {
    await ctx.query(sql`
      update meetings.attendance set state = ${now}, leave_reason = case when ${now} = 'LEAVE' then coalesce(leave_reason, 'OTHER') end, confirmed_by = 'RECORDER',
        confirmed_at = platform.now() where county = ${county} and gathering_id = ${id} and member_id = ${of}`)
    await fixVerdicts(ctx, gathering, headsOf(roster))
    await set(sql`resolutions = ${resolutions}::jsonb`)
  } else if (field === 'votes') await set(sql`resolutions = ${resolutions}::jsonb`)
  else if (field === 'agenda') {
    await set(sql`agenda = ${JSON.stringify(gathering.agenda.map((item) => (item.id === of ? { ...item, note: now } : item)))}::jsonb`)
  } else if (field === 'actualStart') await set(sql`actual_start = ${new Date(now)}`)
  else if (field === 'actualEnd') await set(sql`actual_end = ${new Date(now)}`)
  else await set(sql`${sql.ref(field)} = ${now}`)
}

/** Returns the differing part of both texts, with some context. */
function difference(old: string, now: string): { out: string; in: string } {
  const [a, b] = [Array.from(old), Array.from(now)]
  const shorter = Math.min(a.length, b.length)
  let alike = 0
  while (alike < shorter && a[alike] === b[alike]) alike += 1
  let after = 0
  while (after < shorter - alike && a.at(-1 - after) === b.at(-1 - after)) after += 1
  const [from, until] = [Math.max(0, alike - around), Math.max(0, after - around)]
  return { out: a.slice(from, a.length - until).join(''), in: b.slice(from, b.length - until).join('') }
}

/**
 * Amends a confirmed record once a second person approves. Idempotent.
 * @throws DomainError AGREEMENT_NEEDED, ID_TAKEN, WRONG_STATE, INVALID, VOTES_DO_NOT_ADD_UP
 */
export async function amend(
  ctx: Context,
  services: Services,
  organisation: MeetingScope,
  id: string,
  amendmentId: string,
  input: Amendment,
): Promise<void> {
  const { county } = organisation
  const gathering = await stored(ctx, organisation, id, true)
  assertMay('amend', gathering.state)
  const field = input.of === null ? input.field : `${input.field}:${input.of}`
  const done = await ctx.find(sql<{ gatheringId: string; field: string; new: string; reason: string }>`
    select gathering_id, field, new, reason from meetings.amendment where county = ${county} and id = ${amendmentId}`)
  if (done !== undefined) {
    if (done.gatheringId === id && done.field === field && done.new === input.new && done.reason === input.reason) return
    throw new DomainError('ID_TAKEN')
  }
  await mustBeAsConfirmed(ctx, gathering)
  const roster = await rosterRows(ctx, county, id)
  const old = before(gathering, roster, input, ctx.now)
  const changed = difference(old, input.new)
  if (changed.out.length + changed.in.length > mostToRead) {
    throw wrongValue(
      `一次最多更正 ${mostToRead} 个字，好让同意的人看清楚；请分几次更正。`,
      `Correct at most ${mostToRead} characters at once, so that whoever agrees can read them.`,
    )
  }
  const corrected = roster.map((row) =>
    input.field === 'attendance' && row.memberId === input.of ? { ...row, state: input.new as Attendance } : row,
  )
  // Only changes to attendance or votes affect the resolutions.
  const resolutions = input.field === 'attendance' || input.field === 'votes' ? judged(gathering, corrected, input) : ''
  const isText = input.field in bounds
  const words = inWords(gathering, roster, { field, old: isText ? changed.out : old, new: isText ? changed.in : input.new })
  await requireApproval(ctx, services, {
    operation: recording.amendGathering,
    needs: 'confirm:gathering',
    node: organisation,
    about: {
      zh: `更正“${gathering.title}”的${words.what.zh}：“${words.old.zh}”改为“${words.new.zh}”。理由：${input.reason}`,
      en: `Correct the ${words.what.en} of “${gathering.title}”: “${words.old.en}” becomes “${words.new.en}”. Reason: ${input.reason}`,
    },
    asked: { params: { organisationId: organisation.id, gatheringId: id, amendmentId }, body: input },
  })
  const by = { accountId: ctx.account.id, byName: ctx.account.name }
  const amendment = { county, id: amendmentId, gatheringId: id, ...by, field, old, new: input.new, reason: input.reason }
  await ctx.query(insert('meetings.amendment', amendment))
  await write(ctx, gathering, corrected, resolutions, input)
  ctx.happened('meetings.gathering.amended', organisation, id, {
    data: { field: input.field, of: input.of },
    by: { ...ctx.caller, purpose: await digestInWords(ctx, gathering) },
  })
}
