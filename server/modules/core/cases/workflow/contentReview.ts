/** The three reviews of content that a module stores itself, such as a course or an exhibition hall (procedures/learning/contentReview.ts). */
import { randomUUID } from 'node:crypto'
import type { z } from 'zod'
import type { PackReview } from '#contract/party-life/study'
import { type Context, type Node, type Services, sql } from '#platform'
import { type Answers, getCaseState } from '#procedures'
import { dayOf } from '#rules'
import { type CaseDetail, readCaseDetail } from '../caseDetail.ts'
import { createCaseWithHistory } from '../open.ts'
import { applyAutomaticStep, applyStep } from './applyStep.ts'
import { assertStepAllowed } from './validateStep.ts'

export type ContentReview = z.output<typeof PackReview>

const lockCase = (ctx: Context, services: Services, { caseId }: ContentReview): Promise<CaseDetail> =>
  readCaseDetail(ctx, services, sql`k.id = ${caseId}`, true)

/**
 * Sends content to the first review: in its open case, or else in a new one.
 * @param review the content's latest review
 * @throws DomainError WRONG_STATE if the open case has been resubmitted too often
 */
export async function submitForReview(
  ctx: Context,
  services: Services,
  node: Node,
  { procedure, answers, review }: { procedure: string; answers: Answers; review: ContentReview | null },
): Promise<void> {
  const actor = { side: 'staff', nodeId: node.id }
  if (review === null || review.state === 'APPROVED' || review.state === 'DROPPED') {
    const { id: accountId, name: byName } = ctx.account
    const opening = { ...actor, id: randomUUID(), step: 'open', accountId, byName, on: dayOf(ctx.now), answers }
    await createCaseWithHistory(ctx, services, { id: randomUUID(), organisation: node, procedure, rows: [opening] })
    return
  }
  await applyAutomaticStep(ctx, services, await lockCase(ctx, services, review), 'restart')
  const returned = await lockCase(ctx, services, review)
  await assertStepAllowed(ctx, returned, { ...actor, step: 'correct' })
  await applyStep(ctx, services, returned, { ...actor, entryId: randomUUID(), step: 'correct', answers: {} })
}

/** Ends the review of withdrawn content, if it is still open. */
export async function cancelReview(ctx: Context, services: Services, review: ContentReview | null): Promise<void> {
  if (review !== null) await applyAutomaticStep(ctx, services, await lockCase(ctx, services, review), 'cancel')
}

/** Summarises a review case, for the owning module to store with its content. */
export const toContentReview = ({ id, life, rows }: CaseDetail): ContentReview =>
  ({ caseId: id, state: getCaseState(life), returnReason: rows.at(-1)?.answers['fault'] ?? '' }) as ContentReview
