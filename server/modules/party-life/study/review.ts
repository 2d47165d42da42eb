/** Connects a pack with its `study-pack` case. The pending content replaces the published one at the final review. */
import { randomUUID } from 'node:crypto'
import type { z } from 'zod'
import type { Pack, PackReview } from '#contract/party-life/study'
import {
  applyAutomaticStep,
  applyStep,
  assertStepAllowed,
  type CaseDetail,
  createCaseWithHistory,
  readCaseDetail,
  type StepHooks,
} from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { type Context, domainError, type Node, relation, type Services, sql } from '#platform'
import { getCaseState } from '#procedures'
import { dayOf } from '#rules'

export type PackContent = Pick<z.output<typeof Pack>, 'title' | 'summary' | 'parts' | 'bytes' | 'minutes' | 'expiresOn' | 'version'>
type Review = z.output<typeof PackReview>

const lockCase = (ctx: Context, services: Services, { caseId }: Review): Promise<CaseDetail> =>
  readCaseDetail(ctx, services, sql`k.id = ${caseId}`, true)

/**
 * Sends a pack's pending content to the first review: in its open case, or else in a new one.
 * @throws DomainError WRONG_STATE if the open case has been resubmitted too often
 */
export async function submitForReview(
  ctx: Context,
  services: Services,
  node: Node,
  { id: packId, title, review }: { id: string; title: string; review: Review | null },
): Promise<void> {
  const actor = { side: 'staff', nodeId: node.id }
  if (review === null || review.state === 'APPROVED' || review.state === 'DROPPED') {
    const { id: accountId, name: byName } = ctx.account
    const opening = { ...actor, id: randomUUID(), step: 'open', accountId, byName, on: dayOf(ctx.now), answers: { title, packId } }
    await createCaseWithHistory(ctx, services, { id: randomUUID(), organisation: node, procedure: 'study-pack', rows: [opening] })
    return
  }
  await applyAutomaticStep(ctx, services, await lockCase(ctx, services, review), 'restart')
  const returned = await lockCase(ctx, services, review)
  await assertStepAllowed(ctx, returned, { ...actor, step: 'correct' })
  await applyStep(ctx, services, returned, { ...actor, entryId: randomUUID(), step: 'correct', answers: {} })
}

/** Ends the review of a withdrawn pack, if it is still open. */
export async function cancelReview(ctx: Context, services: Services, review: Review | null): Promise<void> {
  if (review !== null) await applyAutomaticStep(ctx, services, await lockCase(ctx, services, review), 'cancel')
}

const lockPackOf = (ctx: Context, { county, life }: CaseDetail) =>
  ctx.get(sql<{ id: string; organisationId: string; isPublished: boolean; pending: PackContent }>`
    select id, organisation_id, is_published, pending from study.pack
    where county = ${county} and id = ${String(life.answers['packId'])} for update`)

export const packReviewHooks: Partial<StepHooks> = {
  isOffered: () => Promise.resolve(false),
  opens: () => Promise.reject(domainError('WRONG_STATE', '请在“学习资源”中提交学习资料。', 'Submit study material under Study materials.')),
  async brings(ctx, detail, step) {
    if (step !== 'correct') return {}
    const { id, pending } = await lockPackOf(ctx, detail)
    return { title: pending.title, packId: id }
  },
  async moved(ctx, _services, detail) {
    const { county, id: caseId, life, rows } = detail
    const { id, organisationId, isPublished, pending } = await lockPackOf(ctx, detail)
    const state = getCaseState(life)
    const review = { caseId, state, returnReason: rows.at(-1)?.answers['fault'] ?? '' }
    await ctx.query(sql`update study.pack set review = ${JSON.stringify(review)}::jsonb where county = ${county} and id = ${id}`)
    if (state !== 'APPROVED') return
    await ctx.query(sql`
      update study.pack p set (title, summary, parts, bytes, minutes, expires_on, version) = (n.title, n.summary, n.parts, n.bytes, n.minutes, n.expires_on, n.version),
        pending = null, is_published = true, published_at = case when p.is_published then p.published_at else platform.now() end
      from ${relation('study.pack', [pending])} n where p.county = ${county} and p.id = ${id}`)
    const node = await findNode(ctx, organisationId)
    if (node !== undefined) ctx.happened('study.pack.published', node, id, { data: { title: pending.title, again: isPublished } })
  },
}
