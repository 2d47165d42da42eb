/**
 * An opening is a temporary permit to read a file's sealed (密封) section. It needs a head's approval or, in an emergency, a head's later
 * acknowledgement. Both kinds expire automatically.
 */
import * as contract from '#contract/intranet/cadres'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import {
  type Call,
  checkIdempotency,
  type Context,
  domainError,
  insert,
  listPage,
  newestFirst,
  type Node,
  type Services,
  sql,
  type TaskSource,
} from '#platform'
import { dayOf } from '#rules'
import { requireHeadApproval } from './approvals.ts'
import { officeColumns, getFile, isOwnFile } from './file.ts'

/** How long each kind of opening lasts. */
const openingMinutes = { AGREED: 24 * 60, EMERGENCY: 30 }

/**
 * Gives the caller temporary access to a file's sealed section.
 * @throws DomainError AGREEMENT_NEEDED, OWN_FILE, NOT_NOTED
 */
export async function openSealed(
  ctx: Context,
  services: Services,
  { node, params, body }: Call<typeof contract.openSealed>,
): Promise<void> {
  const { cadreId, openingId: id } = params
  const { id: accountId, name } = ctx.account
  const file = await getFile(ctx, node, cadreId)
  await ctx.query(sql`select pg_advisory_xact_lock(hashtextextended(${`opening ${accountId}`}, 0))`)
  const before = await ctx.find(sql<{ cadreId: string; accountId: string; kind: string; reason: string }>`
    select cadre_id, account_id, kind, reason from cadres.opening where county = ${node.county} and id = ${id}`)
  if (checkIdempotency(before, { cadreId, accountId }, body) !== undefined) return
  if (body.kind === 'AGREED') {
    await requireHeadApproval(ctx, services, node, [cadreId], {
      operation: contract.openSealed,
      about: {
        zh: `开启${file.name}档案的密封内容（1天）：${body.reason}`,
        en: `Unseal the file of ${file.name} for one day: ${body.reason}`,
      },
      asked: { params, body },
      matter: [cadreId],
    })
  } else if (await ctx.find(sql`select from cadres.opening where account_id = ${accountId} and kind = 'EMERGENCY' and noted_by is null`)) {
    throw domainError(
      'NOT_NOTED',
      '上次紧急开启尚未经负责人确认，请申请双人复核。',
      'Your last emergency access is not acknowledged yet. Request two-person approval instead.',
    )
  }
  const until = new Date(ctx.now.getTime() + openingMinutes[body.kind] * 60_000)
  await ctx.query(insert('cadres.opening', { ...officeColumns(node), ...body, id, cadreId, accountId, byName: name, until }))
  ctx.happened(body.kind === 'AGREED' ? 'cadres.sealed.opened' : 'cadres.sealed.broken', node, cadreId)
}

/** Ends an opening. Its user or a head may do so. A head who ends another user's opening also acknowledges it. */
export async function endOpening(ctx: Context, office: Node, id: string): Promise<void> {
  const { id: me, name } = ctx.account
  const isHead = holds(ctx.post.role, 'decide:personnel', true)
  const { cadreId } = await ctx.get(sql<{ cadreId: string }>`
    update cadres.opening o set until = least(until, ${ctx.now}), noted_by = coalesce(noted_by, case when account_id <> ${me} then ${name}::text end)
    from cadres.file f where f.county = o.county and f.id = o.cadre_id and not ${isOwnFile(ctx)}
      and o.county = ${office.county} and o.id = ${id} and o.node_id = ${office.id} and (account_id = ${me} or ${isHead}::boolean) returning cadre_id`)
  ctx.happened('cadres.sealed.closed', office, cadreId)
}

export const listOpenings = (
  ctx: Context,
  office: Node,
  query: QueryOf<typeof contract.listOpenings>,
): Promise<ReturnsOf<typeof contract.listOpenings>> =>
  listPage(ctx, query, {
    columns: sql`o.id, o.cadre_id, f.name, o.by_name, o.kind, o.reason, o.at, o.until, o.noted_by`,
    from: sql`cadres.opening o join cadres.file f on f.county = o.county and f.id = o.cadre_id`,
    where: sql`o.node_id = ${office.id} and not ${isOwnFile(ctx)}`,
    order: newestFirst(sql`o.at`, sql`o.id`),
  })

/** Tasks for a head to acknowledge other users' emergency openings. */
export const emergencyOpeningTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'decide:personnel', true)) return []
  const waiting = await ctx.query(sql<{ id: string; byName: string; at: string }>`
    select o.id, o.by_name, o.at from cadres.opening o join cadres.file f on f.county = o.county and f.id = o.cadre_id
    where o.node_id = ${post.node.id} and o.kind = 'EMERGENCY' and o.noted_by is null and o.account_id <> ${ctx.account.id} and not ${isOwnFile(ctx)}`)
  return waiting.map(({ id, byName, at: moment }) => ({
    key: `opening ${id}`,
    kind: 'cadres.note',
    title: { zh: `${byName}已紧急开启档案密封内容`, en: `${byName} used emergency access to a sealed file` },
    note: { zh: '请核实开启理由，确认后立即重新密封。', en: 'Review the reason. Acknowledging reseals the file immediately.' },
    act: { zh: '去确认', en: 'Acknowledge' },
    href: '/console/looks?view=openings',
    postId: post.id,
    since: dayOf(new Date(moment)),
    due: dayOf(new Date(moment)),
  }))
}
