/** Published items as readers get them. Every query on `news.publication n` for a reader must use `isReadable` or `isReadableAt`. */
import type { z } from 'zod'
import type * as contract from '#contract/media/news'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { nameOf } from '#modules/directory/organisations'
import { type Context, listPage, newestFirst, type RawBuilder, sql } from '#platform'
import { ownChannelName, toChannel } from './channels.ts'
import type { Content } from './content.ts'

export type NewsItem = z.output<typeof contract.NewsItem>
export type ItemRow = Omit<NewsItem, 'channel' | 'feature'> & { channelId: string; channelName: string | null }

/** SQL: publication `n` is addressed to a reader with a post at this path. A visitor's path is empty. */
export const isReadableAt = (path: string): RawBuilder<boolean> =>
  path === '' ? sql`n.audience_path = ''` : sql`n.audience_path = any(${['', ...pathsDownTo(path)]}::text[])`

/** SQL: publication `n` is addressed to the caller, or is an article that they can open as an editor. */
export function isReadable(ctx: Context): RawBuilder<boolean> {
  const { post } = ctx.caller
  const isAddressed = isReadableAt(post?.node.path ?? '')
  if (post === null || !holds(post.role, 'handle:content', true)) return isAddressed
  return sql`(${isAddressed} or exists (select from news.article a where a.id = n.id and ${ctx.scope.covers(sql`a.path`)}))`
}

/** Lists the paths from the top organisation down to this one. */
export const pathsDownTo = (path: string): string[] => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1))

/** SQL: the columns of an `ItemRow` from publication `n`. */
export const itemColumns = ({ channelId = sql`n.channel_id`, summary = sql`n.summary` } = {}): RawBuilder<ItemRow> =>
  sql`n.id, n.kind, n.revision, n.title, ${summary} as summary, n.thumbnail_id as cover_file_id, n.published_at,
    n.audience_path = '' as is_public, ${nameOf(sql`n.organisation_id`)} as organisation_name,
    ${channelId} as channel_id, ${ownChannelName(channelId)} as channel_name`

export const withChannel = <Row extends ItemRow>({ channelId, channelName, ...row }: Row) => ({
  ...row,
  channel: toChannel(channelId, channelName),
})

export const toItem = (row: ItemRow, feature: NewsItem['feature'] = null): NewsItem => ({ ...withChannel(row), feature })

export const shareUrlOf = (origin: string, id: string): string => `${origin}/feeds/news/${id}`

/** @throws DomainError NOT_FOUND unless the article is published to the caller */
export async function getArticle(ctx: Context, id: string, origin: string): Promise<ReturnsOf<typeof contract.getArticle>> {
  const { content, ...row } = await ctx.get(sql<ItemRow & { content: Content }>`
    select ${itemColumns()}, n.content from news.publication n where n.id = ${id} and n.kind = 'article' and ${isReadable(ctx)}`)
  const { document, source, correctionNote, coverFileId } = content
  return { ...withChannel(row), document, source, correctionNote, coverFileId, shareUrl: row.isPublic ? shareUrlOf(origin, id) : null }
}

/** Checks whether one of these items is published to the caller. */
export const mayReadAny = async (ctx: Context, ids: readonly string[]): Promise<boolean> =>
  (await ctx.find(sql`select from news.publication n where n.id = any(${ids}::uuid[]) and ${isReadable(ctx)} limit 1`)) !== undefined

export async function listFavourites(
  ctx: Context,
  query: QueryOf<typeof contract.listFavourites>,
): Promise<ReturnsOf<typeof contract.listFavourites>> {
  const { items, next } = await listPage(ctx, query, {
    columns: itemColumns(),
    from: sql`news.favourite f join news.publication n on n.id = f.item_id`,
    where: sql`f.account_id = ${ctx.account.id} and ${isReadable(ctx)}`,
    filters: { itemId: sql`f.item_id` },
    order: newestFirst(sql`f.added_at`, sql`n.id`),
  })
  return { items: items.map((row) => toItem(row)), next }
}

/** @throws DomainError NOT_FOUND when adding an item that is not published to the caller */
export async function putFavourite(ctx: Context, itemId: string, isFavourite: boolean): Promise<unknown> {
  if (!isFavourite) return ctx.query(sql`delete from news.favourite where account_id = ${ctx.account.id} and item_id = ${itemId}`)
  await ctx.get(sql`select from news.publication n where n.id = ${itemId} and ${isReadable(ctx)}`)
  return ctx.query(sql`insert into news.favourite (account_id, item_id) values (${ctx.account.id}, ${itemId}) on conflict do nothing`)
}
