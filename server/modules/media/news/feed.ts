/** The reader's feed and search. */
import { splitSearch } from '#search/text'
import { disclosureCategories, type listFeed as operation } from '#contract/media/news'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { containsNormalized, type Context, listPage, newestFirst, type Post, type RawBuilder, sql, toPairQuery } from '#platform'
import { normalize } from '#search'
import { isReadableAt, itemColumns, type ItemRow, type NewsItem, pathsDownTo, toItem } from './items.ts'

type FeedQuery = QueryOf<typeof operation>
type Feed = ReturnsOf<typeof operation>

/** At most this many lead and pinned items, and as many local ones, precede the newest. */
const maxFeatured = 5
/** Local news comes first for this many days. */
const localDays = 14

export interface Reader {
  /** The path of the reader's post. Empty for a visitor. */
  path: string
  county: string | undefined
  /** The counties whose news the reader gets, with the codes of the prefecture and province. Undefined for all. */
  counties: string[] | undefined
  /** The organisations whose channels and pins apply, nearest first: the post's own and its superiors, and the local committees. */
  organisationIds: string[]
}

/** @param county the county that the reader has chosen; default: that of the post */
export async function resolveReader(ctx: Context, post: Post | null, county = post?.node.county): Promise<Reader> {
  const path = post?.node.path ?? ''
  const levels = county === undefined ? [] : [county, `${county.slice(0, 4)}00`, `${county.slice(0, 2)}0000`]
  const organisations = await ctx.query(sql<{ id: string; county: string }>`
    select id, county from organisations.organisation
    where dissolved_on is null and (parent_id is null or path = any(${county === post?.node.county ? pathsDownTo(path) : []}::text[])
      or (kind in ('LOCAL_COMMITTEE', 'ORG_DEPT') and county = any(${levels}::text[])))
    order by length(path) desc, id`)
  const counties = county === undefined ? undefined : [...new Set([...levels, ...organisations.map((each) => each.county)])]
  return { path, county, counties, organisationIds: organisations.map(({ id }) => id) }
}

/** SQL: placement `p` is in one of the reader's counties. */
export const isPlacedIn = (counties: Reader['counties']): RawBuilder<boolean> =>
  counties === undefined ? sql`true` : sql`p.county = any(${counties}::text[])`

/** SQL: placement `p` is in this channel. Without a channel, any placement of an article is. */
function isInChannel(channelId: string | undefined): RawBuilder<boolean> {
  if (channelId === undefined) return sql`p.channel_id <> all(${disclosureCategories}::text[])`
  return sql`p.channel_id = any(${channelId === 'DISCLOSURE' ? disclosureCategories : [channelId]}::text[])`
}

/** SQL: publication `n` contains the word. The index finds its pairs of characters, and the text confirms their order. */
function containsWord(word: string): RawBuilder<boolean> {
  const hasPairs = sql`n.grams @> platform.sought(${word}) or n.text_vector @@ nullif(${toPairQuery(normalize(word))}, '')::tsquery`
  return sql`(${hasPairs}) and ${containsNormalized(sql`n.search_text`, word)}`
}

/** SQL: the passage after the title that contains the word, or else the summary. */
const passageWith = (word: string): RawBuilder<unknown> => sql`coalesce((
  select regexp_replace(substr(body, greatest(1, position(lower(${word}) in lower(body)) - 20), 80), '\\s+', ' ', 'g')
  from btrim(substr(n.search_text, length(n.title) + 1), E'\\n') body where position(lower(${word}) in lower(body)) > 0), n.summary)`

/** Lists the items in the order of publication, newest first. */
export async function listNewest(
  ctx: Context,
  { path, counties }: Reader,
  query: FeedQuery,
  exceptIds: readonly string[] = [],
): Promise<Feed> {
  const { channelId, q } = query
  const words = [...new Set(splitSearch(q ?? ''))]
  // A rare word needs the search index, and a common one the order of publication, so no plan suits all.
  if (q !== undefined) await ctx.query(sql`set local plan_cache_mode = force_custom_plan`)
  const { items, next } = await listPage(ctx, query, {
    columns: itemColumns(words[0] === undefined ? {} : { summary: passageWith(words[0]) }),
    from: sql`news.publication n`,
    where: sql`${isReadableAt(path)} and ${sql.join([sql`true`, ...words.map(containsWord)], sql` and `)} and n.id <> all(${exceptIds}::uuid[])
      and exists (select from news.placement p where p.item_id = n.id and ${isPlacedIn(counties)}
        and ${q !== undefined && channelId === undefined ? sql`true` : isInChannel(channelId)})`,
    order: newestFirst(sql`n.published_at`, sql`n.id`),
  })
  return { items: items.map((row) => toItem(row)), next }
}

/** Lists the nearest lead, the pinned items, and the recent news of the reader's county, with that of their own organisations first. */
async function listFeatured(ctx: Context, { path, county, organisationIds }: Reader, channelId: string | undefined): Promise<NewsItem[]> {
  const placed = sql`news.placement p join news.publication n on n.id = p.item_id where ${isReadableAt(path)} and ${isInChannel(channelId)}`
  const nearness = sql`array_position(${organisationIds}::uuid[], p.organisation_id)`
  const [pinned, local] = await Promise.all([
    ctx.query(sql<ItemRow & { isLead: boolean }>`
      select ${itemColumns()}, p.is_lead from ${placed} and (p.is_pinned or p.is_lead) and p.organisation_id = any(${organisationIds}::uuid[])
      order by p.is_lead desc, ${nearness}, n.published_at desc, n.id limit ${maxFeatured}`),
    ctx.query(sql<ItemRow>`
      select ${itemColumns()} from ${placed} and p.county = ${county ?? ''} and p.organisation_id = n.organisation_id
        and n.published_at > ${new Date(ctx.now.getTime() - localDays * 86_400_000)}
      order by ${nearness} nulls last, n.published_at desc, n.id limit ${maxFeatured}`),
  ])
  return [
    ...pinned.map(({ isLead, ...row }, n) => toItem(row, isLead && n === 0 ? 'LEAD' : 'PINNED')),
    ...local.map((row) => toItem(row, 'LOCAL')),
  ].filter(({ id }, n, all) => all.findIndex((other) => other.id === id) === n)
}

/** Lists one page of the caller's feed, or of search results. */
export async function listFeed(ctx: Context, query: FeedQuery): Promise<Feed> {
  const reader = await resolveReader(ctx, ctx.caller.post, query.county)
  const featured = query.q === undefined ? await listFeatured(ctx, reader, query.channelId) : []
  const featuredIds = featured.map(({ id }) => id)
  const { items, next } = await listNewest(ctx, reader, query, featuredIds)
  return { items: query.cursor === undefined ? [...featured, ...items] : items, next }
}
