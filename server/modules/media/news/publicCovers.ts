/** Pictures of activities that are fit for a public display. */
import { type Context, type Node, Scope, sql } from '#platform'
import { isReadableAt } from './items.ts'

interface PublicCover {
  articleId: string
  fileId: string
  title: string
  organisationName: string
  publishedAt: string
}

/**
 * Lists the covers of the public articles that a subtree published in the past year, newest first. Only 要闻 and 基层动态 count: the other
 * channels hold notices, guides and portraits. The conditions match the index `publication_public_cover`.
 */
export async function listPublicCovers(ctx: Context, node: Node, limit: number): Promise<PublicCover[]> {
  // A large subtree is read by date, and a small one by organisation (ADR 0017).
  await ctx.query(sql`set local plan_cache_mode = force_custom_plan`)
  return ctx.query(sql<PublicCover>`
    select n.id as article_id, n.thumbnail_id as file_id, n.title, o.short_name as organisation_name, n.published_at
    from news.publication n join organisations.organisation o on o.id = n.organisation_id
    where ${isReadableAt('')} and n.kind = 'article' and n.thumbnail_id is not null and n.channel_id in ('NEWS', 'VILLAGES')
      and ${new Scope(node.path).covers(sql`o.path`)} and n.published_at > ${ctx.now}::timestamptz - interval '1 year'
    order by n.published_at desc, n.id desc limit ${limit}`)
}
