/** An article for a merged branch goes to its successor, as long as that is within the publisher's subtree. */
import { findMergerSuccessor, findNodes } from '#modules/directory/organisations'
import { type Context, type Node, sql, type NodeChange, nodeReference, type Reference } from '#platform'

/** Returns the path at which the members of `audience` now read the publisher's articles. */
export async function getAudiencePath(ctx: Context, publisher: Node, audience: Node): Promise<string> {
  const successor = audience.ended ? await findMergerSuccessor(ctx, audience.id) : undefined
  if (successor === undefined) return audience.path
  const { path } = (await findMergerSuccessor(ctx, publisher.id)) ?? publisher
  return successor.path.startsWith(path) ? successor.path : audience.path
}

async function readdressArticles(ctx: Context, { from }: NodeChange): Promise<void> {
  const isAddressed = sql`kind = 'article' and audience_path = ${from.path}`
  const publishers = await ctx.query(sql<{ id: string }>`select distinct organisation_id as id from news.publication where ${isAddressed}`)
  for (const publisher of await findNodes(
    ctx,
    publishers.map(({ id }) => id),
  )) {
    const path = await getAudiencePath(ctx, publisher, from)
    await ctx.query(sql`update news.publication set audience_path = ${path} where ${isAddressed} and organisation_id = ${publisher.id}`)
  }
}

export const audienceReference: Reference = {
  to: 'path',
  rules: [{ on: ['merged'], policy: 'follow', isLive: () => sql`t.kind = 'article'`, run: readdressArticles, undo: { policy: 'restore' } }],
}

/** A draft follows, and so does an article whose case is open, because that case follows. */
export const authorReference: Reference = nodeReference({
  on: ['merged'],
  policy: 'follow',
  path: 'path',
  isLive: () => sql`not exists (select from cases.case k where k.id = t.id and k.closed_on is not null)`,
  what: { zh: '篇稿件', en: 'articles' },
})
