/** Creates an article with a past, for the demo and for tests. Needs no signed-in caller. */
import { randomUUID } from 'node:crypto'
import { documentAssetIds } from '#contract/media/document'
import { createCaseWithHistory, type PastStep } from '#modules/core/cases'
import { holdAssets } from '#modules/media/library'
import { type Context, insert, type Node, type Services, holdFiles } from '#platform'
import type { Answers } from '#procedures'
import { dayOf } from '#rules'
import { type Content, emptyContent, fileIdsOf } from './content.ts'
import { putPlacement } from './placements.ts'
import { freezeRevision } from './review.ts'

export { putOwnChannels } from './channels.ts'
export { decideSubmission, putSubmission } from './submissions.ts'

interface SeedArticle {
  id: string
  node: Node
  /** Its files must exist; their owner is not checked. */
  content: Partial<Content> & Pick<Content, 'title' | 'document'>
  /** May have a fraction, which sets the time of day. */
  daysAgo: number
  /** The author, then up to three reviewers who have passed it. With three it is published, or scheduled if `publishAt` is ahead. */
  people: readonly { name: string; accountId?: string | undefined }[]
  isDraft?: boolean
  isPinned?: boolean
  isLead?: boolean
}

const steps = ['open', 'first', 'second', 'final']

export async function seedArticle(ctx: Context, services: Services, article: SeedArticle): Promise<void> {
  const { id, node, daysAgo, people, isDraft = false, isPinned = false, isLead = false } = article
  const content = { ...emptyContent, ...article.content }
  const at = new Date(ctx.now.getTime() - daysAgo * 86_400_000)
  const authorName = people[0]?.name ?? ''
  const row = { id, organisationId: node.id, path: node.path, content, fileIds: fileIdsOf(content), editorName: authorName, updatedAt: at }
  await ctx.query(insert('news.article', row))
  await holdFiles(ctx, 'news.article', id, row.fileIds)
  if (isDraft) return
  await holdAssets(ctx, id, documentAssetIds(content.document), 'document')
  const { answers, brought } = await freezeRevision(ctx, node, { id, content, authors: [], revision: 0 }, { authorName, submittedAt: at })
  const passed: Answers = { verdict: 'PASS', isScheduled: content.publishAt !== null && new Date(content.publishAt) > ctx.now }
  const rows = people.map(({ name, accountId = null }, n): PastStep => ({
    id: randomUUID(),
    step: steps[n] ?? '',
    side: steps[n] === 'final' ? 'head' : n === 0 ? 'staff' : 'reviewer',
    nodeId: node.id,
    accountId,
    byName: name,
    on: dayOf(at),
    at: at.toISOString(),
    answers: n === 0 ? { ...answers, ...brought } : passed,
  }))
  await createCaseWithHistory(ctx, services, { id, organisation: node, procedure: 'article', rows })
  if (isPinned || isLead) await putPlacement(ctx, node, id, { isPinned, isLead })
}
