/**
 * Starts and ends emergency mode. The platform's approvals do not fit: they go up the requester's own tree and wait for a week, whereas
 * any second officer of the area may confirm this, and only while the request is fresh.
 */
import type * as contract from '#contract/command/jurisdictions'
import { emergencyRequestHours, type NamedArea } from '#contract/command/jurisdictions'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { holds, roleNames } from '#contract/roles'
import {
  advisoryLock,
  type Context,
  deleteNotifications,
  domainError,
  DomainError,
  insert,
  isContributorSql,
  type LocalizedText,
  notifyUrgently,
  sql,
  type TableRow,
  type TaskSource,
  isUsablePostSql,
} from '#platform'
import { dayOf } from '#rules'
import { findEmergencyMode } from './emergency.ts'
import { dutyOfficeOf, findJurisdiction, getJurisdiction } from './jurisdiction.ts'

type Request = Pick<
  TableRow<'jurisdictions.emergency_request'>,
  'id' | 'accountId' | 'reason' | 'hours' | 'requestedBy' | 'requestedAt'
> & {
  isOwn: boolean
}

const hourMilliseconds = 3_600_000
const href = '/console/roster'
/** The roles that may use the command centre. */
export const commandRoles = roleNames.filter((role) => holds(role, 'use:command', true))

/** Finds the area's pending request. It is the caller's own if any account of the same person made it. */
const findRequest = (ctx: Context, { code }: NamedArea) =>
  ctx.find(sql<Request>`
    select r.id, r.account_id, r.reason, r.hours, r.requested_by, r.requested_at,
      exists (select from platform.account a where a.id = ${ctx.account.id} and ${isContributorSql({ accounts: sql`array[r.account_id]` })}) as is_own
    from jurisdictions.emergency_request r
    where r.area_code = ${code} and r.requested_at > ${new Date(ctx.now.getTime() - emergencyRequestHours * hourMilliseconds)}`)

/** Lists the other officers who oversee the area and, with `withBelow`, those of the duty offices up to two levels below it. */
async function listOfficers(ctx: Context, { code }: NamedArea, withBelow: boolean): Promise<string[]> {
  const rows = await ctx.query(sql<{ accountId: string }>`
    select distinct p.account_id from platform.post p
    where p.role = any(${commandRoles}::text[]) and ${isUsablePostSql} and p.account_id <> ${ctx.account.id} and p.node_id in (
      select id from agencies.agency where area_code = ${code} and jurisdictions.area_of(path) = ${code}
      union all select id from organisations.organisation
        where area_code = ${code} and case when kind = 'LOCAL_COMMITTEE' or area_code not like '%000000' then jurisdictions.area_of(path) = ${code} end
      union all select ${dutyOfficeOf(sql`a.code`)} from areas.area a
        where ${withBelow} and a.parent_code in (select code from areas.area where ${code} in (code, parent_code)))`)
  return rows.map(({ accountId }) => accountId)
}

async function announce(ctx: Context, area: NamedArea, id: string, change: 'started' | 'ended', body: LocalizedText): Promise<void> {
  ctx.happened(`jurisdictions.emergency.${change}`, ctx.post.node, id, { person: null, data: { areaCode: area.code } })
  await notifyUrgently(ctx, await listOfficers(ctx, area, true), {
    kind: 'jurisdictions.emergency',
    title:
      change === 'started'
        ? { zh: `${area.name}已启动应急状态`, en: `Emergency mode has started in ${area.name}` }
        : { zh: `${area.name}已解除应急状态`, en: `Emergency mode has ended in ${area.name}` },
    body,
    because: { zh: '您所在单位承担该地区的值班工作。', en: 'Your unit is on duty in this area.' },
    href,
    once: `emergency ${id} ${change}`,
  })
}

async function lockArea(ctx: Context): Promise<NamedArea> {
  const area = await getJurisdiction(ctx)
  await advisoryLock(ctx, `emergency ${area.code}`)
  return area
}

const wasStarted = async (ctx: Context, { code }: NamedArea, id: string) =>
  (await ctx.find(sql`select from jurisdictions.emergency where id = ${id} and area_code = ${code}`)) !== undefined

export async function getEmergency(ctx: Context): Promise<ReturnsOf<typeof contract.getEmergency>> {
  const area = await findJurisdiction(ctx)
  const { id } = ctx.post.node
  // A department oversees no area, but works under the mode of its own.
  const own = await ctx.find(sql<{ code: string }>`
    select area_code as code from agencies.agency where id = ${id} union all select area_code from organisations.organisation where id = ${id}`)
  const mode = own && (await findEmergencyMode(ctx, own.code))
  const request = area && (await findRequest(ctx, area))
  const below = await ctx.query(sql<{ name: string }>`
    select a.short_name as name from jurisdictions.emergency e join areas.area a on a.code = e.area_code
    where ${area?.code ?? ''} = any(a.above) and e.ended_at is null and e.expires_at > ${ctx.now} order by a.code`)
  return { area: area ?? null, below: below.map(({ name }) => name), mode: mode ?? null, request: request ?? null }
}

/** @throws DomainError KIND_NOT_APPLICABLE without a jurisdiction, ID_TAKEN, WRONG_STATE if another request is pending */
export async function requestEmergency(
  ctx: Context,
  id: string,
  { reason, hours }: BodyOf<typeof contract.requestEmergency>,
): Promise<void> {
  const area = await lockArea(ctx)
  const pending = await findRequest(ctx, area)
  if (pending?.id === id || (await wasStarted(ctx, area, id))) return
  if (pending !== undefined)
    throw domainError(
      'WRONG_STATE',
      `${pending.requestedBy}已提交申请，请确认或驳回该申请。`,
      `${pending.requestedBy} has already made a request. Confirm or reject it.`,
    )
  await ctx.query(sql`delete from jurisdictions.emergency_request where area_code = ${area.code}`)
  const taken = sql`select from jurisdictions.emergency where id = ${id} union all select from jurisdictions.emergency_request where id = ${id}`
  if ((await ctx.find(taken)) !== undefined) throw new DomainError('ID_TAKEN')
  const { id: accountId, name } = ctx.account
  const row = { areaCode: area.code, id, reason, hours, accountId, requestedBy: name, requestedAt: ctx.now }
  await ctx.query(insert('jurisdictions.emergency_request', [row]))
  ctx.happened('jurisdictions.emergency.requested', ctx.post.node, id, { person: null, data: { areaCode: area.code } })
  await notifyUrgently(ctx, await listOfficers(ctx, area, false), {
    kind: 'jurisdictions.requested',
    title: { zh: `${name}申请启动${area.name}应急状态`, en: `${name} asks to start emergency mode in ${area.name}` },
    body: { zh: reason, en: reason },
    because: { zh: '启动应急状态须由本辖区另一人确认。', en: 'A second officer of the area must confirm emergency mode.' },
    href,
    once: `emergency ${id}`,
  })
}

async function deleteRequest(ctx: Context, area: NamedArea, id: string): Promise<void> {
  await ctx.query(sql`delete from jurisdictions.emergency_request where id = ${id}`)
  const officers = [...(await listOfficers(ctx, area, false)), ctx.account.id]
  await deleteNotifications(
    ctx,
    officers.map((accountId) => ({ accountId, once: `emergency ${id}` })),
  )
}

/**
 * Starts the mode. It replaces a mode that is in force in the same area, which is how two people extend it.
 * @throws DomainError NOT_FOUND unless the request is pending, SAME_PERSON
 */
export async function confirmEmergency(ctx: Context, id: string): Promise<void> {
  const area = await lockArea(ctx)
  if (await wasStarted(ctx, area, id)) return
  const request = await findRequest(ctx, area)
  if (request?.id !== id)
    throw domainError('NOT_FOUND', '该申请已撤销或已过期，请重新申请。', 'The request was cancelled or has expired. Make a new one.')
  if (request.isOwn) throw domainError('SAME_PERSON', '须由本辖区另一人确认。', 'Another officer of the area must confirm it.')
  const { reason, hours, requestedBy } = request
  await deleteRequest(ctx, area, id)
  await ctx.query(sql`
    update jurisdictions.emergency set ended_at = ${ctx.now} where area_code = ${area.code} and ended_at is null and expires_at > ${ctx.now}`)
  const expiresAt = new Date(ctx.now.getTime() + hours * hourMilliseconds)
  const row = { id, areaCode: area.code, reason, startedAt: ctx.now, expiresAt, requestedBy, approvedBy: ctx.account.name }
  await ctx.query(insert('jurisdictions.emergency', [row]))
  await announce(ctx, area, id, 'started', {
    zh: `事由：${reason}（${hours}小时后自动解除）`,
    en: `Reason: ${reason} (ends in ${hours} hours)`,
  })
}

/** Cancels a pending request, or ends the mode early. Does nothing if neither applies to the caller's area. */
export async function endEmergency(ctx: Context, id: string): Promise<void> {
  const area = await lockArea(ctx)
  const request = await findRequest(ctx, area)
  const { name } = ctx.account
  if (request?.id === id) {
    await deleteRequest(ctx, area, id)
    await notifyUrgently(ctx, request.isOwn ? [] : [request.accountId], {
      kind: 'jurisdictions.emergency',
      title: { zh: `${name}驳回了启动应急状态的申请`, en: `${name} rejected the request for emergency mode` },
      body: { zh: request.reason, en: request.reason },
      because: { zh: '您提交了该申请。', en: 'You made this request.' },
      href,
      once: `emergency ${id} rejected`,
    })
    return ctx.happened('jurisdictions.emergency.cancelled', ctx.post.node, id, { person: null, data: { areaCode: area.code } })
  }
  const ended = await ctx.find(sql`
    update jurisdictions.emergency set ended_at = ${ctx.now}
    where id = ${id} and area_code = ${area.code} and ended_at is null and expires_at > ${ctx.now} returning id`)
  if (ended !== undefined) await announce(ctx, area, id, 'ended', { zh: `由${name}提前解除。`, en: `${name} ended it early.` })
}

export const confirmationTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  const area = post !== null && commandRoles.includes(post.role) ? await findJurisdiction(ctx) : undefined
  const request = area && (await findRequest(ctx, area))
  if (area === undefined || request === undefined || request.isOwn) return []
  return [
    {
      key: `emergency ${request.id}`,
      kind: 'jurisdictions.confirmEmergency',
      title: { zh: `确认启动${area.name}应急状态`, en: `Confirm emergency mode in ${area.name}` },
      note: { zh: `${request.requestedBy}：${request.reason}`, en: `${request.requestedBy}: ${request.reason}` },
      act: { zh: '审核申请', en: 'Review' },
      href,
      postId: ctx.post.id,
      since: dayOf(new Date(request.requestedAt)),
      due: null,
      grave: { zh: '紧急', en: 'Urgent' },
    },
  ]
}
