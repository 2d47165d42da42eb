/** Step hooks of reports and complaints: validation and derived answers before a step, and side effects after it. */
import { randomInt } from 'node:crypto'
import { areaOf } from '#modules/directory/agencies'
import { type StepHooks, eraseCase, stopLooking, type CaseDetail } from '#modules/core/cases'
import { domainError, type Context, sql, update, validationError, type Services } from '#platform'
import { type Answers, type Chosen, dueAfter, filesIn, timeOf } from '#procedures'
import { isBarred, route, termOf, type Unit } from '#procedures/reports'
import { dayOf, rule } from '#rules'
import { judge, typedIn } from './accused.ts'
import { sendBack, sendOn } from './reopen.ts'
import { bookOf } from './routingRules.ts'
import { tellLater } from './jobs.ts'
import { type Area, asChosen, findArea, leaderOf, officeOf, shownPlace, usualOwnership } from './places.ts'
import { linkRepeat } from './repeats.ts'
import { dueAt, hasNumber, rowOf, standing, type Stored, stored, unfixed } from './row.ts'
import { toldIn } from './timeline.ts'

const amiss = (key: string, zh: string, en: string) => validationError('INVALID', `body.answers.${key}`, zh, en)

/**
 * Resolves the handling unit (chosen, or from the routing rules) and its time limit.
 * @throws DomainError INVALID if the negative list forbids the assignment
 */
async function given(ctx: Context, whole: CaseDetail, said: Answers) {
  const row = await rowOf(ctx, whole)
  const book = await bookOf(ctx, whole.county)
  const { category = row.category, ownership = row.ownership } = said as Partial<Stored>
  const to = (said['to'] as Unit | undefined) ?? route(book, { area: row.areaCode, category, ownership })
  if (isBarred(book, category, to))
    throw amiss(
      'to',
      '这类事在负面清单上，不能交给村（社区）。请选有职责的部门。',
      'This is on the negative list: it is not sent down to a community. Choose a department.',
    )
  const { time, timeIn } = termOf(book, category)
  return { to, unit: asChosen(await officeOf(ctx, row.areaCode, to)), time, timeIn }
}

/** Returns the area of the chosen station. @throws DomainError INVALID */
async function areaAt(ctx: Context, { station }: Answers): Promise<Area> {
  const area = await findArea(ctx, { areaCode: await areaOf(ctx, (station as Chosen).organisationId) })
  if (area === undefined)
    throw amiss('station', '请选村（社区）的服务站或乡镇的服务中心。', 'Choose the station of a village or the centre of a township.')
  return area
}

/** An overdue report cannot be postponed or sent back. @throws DomainError WRONG_STATE */
function refuseLate({ now }: Context, whole: CaseDetail): Answers {
  if ((dueAt(whole) ?? now) >= now) return {}
  throw domainError(
    'WRONG_STATE',
    '已经超时，不能再延期或退回。请用“告知进展”说明情况。',
    'It is late, and is neither put off nor sent back. Tell how it stands.',
  )
}

const mostForwarded = 2

/**
 * Checks whether a merged reporter has objected, which forces a check by the centre. Otherwise the person at fault could report first and
 * confirm a fix that the others deny.
 */
const isContested = (rows: CaseDetail['rows']): boolean => rows.some(({ answers }) => answers['other'] !== undefined)

const brings: Record<string, (ctx: Context, whole: CaseDetail, said: Answers) => Promise<Answers> | Answers> = {
  async dispatch(ctx, whole, said) {
    if (whole.life.answers['mentions'] === true)
      throw domainError(
        'WRONG_STATE',
        '这件提到了工作人员，确认不是反映他们的问题以前不能派单。',
        'It speaks of an official: say first that it accuses nobody.',
      )
    return { ...(await given(ctx, whole, said)), final: false }
  },
  vouch: () => ({ mentions: false }),
  handOn: async (ctx, whole) => ({ ...(await given(ctx, whole, { to: whole.life.answers['to'] })), final: false }),
  assign: async (ctx, whole, said) => ({ ...(await given(ctx, whole, said)), final: true }),
  toJoint: async (ctx, whole) => ({ committee: await leaderOf(ctx, (await rowOf(ctx, whole)).areaCode) }),
  async fix(ctx, whole, said) {
    const [before, after] = [toldIn(whole), said].map((answers) => filesIn(answers).map(({ fileId }) => fileId))
    const same = sql`select sha256 from platform.file where id = any(${before}::uuid[]) intersect select sha256 from platform.file where id = any(${after}::uuid[])`
    if (await ctx.find(same))
      throw amiss('after', '这是反映时的那张，请拍办好以后的。', 'This is what was reported; take a photo of it now.')
    // A unit that has claimed a fix can no longer deny responsibility.
    return { final: true }
  },
  doubt: refuseLate,
  async notOurs(ctx, whole, said) {
    const { organisationId } = (await given(ctx, whole, said)).unit
    if (organisationId === whole.offices.get('unit')?.id)
      throw amiss('to', '这就是本单位，请选别的。', 'That is your own unit; choose another.')
    return { contested: whole.rows.some(({ step, nodeId }) => step === 'notOurs' && nodeId === organisationId) }
  },
  postpone(ctx, whole, { until }) {
    const { county, openedOn } = whole
    const today = dayOf(ctx.now)
    const last = dueAfter(today, timeOf('REPORT-TIMES.longest', { on: openedOn, at: county }), [], county)?.day ?? today
    if (String(until) <= today || String(until) > last)
      throw amiss('until', `请选明天到${last}之间的一天。`, `Choose a day from tomorrow until ${last}.`)
    return refuseLate(ctx, whole)
  },
  async relocate(ctx, whole, said) {
    const { code, name } = await areaAt(ctx, said)
    const abroad = !code.startsWith(whole.county)
    if (abroad && (await rowOf(ctx, whole)).forwarded >= mostForwarded)
      throw amiss(
        'station',
        '这件事已在县之间转过两次，不能再转。请先办，再和邻县商量。',
        'Counties have passed it on twice. See to it, and settle it with them afterwards.',
      )
    const { names } = await judge(ctx, code, typedIn(toldIn(whole)))
    return { village: name, abroad, mentions: names || whole.life.answers['mentions'] === true }
  },
  close(_ctx, { rows, county, openedOn }) {
    const last = rows.at(-1)?.step
    const percent = Number(rule('REPORT-TIMES', { on: openedOn, at: county }).params['drawnPercent'])
    return { confirmed: last === 'confirm', drawn: last === 'dispute' || isContested(rows) || randomInt(10_000) < percent * 100 }
  },
}

const follows: Record<string, (ctx: Context, keys: Services, whole: CaseDetail, row: Stored) => Promise<unknown>> = {
  dispatch: (ctx, keys, whole, row) => linkRepeat(ctx, keys, whole.openedOn, row),
  async duplicate(ctx, _keys, { county, id, life }) {
    const original = await ctx.find(
      stored(sql`${hasNumber(county, String(life.answers['original']))} and state = any(${unfixed}::text[]) for update`),
    )
    if (original === undefined)
      throw amiss('original', '本县在办的随手拍里没有这个编号。', 'No other report that is open in this county has this number.')
    const moved = await ctx.query(
      sql`update reports.token set case_id = ${original.id}, part = 'JOINED', own_case_id = case when part = 'REPORTED' then case_id else own_case_id end
      where case_id = ${id} returning id`,
    )
    await ctx.query(update('reports.report', { county, id: original.id }, { others: original.others + moved.length }))
  },
  // Clear the coordinates, because they belong to the wrong location.
  async relocate(ctx, keys, whole, { county, id, shownArea }) {
    const area = await areaAt(ctx, whole.life.answers)
    await stopLooking(ctx, whole)
    if (!area.code.startsWith(county)) return sendOn(ctx, keys, whole, area)
    const shown = shownArea !== null && (await shownPlace(ctx, area.code, null))
    return ctx.query(
      update('reports.report', { county, id }, { areaCode: area.code, ownership: usualOwnership(area.code), spot: null, ...shown }),
    )
  },
  divert: (ctx, keys, whole) => sendOn(ctx, keys, whole),
}

export const ofComplaints: Partial<StepHooks> = {
  async moved(ctx, keys, whole, added) {
    await tellLater(ctx, whole, added)
    if (added[0]?.step === 'toCentre') await sendBack(ctx, keys, whole)
  },
}

export const ofReports: StepHooks = {
  brings: async (ctx, whole, step, said) => (await brings[step]?.(ctx, whole, said)) ?? {},
  async moved(ctx, keys, whole, added) {
    const [first] = added
    if (first === undefined) return
    const { county, id } = whole
    const now = standing(whole)
    const isFirstGiven = whole.rows.find(({ step }) => step === 'dispatch') === first
    await ctx.query(update('reports.report', { county, id }, { ...now, answerBy: isFirstGiven ? now.dueAt : undefined }))
    if (first.step !== 'vouch') await tellLater(ctx, whole, added)
    const row = await rowOf(ctx, whole)
    await follows[first.step]?.(ctx, keys, whole, row)
    if (row.withdrawn && !row.isOpen && !['relocate', 'divert'].includes(first.step)) await eraseCase(ctx, keys, whole)
  },
  async erased(ctx, { county, id }) {
    await ctx.query(
      update('reports.report', { county, id }, { summary: '', photoIds: [], words: '', address: '', spot: null, photoHash: null }),
    )
  },
}
