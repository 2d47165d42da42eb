/** Connects a pack with its `study-pack` case. The pending content replaces the published one at the final review. */
import type { z } from 'zod'
import type { Pack } from '#contract/party-life/study'
import { type CaseDetail, type StepHooks, toContentReview } from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { holdAssets } from '#modules/media/library'
import { type Context, domainError, relation, sql, holdFiles } from '#platform'
import { assetIdsOf } from './parts.ts'

export type PackContent = Pick<
  z.output<typeof Pack>,
  'title' | 'summary' | 'topic' | 'parts' | 'bytes' | 'minutes' | 'expiresOn' | 'version'
>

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
    const { county } = detail
    const { id, organisationId, isPublished, pending } = await lockPackOf(ctx, detail)
    const review = toContentReview(detail)
    await ctx.query(sql`update study.pack set review = ${JSON.stringify(review)}::jsonb where county = ${county} and id = ${id}`)
    if (review.state !== 'APPROVED') return
    await ctx.query(sql`
      update study.pack p set (title, summary, topic, parts, bytes, minutes, expires_on, version)
          = (n.title, n.summary, coalesce(n.topic, ''), n.parts, n.bytes, n.minutes, n.expires_on, n.version),
        pending = null, is_published = true, published_at = case when p.is_published then p.published_at else platform.now() end
      from ${relation('study.pack', [pending])} n where p.county = ${county} and p.id = ${id}`)
    await holdFiles(ctx, 'study.pack', id, pending)
    await holdAssets(ctx, id, assetIdsOf(pending.parts), 'body')
    const node = await findNode(ctx, organisationId)
    if (node !== undefined) ctx.happened('study.pack.published', node, id, { data: { title: pending.title, again: isPublished } })
  },
}
