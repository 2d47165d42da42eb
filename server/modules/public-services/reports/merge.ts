/** Merges a duplicate into another report without losing its urgency or its text. */
import { holds, roleNames } from '#contract/roles'
import { type CaseDetail, isAccused, readCaseDetail, redactForReader } from '#modules/core/cases'
import { type Context, listPostHolders, notifyAll, notifyUrgently, sql, update, validationError } from '#platform'
import { calculateDueDate, calculateDueTime, endsAtExactTime, type TimeLimit } from '#procedures'
import { getCategorySettings } from '#procedures/reports'
import { dayOf } from '#rules'
import { getRoutingRules } from './routingRules.ts'
import { hasNumber, selectReports, type StoredReport, unfixedStates } from './row.ts'
import { collectReporterContent } from './timeline.ts'
import { type Keys, withRecordAccess } from './tokens.ts'

const maxShownDuplicates = 20
const originalError = (zh: string, en: string) => validationError('INVALID', 'body.answers.original', zh, en)

async function getTimeLimit(ctx: Context, county: string, category: string): Promise<TimeLimit> {
  const { time, timeIn } = getCategorySettings(await getRoutingRules(ctx, county), category)
  return { n: time, unit: timeIn }
}

const dueFromNow = ({ now }: Context, county: string, limit: TimeLimit): Date =>
  endsAtExactTime(limit)
    ? calculateDueTime(now.toISOString(), limit, county)
    : new Date(`${calculateDueDate(dayOf(now), limit, [], county)?.day}T23:59:59+08:00`)

/**
 * Checks whether a report whose category has a limit in hours would be due later by joining the original.
 * A postponement covers further reports of the same category, except emergencies, whose limit is in clock hours.
 */
export async function wouldBeDelayed(ctx: Context, category: string, original: StoredReport): Promise<boolean> {
  const { county, state, dueAt } = original
  const limit = await getTimeLimit(ctx, county, category)
  if (!endsAtExactTime(limit) || (category === original.category && limit.unit !== 'hours')) return false
  const originalDue =
    dueAt !== null && ['ASSIGNED', 'POSTPONED'].includes(state)
      ? new Date(dueAt)
      : dueFromNow(ctx, county, await getTimeLimit(ctx, county, original.category))
  return dueFromNow(ctx, county, limit) < originalDue
}

async function notifyHandlers(ctx: Context, { id, number, holderId }: StoredReport, duplicate: StoredReport): Promise<void> {
  const roles = roleNames.filter((role) => holds(role, 'take:case', true))
  const handlers = holderId === null ? [] : await listPostHolders(ctx, holderId, roles)
  const { unit } = await getTimeLimit(ctx, duplicate.county, duplicate.category)
  await (unit === 'hours' ? notifyUrgently : notifyAll)(ctx, handlers, {
    kind: 'reports.merged',
    title: { zh: `随手拍（尾号${number.slice(-4)}）：有新的合并件`, en: `Report (…${number.slice(-4)}): another report was merged in` },
    body: { zh: '请查看问题描述，一并办理。', en: 'Read its description and handle both.' },
    because: { zh: '您是该单位的经办人员。', en: 'You handle cases at this office.' },
    href: `/reports/${id}?of=${holderId}`,
    once: `reports.merged:${duplicate.id}`,
  })
}

/** Moves the tokens of a duplicate to the report with this number. @throws DomainError INVALID */
export async function mergeReport(ctx: Context, duplicate: StoredReport, number: string): Promise<void> {
  const { county, id, category } = duplicate
  const original = await ctx.find(selectReports(sql`${hasNumber(county, number)} and state = any(${unfixedStates}::text[]) for update`))
  if (original === undefined) throw originalError('本县办理中的随手拍无此编号。', 'No other open report in this county has this number.')
  if (await wouldBeDelayed(ctx, category, original))
    throw originalError(
      '本件比原件紧急，合并会延误处置。请单独派单，或先将原件按本件类别派单（已派单的先收回重派）。',
      'This report is more urgent, and merging would delay it. Assign it separately, or first assign the original in this category, recalling it if needed.',
    )
  const moved = await ctx.query(
    sql`update reports.token set case_id = ${original.id}, part = 'JOINED', own_case_id = case when part = 'REPORTED' then case_id else own_case_id end
    where case_id = ${id} returning id`,
  )
  await ctx.query(update('reports.report', { county, id: original.id }, { others: original.others + moved.length }))
  if (original.state !== 'NEW') await notifyHandlers(ctx, original, duplicate)
}

/**
 * Appends the text of the latest merged reports to a report's description, for the offices that have it now. The text is not copied, so it
 * leaves when its reporter withdraws or splits off. Only the centre reads a text that may be an accusation.
 * @param sides the sides that the reader acts for
 */
export async function withMergedText<Story extends { what: string }>(
  ctx: Context,
  keys: Keys,
  { caseId, sides }: { caseId: string; sides: readonly string[] },
  story: Story,
): Promise<Story> {
  if (sides.length === 0) return story
  const duplicates = await ctx.query(sql<{ id: string }>`
    select own_case_id as id from reports.token where case_id = ${caseId} and own_case_id is not null
    order by made_at desc limit ${maxShownDuplicates}`)
  const lines = [story.what]
  for (const { id } of duplicates) {
    const detail = await withRecordAccess(ctx, id, (caseCtx) => readCaseDetail(caseCtx, keys, sql`k.id = ${id}`))
    const text = readDuplicateText(detail, sides, ctx.account.name)
    const end = detail.number.slice(-4)
    const line = { zh: `合并件（尾号${end}）：${text || '详情请询受理中心'}`, en: `Merged (…${end}): ${text || 'ask the intake centre'}` }
    lines.push(line[ctx.caller.language])
  }
  return { ...story, what: lines.filter(Boolean).join('\n') }
}

function readDuplicateText(detail: CaseDetail, sides: readonly string[], readerName: string): string {
  if (isAccused(detail, readerName) || (detail.life.answers['mentions'] === true && !sides.includes('centre'))) return ''
  const { what, address } = collectReporterContent(redactForReader(detail, { sides }, readerName))
  return [what, address].filter((part) => typeof part === 'string' && part !== '').join(' · ')
}
