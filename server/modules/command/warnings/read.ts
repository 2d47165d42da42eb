/** Warnings as a list, as alarms and as their owner's tasks. */
import { type Alarm, incidentLevels } from '#contract/command/alarms'
import {
  type listWarnings as listOperation,
  type Warning,
  type WarningIndicator,
  warningIndicators,
  warningStates,
} from '#contract/command/warnings'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { findJurisdiction, withinArea } from '#modules/command/jurisdictions'
import { buildAreaFilter } from '#modules/directory/areas'
import { placeName } from '#modules/directory/agencies'
import { type Context, listPage, newestFirst, type RawBuilder, type RowSource, selectFrom, sql, type TaskSource } from '#platform'
import { dayOf } from '#rules'
import { maySeeIndicator } from './rules.ts'

const maxAlarms = 200
const maxTasks = 20
const mostSevereFirst = sql`array_position(${[...incidentLevels]}::text[], w.level), w.raised_at desc, w.id`

type StoredWarning = Omit<Warning, 'summary'> & { indicator: WarningIndicator }

const warningRows: RowSource<StoredWarning> = {
  columns: sql`w.id, w.rule_name, w.indicator, w.level, w.area_code, a.short_name as area_name, w.unit_id, ${placeName(sql`w.unit_id`)} as unit_name,
    w.threshold, w.value, w.raised_at, w.ended_at, w.end_reason`,
  from: sql`warnings.warning w join areas.area a on a.code = w.area_code collate "default"`,
}

function toWarning({ indicator, ...row }: StoredWarning): Warning {
  const { zh, en } = warningIndicators.words[indicator]
  const figure = row.value ?? `≥${row.threshold}`
  return { ...row, summary: { zh: `${zh}：${figure}`, en: `${en}: ${figure}` } }
}

async function queryWarnings(ctx: Context, condition: RawBuilder<unknown>, order: RawBuilder<unknown>, limit: number): Promise<Warning[]> {
  const isVisible = sql`${condition} and ${maySeeIndicator(ctx, sql`w.indicator`)}`
  return (await ctx.query(selectFrom(warningRows, sql`${isVisible} order by ${order} limit ${limit}`))).map(toWarning)
}

/** SQL: warning `w` is in the caller's jurisdiction, or their unit owns it. */
async function concernsCaller(ctx: Context): Promise<RawBuilder<unknown>> {
  const area = await findJurisdiction(ctx)
  return sql`(w.unit_id = ${ctx.post.node.id} or ${area === undefined ? sql`false` : withinArea(sql`w.area_code`, area.code)})`
}

/** @throws DomainError INVALID for a malformed cursor */
export async function listWarnings(ctx: Context, query: QueryOf<typeof listOperation>): Promise<ReturnsOf<typeof listOperation>> {
  const page = await listPage(ctx, query, {
    ...warningRows,
    where: sql`${await concernsCaller(ctx)} and ${maySeeIndicator(ctx, sql`w.indicator`)}`,
    filters: {
      state: (state) => (state === 'ACTIVE' ? sql`w.ended_at is null` : sql`w.ended_at is not null`),
      level: sql`w.level`,
      areaCode: (code) => buildAreaFilter(ctx, sql`w.area_code`, code),
    },
    search: { names: [sql`a.short_name`, placeName(sql`w.unit_id`)], texts: [sql`w.rule_name`] },
    order: newestFirst(sql`w.raised_at`, sql`w.id`),
    cursorRow: (id) => sql`warnings.warning w where w.id = ${id}`,
    sorts: { ruleName: ['text', sql`w.rule_name`], areaName: ['text', sql`a.short_name`], raisedAt: ['moment', sql`w.raised_at`] },
  })
  return { ...page, items: page.items.map(toWarning) }
}

/** Lists up to 200 active warnings in an area, most severe first. Those on party data are included only for a party post. */
export async function listWarningAlarms(ctx: Context, areaCode: string): Promise<Alarm[]> {
  const active = await queryWarnings(ctx, sql`w.ended_at is null and ${withinArea(sql`w.area_code`, areaCode)}`, mostSevereFirst, maxAlarms)
  return active.map((warning) => ({
    kind: 'WARNING',
    id: warning.id,
    level: warning.level,
    title: warning.summary,
    status: warningStates.words.ACTIVE,
    areaCode: warning.areaCode,
    areaName: warning.areaName,
    since: warning.raisedAt,
    dueAt: null,
    isOverdue: false,
    isDrill: false,
    spot: null,
  }))
}

/** Finds a warning that the caller may see, as the target of a call, a dispatch or an instruction. */
export async function findWarningTarget(
  ctx: Context,
  id: string,
): Promise<({ title: string } & Pick<Warning, 'areaCode' | 'unitId' | 'level'>) | undefined> {
  const [warning] = await queryWarnings(ctx, sql`w.id = ${id} and ${await concernsCaller(ctx)}`, sql`w.id`, 1)
  if (warning === undefined) return undefined
  const { areaCode, areaName, ruleName, summary, unitId, level } = warning
  return { title: `${areaName}${ruleName}（${summary.zh}）`, areaCode, unitId, level }
}

/** One task for each rule with active warnings, for the officers of its owner. */
export const warningTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'use:command', true)) return []
  const active = await queryWarnings(ctx, sql`w.ended_at is null and w.unit_id = ${post.node.id}`, mostSevereFirst, maxAlarms)
  return [...Map.groupBy(active, ({ ruleName }) => ruleName).values()].slice(0, maxTasks).flatMap(([first, ...others]) => {
    if (first === undefined) return []
    const { id, ruleName, areaName, summary, level, raisedAt } = first
    const count = others.length + 1
    return {
      key: `warning ${id}`,
      kind: 'warnings.handle',
      title: { zh: `处理预警：${ruleName}`, en: `Handle the warning “${ruleName}”` },
      note:
        count === 1
          ? { zh: `${areaName}，${summary.zh}`, en: `${areaName}. ${summary.en}` }
          : { zh: `${areaName}等${count}个地区`, en: `${count} areas, including ${areaName}` },
      act: { zh: '查看预警', en: 'View' },
      href: `/console/warnings?q=${encodeURIComponent(ruleName)}`,
      postId: post.id,
      since: dayOf(new Date(raisedAt)),
      due: null,
      ...(level === 'I' || level === 'II' ? { grave: incidentLevels.words[level] } : {}),
    }
  })
}
