/** Raises and ends warnings. */
import { randomUUID } from 'node:crypto'
import { smsContent } from '#contract/administration/smsTemplates'
import { incidentLevels } from '#contract/command/alarms'
import type { Warning, WarningRule } from '#contract/command/warnings'
import { queueWarningEnds } from '#modules/command/incidents'
import { commandRoles } from '#modules/command/jurisdictions'
import { agencyId, findPlaces } from '#modules/directory/agencies'
import { type Context, forEachItem, insert, type Job, listPostHolders, notifyWithSms, relation, sql } from '#platform'
import { findBreaches } from './indicators.ts'

export type StoredRule = Omit<WarningRule, 'unitName' | 'activeCount'> & { areaCode: string }
type Active = Pick<Warning, 'id' | 'areaCode'>

/** Events belong to the government of the warning's area, so that walls of that area and above refresh. */
async function record(ctx: Context, change: 'raised' | 'ended', rule: StoredRule, warnings: readonly Active[]): Promise<void> {
  if (warnings.length === 0) return
  const places = await findPlaces(ctx, [rule.unitId, ...warnings.map(({ areaCode }) => agencyId(areaCode))])
  for (const { id, areaCode } of warnings) {
    const place = places.find((each) => each.id === agencyId(areaCode)) ?? places[0]
    if (place !== undefined) ctx.happened(`warnings.warning.${change}`, place, id, { person: null, data: { areaCode } })
  }
}

/** Ends a rule's active warnings, except in the areas `kept`. */
export async function endWarnings(
  ctx: Context,
  rule: StoredRule,
  reason: Warning['endReason'],
  kept: readonly string[] = [],
): Promise<void> {
  const ended = await ctx.query(sql<Active>`
    update warnings.warning set ended_at = ${ctx.now}, end_reason = ${reason}
    where rule_id = ${rule.id} and ended_at is null and area_code <> all(${kept}::text[]) returning id, area_code`)
  await record(ctx, 'ended', rule, ended)
  if (reason === 'RECOVERED') await queueWarningEnds(ctx, ended)
}

/** One notice for all warnings that a rule raises together. */
async function notifyOwner(ctx: Context, { name, level, unitId }: StoredRule): Promise<void> {
  const grade = incidentLevels.words[level]
  const notice = {
    kind: 'warnings.raised',
    title: { zh: `${grade.zh}预警：${name}`, en: `${grade.en} warning: ${name}` },
    body: { zh: '指标已达到阈值，请立即处理。', en: 'The threshold is reached. Act now.' },
    because: { zh: '您所在单位是该预警的责任单位。', en: 'Your unit owns this warning.' },
    href: `/console/warnings?q=${encodeURIComponent(name)}`,
    once: `warnings.raised:${randomUUID()}`,
  }
  await notifyWithSms(ctx, await listPostHolders(ctx, unitId, commandRoles), notice, smsContent('DISPATCH', { name: '紧急预警' }))
}

/**
 * Makes a rule's active warnings match its figures. The caller holds the lock on the rule's row.
 * @param reason recorded for the warnings that end
 */
export async function evaluateRule(ctx: Context, rule: StoredRule, reason: Warning['endReason']): Promise<void> {
  const { id: ruleId, name: ruleName, indicator, threshold, level, unitId } = rule
  const breaches = rule.isEnabled ? (await findBreaches(ctx, rule.areaCode, rule)).items : []
  const codes = breaches.map(({ areaCode }) => areaCode)
  await endWarnings(ctx, rule, reason, codes)
  if (breaches.length === 0) return
  const isSevere = level === 'I' || level === 'II'
  // An active warning is news again at a higher level, or for another owner.
  const changed = isSevere
    ? await ctx.find(sql`
    select from warnings.warning where rule_id = ${ruleId} and ended_at is null and (level not in ('I', ${level}) or unit_id <> ${unitId}) limit 1`)
    : undefined
  const rows = breaches.map(({ areaCode, value }) => ({ ruleId, ruleName, areaCode, indicator, threshold, level, unitId, value }))
  await ctx.query(sql`
    update warnings.warning w set (rule_name, threshold, level, unit_id, value) = (n.rule_name, n.threshold, n.level, n.unit_id, n.value)
    from ${relation('warnings.warning', rows)} n where w.rule_id = n.rule_id and w.area_code = n.area_code and w.ended_at is null
      and (w.rule_name, w.threshold, w.level, w.unit_id, w.value) is distinct from (n.rule_name, n.threshold, n.level, n.unit_id, n.value)`)
  const candidates = rows.map((row) => ({ ...row, id: randomUUID(), raisedAt: ctx.now }))
  const raised = await ctx.query(sql<Active>`${insert('warnings.warning', candidates)} on conflict do nothing returning id, area_code`)
  await record(ctx, 'raised', rule, raised)
  if (isSevere && (raised.length > 0 || changed !== undefined)) await notifyOwner(ctx, rule)
}

/** One short transaction per rule, so that a failing rule does not stop the others. */
export const evaluateJob: Job = {
  name: 'warnings.evaluate',
  cron: '* * * * *',
  urgent: 'timer',
  async steps(within) {
    const rules = await within((ctx) => ctx.query(sql<{ id: string }>`select id from warnings.rule where is_enabled order by area_code`))
    await forEachItem(within, rules, ({ id }) =>
      within(async (ctx) => {
        const rule = await ctx.find(sql<StoredRule>`select * from warnings.rule where id = ${id} for update`)
        if (rule !== undefined) await evaluateRule(ctx, rule, 'RECOVERED')
      }),
    )
  },
}
