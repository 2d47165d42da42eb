/**
 * Closing an agency. Matters and posts change in the same transaction; the modules for cases, bookings and registers react to the event.
 */
import * as contract from '#contract/directory/agencies'
import type { BodyOf } from '#contract/operation'
import {
  domainError,
  type Context,
  DomainError,
  endPostsAt,
  advisoryLock,
  requireApproval,
  type Node,
  type Services,
  sql,
  notifyAll,
  validationError,
  defineSingleHook,
  type LocalizedText,
  joinSentences,
} from '#platform'
import { dayOf } from '#rules'
import type { OpenWork } from '#modules/directory/organisations'
import { agencyId } from './seed.ts'

type Input = BodyOf<typeof contract.closeAgency>

/** Describes what the declared references do when this agency closes. */
export const closingWorkHook = defineSingleHook<(ctx: Context, agencyId: string) => Promise<OpenWork>>('agencies.closingWork')

/** Lists what closing an agency does to its records, as far as the caller may see them. */
export const listClosingEffects = async (ctx: Context, id: string): Promise<LocalizedText[]> =>
  (await ctx.hooks.find(closingWorkHook)?.(ctx, id))?.effects ?? []

/** The ID of the county's discipline office. No other agency may read its complaints, and it cannot be a successor. */
const disciplineOfficeId = ({ county }: Node) => agencyId(`${county}000000`, 'DISCIPLINE')

/** @throws DomainError ASK_SUPERIOR, KIND_NOT_APPLICABLE */
async function assertCanClose(ctx: Context, node: Node): Promise<void> {
  if (ctx.post.node.id === node.id)
    throw domainError('ASK_SUPERIOR', '撤销本机构须由上级机构办理。', 'Only the parent agency can close this agency.')
  if (node.id === disciplineOfficeId(node))
    throw domainError(
      'KIND_NOT_APPLICABLE',
      '纪委监委信访室的办件不得移交，该机构不可撤销。',
      'The discipline office cannot be closed because its cases cannot be transferred.',
    )
  if ((await ctx.find(sql`select from agencies.agency where parent_id = ${node.id} and closed_on is null limit 1`)) !== undefined)
    throw domainError('KIND_NOT_APPLICABLE', '该机构存在下级机构，请先撤销下级机构。', 'Close this agency’s subordinate agencies first.')
}

/**
 * Closes an agency after a second person approves, moves its matters to the successor and ends its posts.
 * @throws DomainError ASK_SUPERIOR, KIND_NOT_APPLICABLE, INVALID, ENDED, AGREEMENT_NEEDED
 */
export async function closeAgency(ctx: Context, services: Services, node: Node, input: Input): Promise<void> {
  const { id, parentId, kind, name } = node
  // If two agencies concurrently name each other as successor, the lock makes the second request see a closed successor.
  await advisoryLock(ctx, 'closing agencies')
  const { successorId } = await ctx.get(sql<{ successorId: string | null }>`select successor_id from agencies.agency where id = ${id}`)
  if (successorId === input.successorId) return
  if (successorId !== null) throw new DomainError('ENDED')
  await assertCanClose(ctx, node)
  const successor = await ctx.find(sql<Pick<Node, 'id' | 'name' | 'path'>>`
    select id, name, path from agencies.agency
    where id = ${input.successorId} and id not in (${id}, ${disciplineOfficeId(node)}) and closed_on is null
      and (id = ${parentId} or (parent_id = ${parentId} and kind = ${kind}))`)
  if (successor === undefined)
    throw validationError(
      'INVALID',
      'body.successorId',
      '请选择其上级机构或同一上级的同类机构。',
      'Select the parent agency, or an agency of the same type under it.',
    )
  await requireApproval(ctx, services, {
    operation: contract.closeAgency,
    needs: 'change:agency',
    node,
    about: {
      zh: `撤销${name}，由${successor.name}承接；相关岗位和对接密钥同时失效，不可恢复。依据：${input.source}`,
      en: `Permanently close ${name} and revoke its roles and keys. ${successor.name} takes over. ${input.source}`,
    },
    beside: joinSentences(await listClosingEffects(ctx, id)),
    asked: { params: { agencyId: id }, body: input },
  })
  await handOverAgency(ctx, services, node, successor, { source: input.source })
}

/**
 * Closes an agency that has been checked: moves its matters to the successor and ends its posts.
 * @param data added to the event; `areaName` is set when the agency's area is retired with it
 */
export async function handOverAgency(
  ctx: Context,
  services: Services,
  node: Node,
  successor: Pick<Node, 'id' | 'name' | 'path'>,
  data: { source?: string; areaName?: string },
): Promise<void> {
  const { id, name } = node
  await ctx.query(sql`
    update agencies.agency set successor_id = ${successor.id}, closed_on = coalesce(closed_on, ${dayOf(ctx.now)}) where id = ${id} or successor_id = ${id}`)
  await ctx.query(sql`update agencies.charge set agency_id = ${successor.id} where agency_id = ${id}`)
  await notifyAll(ctx, await endPostsAt(ctx, id), {
    kind: 'agencies.closed',
    title: { zh: `${name}已撤销`, en: `${name} has been closed` },
    body: {
      zh: `相关业务由${successor.name}承接，您的原岗位已终止。如需新岗位，请联系安全管理员。`,
      en: `${successor.name} takes over and your role has ended. Contact the security administrator for a new role.`,
    },
    because: { zh: `您曾在${name}任职。`, en: `You held a role at ${name}.` },
    href: '/me',
    once: `agencies.closed:${id}`,
  })
  ctx.happened('agencies.agency.closed', node, id, { data: { into: successor.id, intoPath: successor.path, ...data } })
  ctx.after(() => services.forget())
}
