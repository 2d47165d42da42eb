/** Reaches people at once, at any hour: in the inbox, by push and by SMS. */
import { randomUUID } from 'node:crypto'
import { smsContent } from '#contract/administration/smsTemplates'
import { incidentLevels } from '#contract/command/alarms'
import { incidentCategories } from '#contract/command/incidents'
import { findOnDuty } from '#modules/command/roster'
import {
  type Context,
  type Job,
  listPostHolders,
  type LocalizedText,
  notifyUrgently,
  pushUrgentJob,
  type Services,
  sql,
  wasNotifiedSql,
  writeUrgentSms,
  isUsablePostSql,
} from '#platform'
import { type StoredIncident, withDuplicates } from './incident.ts'
import { staffRoles } from './units.ts'

const seriesSmsMinutes = 10
const maxQuotedCharacters = 200

export interface Page {
  title: LocalizedText
  body: LocalizedText
  href: string
  /** Each recipient gets one page per key. */
  once: string
  /** What the SMS calls it, in at most six characters. */
  smsName: string
  /** The incident whose later announcements the recipients also get. */
  incidentId?: string
  /** A prefix of `once`. A recipient with an unread page of this series from the last ten minutes gets one SMS for the pages of two minutes. */
  series?: string
}

/** Pages these accounts of a unit. The SMS says only that something is waiting, and is sent whatever the recipient's digest settings. */
export async function page(ctx: Context, services: Services, unitId: string, accountIds: readonly string[], content: Page): Promise<void> {
  const { smsName, incidentId, series, ...notice } = content
  if (incidentId !== undefined)
    await ctx.query(sql`
      insert into incidents.recipient (incident_id, unit_id, account_id)
      select ${incidentId}::uuid, ${unitId}::uuid, unnest(${accountIds}::uuid[]) on conflict do nothing`)
  const recipients = await ctx.query(sql<{ id: string; hasUnread: boolean }>`
    select id, exists (select from platform.notification n where n.account_id = a.id and n.read_at is null
        and n.at > platform.now() - ${seriesSmsMinutes} * interval '1 minute' and starts_with(n.once, ${series ?? null})) as has_unread
    from platform.account a where id = any(${accountIds}::uuid[]) and closed_at is null
      and not ${wasNotifiedSql(sql`a.id`, sql`${notice.once}`)}`)
  if (recipients.length === 0) return
  const ids = recipients.map(({ id }) => id)
  const because = { zh: '您所在单位需要立即处理或知悉。', en: 'Your unit must act on this or know it now.' }
  await notifyUrgently(ctx, ids, { ...notice, kind: 'incidents.paged', because }, { hasOwnSms: true })
  const sms = smsContent('DISPATCH', { name: smsName })
  for (const [hasUnread, group] of Map.groupBy(recipients, (each) => each.hasUnread)) {
    const groupIds = group.map(({ id }) => id)
    await writeUrgentSms(ctx, services, groupIds, sms, hasUnread ? series : undefined)
  }
}

/** Names an incident without its typed text: 【演练】金平县金水河镇洪涝灾害，较大（Ⅲ级）. */
export function nameOf({ isDrill, areaName, category, level }: StoredIncident): LocalizedText {
  const [kind, grade] = [incidentCategories.words[category], incidentLevels.words[level]]
  return {
    zh: `${isDrill ? '【演练】' : ''}${areaName}${kind.zh}，${grade.zh}`,
    en: `${isDrill ? '[Drill] ' : ''}${kind.en} in ${areaName}, ${grade.en}`,
  }
}

/** Builds a page about an incident. @param key tells it from other pages about the same incident */
export const incidentPage = (incident: StoredIncident, key: string, title: LocalizedText): Page => ({
  title,
  body: nameOf(incident),
  href: `/incidents/${incident.id}`,
  once: `incidents.paged:${incident.id}:${key}`,
  smsName: incident.isDrill ? '演练任务' : '事件调度任务',
  incidentId: incident.id,
})

/** Builds a page about one change. Only the inbox shows `text`. A person who is sent it several times gets it once. */
export function changePage(incident: StoredIncident, title: LocalizedText, text = ''): Page {
  const content = { ...incidentPage(incident, randomUUID(), title), smsName: incident.isDrill ? '演练通报' : '事件进展通报' }
  if (text === '') return content
  const quote = text.length > maxQuotedCharacters ? `${text.slice(0, maxQuotedCharacters).toWellFormed()}…` : text
  return { ...content, body: { zh: `${content.body.zh}：${quote}`, en: `${content.body.en}: ${quote}` } }
}

/** Builds a page about an update. Updates form a series, because a sensor may send one every few seconds. */
export function updatePage(incident: StoredIncident, title: LocalizedText, text: string): Page {
  const series = `incidents.paged:${incident.id}:update:`
  return { ...changePage(incident, title, text), series, once: series + randomUUID() }
}

/** Returns the account on duty at a unit now, or else all its staff. */
export async function listFirstResponders(ctx: Context, unitId: string): Promise<string[]> {
  const accountId = (await findOnDuty(ctx, [unitId])).get(unitId)?.officer.accountId
  return accountId ? [accountId] : listPostHolders(ctx, unitId, staffRoles)
}

const withoutCaller = (ctx: Context, accountIds: readonly string[]): string[] => accountIds.filter((id) => id !== ctx.caller.account?.id)

/** Pages a unit's first responders, except the caller. */
export async function pageUnit(ctx: Context, services: Services, unitId: string, content: Page): Promise<void> {
  await page(ctx, services, unitId, withoutCaller(ctx, await listFirstResponders(ctx, unitId)), content)
}

/** Returns, by unit, the accounts that were paged about an incident or its duplicates or acted on them, and still hold their post. */
async function listInvolved(ctx: Context, incidentId: string): Promise<Map<string, string[]>> {
  const units = await ctx.query(sql<{ unitId: string; accountIds: string[] }>`
    select r.unit_id, array_remove(array_agg(distinct p.account_id::text), null) as account_ids from incidents.recipient r
    left join platform.post p on p.account_id = r.account_id and p.node_id = r.unit_id and ${isUsablePostSql}
    where r.incident_id = any(${withDuplicates(incidentId)}) group by r.unit_id`)
  return new Map(units.map(({ unitId, accountIds }) => [unitId, accountIds]))
}

/** Pages a dispatched unit: its first responders and its staff who are involved, except the caller. */
export async function pageCrew(ctx: Context, services: Services, incidentId: string, unitId: string, content: Page): Promise<void> {
  const involved = (await listInvolved(ctx, incidentId)).get(unitId) ?? []
  await page(ctx, services, unitId, withoutCaller(ctx, [...involved, ...(await listFirstResponders(ctx, unitId))]), content)
}

/**
 * Tells the desk, everyone involved, and the officers now on duty at their units, except the caller. A unit with none of these left is
 * paged as a whole.
 */
export async function announce(ctx: Context, services: Services, incident: StoredIncident, content: Page): Promise<void> {
  const involved = await listInvolved(ctx, incident.id)
  const shifts = await findOnDuty(ctx, [...involved.keys()])
  // A duplicate's recipients must not stay with this incident if the merge is undone.
  const { incidentId: _id, ...unrecorded } = content
  await pageUnit(ctx, services, incident.deskUnitId, content)
  for (const [unitId, accountIds] of involved) {
    const people = [accountIds, shifts.get(unitId)?.officer.accountId ?? []].flat()
    if (people.length === 0) await pageUnit(ctx, services, unitId, unrecorded)
    else await page(ctx, services, unitId, withoutCaller(ctx, people), unrecorded)
  }
}

/** Sends the pushes that an earlier release queued under this name. */
export const pushJob = ({ digests }: Services): Job => ({ ...pushUrgentJob(digests), name: 'incidents.push' })
