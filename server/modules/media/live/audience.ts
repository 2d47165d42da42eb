/** Who may watch and manage a broadcast. The conditions are about the broadcast `b` and its organisation `o`. */
import { holds } from '#contract/roles'
import { superiorPaths } from '#modules/directory/organisations'
import { type Context, type Post, type RawBuilder, sql } from '#platform'

export const broadcastsWithOrganisation = sql`live.broadcast b join organisations.organisation o on o.id = b.organisation_id`

/** Public operations skip the platform's check of an issued password, so such an account counts as a visitor. */
const postsOf = ({ caller: { account } }: Context): Post[] => (account === null || account.mustChangePassword === true ? [] : account.posts)

const isPublisherAmong = (posts: readonly Post[]): RawBuilder<boolean> =>
  sql<boolean>`o.path ^@ any(${posts.filter(({ role }) => holds(role, 'publish:study')).map(({ node }) => node.path)}::text[])`

/** SQL: may the caller's current post publish at the organisation? */
export const isManager = (ctx: Context): RawBuilder<boolean> =>
  isPublisherAmong(postsOf(ctx).filter(({ id }) => id === ctx.caller.post?.id))

/** SQL: is the caller, in any post, a member or party officer at the organisation or below, or a publisher above it? */
export function isInsider(ctx: Context): RawBuilder<boolean> {
  const partyPosts = postsOf(ctx).filter(({ role }) => holds(role, 'read:gathering'))
  const paths = partyPosts.flatMap(({ node }) => [...superiorPaths(node.path), node.path])
  return sql<boolean>`(o.path = any(${paths}::text[]) or ${isPublisherAmong(partyPosts)})`
}

/** SQL: may the caller watch? */
export const isViewer = (ctx: Context): RawBuilder<boolean> => sql<boolean>`(b.audience = 'PUBLIC' or ${isInsider(ctx)})`

/** Tells the media library whether the caller may watch the replay of one of these broadcasts. */
export async function mayReplay(ctx: Context, broadcastIds: readonly string[]): Promise<boolean> {
  const found = await ctx.find(sql`
    select from ${broadcastsWithOrganisation} where b.id = any(${broadcastIds}::uuid[]) and b.is_replay_shown and ${isViewer(ctx)}`)
  return found !== undefined
}
