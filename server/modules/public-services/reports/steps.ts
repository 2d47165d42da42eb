/** Step hooks of reports and complaints: validation and derived answers before a step, and side effects after it. */
import { randomInt } from 'node:crypto'
import { getAgencyAreaCode } from '#modules/directory/agencies'
import { type StepHooks, eraseCase, revokeReadAccess, type CaseDetail } from '#modules/core/cases'
import { addJob, domainError, type Context, sql, update, validationError, type Services } from '#platform'
import { type Answers, type Chosen, calculateDueDate, getAttachedFiles, resolveTimeLimit } from '#procedures'
import { isOnNegativeList, suggestHandlingUnit, getCategorySettings, type HandlingUnit } from '#procedures/reports'
import { formatDayWithYear, dayOf, rule } from '#rules'
import { screenForAccusation, freeTextOf } from './accused.ts'
import { returnToCentre, forwardReport } from './reopen.ts'
import { getRoutingRules } from './routingRules.ts'
import { queueReporterUpdates } from './jobs.ts'
import { type Area, toOfficeAnswer, findArea, findJointLeader, getHandlingOffice, getPublicLocation, defaultOwnership } from './places.ts'
import { mergeReport } from './merge.ts'
import { linkRepeat } from './repeats.ts'
import { dueAt, getReportRow, deriveStatusColumns, type StoredReport } from './row.ts'
import { collectReporterContent } from './timeline.ts'

const fieldError = (key: string, zh: string, en: string) => validationError('INVALID', `body.answers.${key}`, zh, en)

/**
 * Resolves the handling unit (chosen, or from the routing rules) and its time limit.
 * @throws DomainError INVALID if the negative list forbids the assignment
 */
async function resolveAssignment(ctx: Context, detail: CaseDetail, input: Answers) {
  const row = await getReportRow(ctx, detail)
  const rules = await getRoutingRules(ctx, detail.county)
  const { category = row.category, ownership = row.ownership } = input as Partial<StoredReport>
  const to = (input['to'] as HandlingUnit | undefined) ?? suggestHandlingUnit(rules, { area: row.areaCode, category, ownership })
  if (isOnNegativeList(rules, category, to))
    throw fieldError(
      'to',
      '该类事项已列入负面清单，不得下派村（社区）。请选择职能部门。',
      'Items on the negative list cannot be assigned to a community. Select a department.',
    )
  const { time, timeIn } = getCategorySettings(rules, category)
  return { to, unit: toOfficeAnswer(await getHandlingOffice(ctx, row.areaCode, to)), time, timeIn }
}

/** Returns the area of the chosen station. @throws DomainError INVALID */
async function getStationArea(ctx: Context, { station }: Answers): Promise<Area> {
  const area = await findArea(ctx, { areaCode: await getAgencyAreaCode(ctx, (station as Chosen).organisationId) })
  if (area === undefined)
    throw fieldError('station', '请选择村（社区）服务站或乡镇服务中心。', 'Select a village station or township centre.')
  return area
}

/** An overdue report cannot be postponed or sent back. @throws DomainError WRONG_STATE */
function assertNotOverdue({ now }: Context, detail: CaseDetail): Answers {
  if ((dueAt(detail) ?? now) >= now) return {}
  throw domainError(
    'WRONG_STATE',
    '已超时，不能延期或退回。请通过“告知进展”说明情况。',
    'Overdue reports cannot be postponed or returned. Use “Update progress”.',
  )
}

const maxForwards = 2

/**
 * Checks whether a merged reporter has objected, which forces a check by the centre. Otherwise the person at fault could report first and
 * confirm a fix that the others deny.
 */
const isContested = (rows: CaseDetail['rows']): boolean => rows.some(({ answers }) => answers['other'] !== undefined)

const beforeStep: Record<string, (ctx: Context, detail: CaseDetail, input: Answers) => Promise<Answers> | Answers> = {
  async dispatch(ctx, detail, input) {
    if (detail.life.answers['mentions'] === true)
      throw domainError(
        'WRONG_STATE',
        '该件涉及工作人员，确认非检举控告后方可派单。',
        'This report mentions an official. Confirm no misconduct is alleged before assigning.',
      )
    return { ...(await resolveAssignment(ctx, detail, input)), final: false }
  },
  vouch: () => ({ mentions: false }),
  handOn: async (ctx, detail) => ({ ...(await resolveAssignment(ctx, detail, { to: detail.life.answers['to'] })), final: false }),
  assign: async (ctx, detail, input) => ({ ...(await resolveAssignment(ctx, detail, input)), final: true }),
  toJoint: async (ctx, detail) => ({ committee: await findJointLeader(ctx, (await getReportRow(ctx, detail)).areaCode) }),
  async fix(ctx, detail, input) {
    const [before, after] = [collectReporterContent(detail), input].map((answers) => getAttachedFiles(answers).map(({ fileId }) => fileId))
    const same = sql`select sha256 from platform.file where id = any(${before}::uuid[]) intersect select sha256 from platform.file where id = any(${after}::uuid[])`
    if (await ctx.find(same))
      throw fieldError('after', '照片与反映时相同，请上传办理后的照片。', 'This is the original photo. Upload one taken after the fix.')
    // A unit that has claimed a fix can no longer deny responsibility.
    return { final: true }
  },
  doubt: assertNotOverdue,
  async notOurs(ctx, detail, input) {
    const { organisationId } = (await resolveAssignment(ctx, detail, input)).unit
    if (organisationId === detail.offices.get('unit')?.id)
      throw fieldError('to', '不能选择本单位，请重新选择。', 'Select a unit other than your own.')
    return { contested: detail.rows.some(({ step, nodeId }) => step === 'notOurs' && nodeId === organisationId) }
  },
  postpone(ctx, detail, { until }) {
    const { county, openedOn } = detail
    const today = dayOf(ctx.now)
    const last = calculateDueDate(today, resolveTimeLimit('REPORT-TIMES.longest', { on: openedOn, at: county }), [], county)?.day ?? today
    if (String(until) <= today || String(until) > last)
      throw fieldError('until', `请选择明天至${formatDayWithYear(last).zh}之间的日期。`, `Select a date from tomorrow to ${last}.`)
    return assertNotOverdue(ctx, detail)
  },
  async relocate(ctx, detail, input) {
    const { code, name } = await getStationArea(ctx, input)
    const abroad = !code.startsWith(detail.county)
    if (abroad && (await getReportRow(ctx, detail)).forwarded >= maxForwards)
      throw fieldError(
        'station',
        '该件已跨县转办两次，不能再次转办。请先行办理，再与相关县协商。',
        'Already transferred between counties twice. Handle it first, then consult the other county.',
      )
    const { namesOfficial } = await screenForAccusation(ctx, code, freeTextOf(collectReporterContent(detail)))
    return { village: name, abroad, mentions: namesOfficial || detail.life.answers['mentions'] === true }
  },
  close(_ctx, { rows, county, openedOn }) {
    const last = rows.at(-1)?.step
    const percent = Number(rule('REPORT-TIMES', { on: openedOn, at: county }).params['drawnPercent'])
    return { confirmed: last === 'confirm', drawn: last === 'dispute' || isContested(rows) || randomInt(10_000) < percent * 100 }
  },
}

const afterStep: Record<string, (ctx: Context, keys: Services, detail: CaseDetail, row: StoredReport) => Promise<unknown>> = {
  dispatch: (ctx, keys, detail, row) => linkRepeat(ctx, keys, detail.openedOn, row),
  duplicate: (ctx, _keys, { life }, row) => mergeReport(ctx, row, String(life.answers['original'])),
  // Clear the coordinates, because they belong to the wrong location.
  async relocate(ctx, keys, detail, { county, id, shownArea }) {
    const area = await getStationArea(ctx, detail.life.answers)
    await revokeReadAccess(ctx, detail)
    if (!area.code.startsWith(county)) return forwardReport(ctx, keys, detail, area)
    const publicLocation = shownArea !== null && (await getPublicLocation(ctx, area.code, null))
    return ctx.query(
      update(
        'reports.report',
        { county, id },
        { areaCode: area.code, ownership: defaultOwnership(area.code), spot: null, ...publicLocation },
      ),
    )
  },
  divert: (ctx, keys, detail) => forwardReport(ctx, keys, detail),
}

export const complaintHooks: Partial<StepHooks> = {
  async moved(ctx, keys, detail, added) {
    await queueReporterUpdates(ctx, detail, added)
    if (added[0]?.step === 'toCentre') await returnToCentre(ctx, keys, detail)
  },
}

export const reportHooks: StepHooks = {
  brings: async (ctx, detail, step, input) => (await beforeStep[step]?.(ctx, detail, input)) ?? {},
  async moved(ctx, keys, detail, added) {
    const [first] = added
    if (first === undefined) return
    const { county, id } = detail
    const status = deriveStatusColumns(detail)
    const isFirstAssignment = detail.rows.find(({ step }) => step === 'dispatch') === first
    await ctx.query(update('reports.report', { county, id }, { ...status, answerBy: isFirstAssignment ? status.dueAt : undefined }))
    if (first.step !== 'vouch') await queueReporterUpdates(ctx, detail, added)
    const row = await getReportRow(ctx, detail)
    await afterStep[first.step]?.(ctx, keys, detail, row)
    // A whistle relays its opening to the report.
    if (detail.closedOn !== null && detail.rows.some(({ step }) => step === 'relay'))
      await addJob(ctx, 'reports.endWhistles', { county, number: detail.number })
    if (row.withdrawn && !row.isOpen && !['relocate', 'divert'].includes(first.step)) await eraseCase(ctx, keys, detail)
  },
  async deadlinesChanged(ctx, detail) {
    const due = sql`${dueAt(detail)}::timestamptz`
    await ctx.query(sql`
      update reports.report set due_at = ${due}, answer_by = case when answer_by = due_at then ${due} else answer_by end
      where county = ${detail.county} and id = ${detail.id} and due_at is distinct from ${due}`)
  },
  async erased(ctx, { county, id }) {
    await ctx.query(
      update(
        'reports.report',
        { county, id },
        { summary: '', photoIds: [], beforeFileIds: [], afterFileIds: [], words: '', address: '', spot: null, photoHash: null },
      ),
    )
  },
}
