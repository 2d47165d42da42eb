/** Saves a hall and takes it through its three reviews. The draft becomes public at the final one. */
import type * as contract from '#contract/education/exhibition'
import type { BodyOf } from '#contract/operation'
import { cancelReview, type CaseDetail, type StepHooks, submitForReview, toContentReview } from '#modules/core/cases'
import { holdAssets, releaseAssets } from '#modules/media/library'
import { checkIdempotency, type Context, domainError, hashOf, type Node, save, type Services, sql, holdFiles } from '#platform'
import { assertComplete, assetIdsOf, buildContent } from './content.ts'
import { getHall, selectHalls, type StoredHall } from './read.ts'

const isUnderReview = (hall: StoredHall | undefined): boolean => ['FIRST', 'SECOND', 'FINAL'].includes(hall?.review?.state ?? '')

/** @throws DomainError INVALID, ID_TAKEN, STALE_VERSION, NOT_FOUND, WRONG_STATE */
export async function putHall(
  ctx: Context,
  services: Services,
  node: Node,
  id: string,
  input: BodyOf<typeof contract.putHall>,
): Promise<contract.Hall> {
  const { version, submits, ...sent } = input
  const contentHash = hashOf(sent)
  const before = await ctx.find(selectHalls(sql`h.id = ${id} for update of h`))
  const isUnchanged = checkIdempotency(before, { organisationId: node.id }, { contentHash }, version) !== undefined
  // A saved draft may be submitted as it is. A retried request differs from that by its older version.
  if (isUnchanged && !(submits && version === before?.version && !isUnderReview(before))) return getHall(ctx, id, true)
  const published = before?.published?.exhibits ?? []
  const draft = await buildContent(ctx, node, input, [...published, ...(before?.draft.exhibits ?? [])])
  if (submits || isUnderReview(before)) assertComplete(draft)
  await holdAssets(ctx, id, assetIdsOf([...draft.exhibits, ...published]), 'body.exhibits')
  await ctx.query(save('exhibition.hall', before, { id }, { draft, contentHash }, { organisationId: node.id, createdAt: ctx.now }))
  await holdFiles(ctx, 'exhibition.hall', id, [draft, before?.published])
  if (submits || isUnderReview(before))
    await submitForReview(ctx, services, node, {
      procedure: 'exhibition-hall',
      answers: { title: draft.title, hallId: id },
      review: before?.review ?? null,
    })
  ctx.happened('exhibition.hall.saved', node, id)
  return getHall(ctx, id, true)
}

/** Takes a hall offline and ends its review. Kiosks drop it at their next contact. Idempotent. @throws DomainError NOT_FOUND */
export async function closeHall(ctx: Context, services: Services, node: Node, id: string): Promise<void> {
  const hall = await ctx.get(selectHalls(sql`h.id = ${id} and o.id = ${node.id} for update of h`))
  await cancelReview(ctx, services, hall.review)
  await releaseAssets(ctx, id)
  await ctx.query(sql`update exhibition.hall set published = null where id = ${id}`)
  await holdFiles(ctx, 'exhibition.hall', id, hall.draft)
  if (hall.published !== null) ctx.happened('exhibition.hall.closed', node, id)
}

const lockHallOf = (ctx: Context, { life }: CaseDetail): Promise<StoredHall> =>
  ctx.get(selectHalls(sql`h.id = ${String(life.answers['hallId'])} for update of h`))

export const hallReviewHooks: Partial<StepHooks> = {
  isOffered: () => Promise.resolve(false),
  opens: () => Promise.reject(domainError('WRONG_STATE', '请在“网上展厅”中布展并提交。', 'Submit a hall under Online halls.')),
  async brings(ctx, detail, step) {
    if (step !== 'correct') return {}
    const { id, draft } = await lockHallOf(ctx, detail)
    assertComplete(draft)
    return { title: draft.title, hallId: id }
  },
  async moved(ctx, _services, detail) {
    const { id, draft, organisationId, county, path } = await lockHallOf(ctx, detail)
    const review = toContentReview(detail)
    await ctx.query(sql`update exhibition.hall set review = ${JSON.stringify(review)}::jsonb where id = ${id}`)
    if (review.state !== 'APPROVED') return
    const published = await ctx.get(sql`update exhibition.hall set published = draft where id = ${id} returning published`)
    await holdFiles(ctx, 'exhibition.hall', id, published)
    await holdAssets(ctx, id, assetIdsOf(draft.exhibits), 'body')
    ctx.happened('exhibition.hall.opened', { id: organisationId, county, path }, id)
  },
}
