/** The go-live day (上线日期). Duties that were due before it do not apply. */
import { type Context, type Node, put, type RawBuilder, sql } from '#platform'
import { assertTopOrganisation } from './top.ts'

/** Loads a lookup of the go-live day by path. A subtree that came from outside the installation keeps its own day. */
export async function loadGoLiveDays(ctx: Context): Promise<(at?: Pick<Node, 'path'>) => string | null> {
  const rows = await ctx.query(sql<{ day: string; path: string; isTop: boolean }>`
    select g.day, o.path, o.parent_id is null as is_top
    from organisations.go_live g join organisations.organisation o on o.id = g.organisation_id order by length(o.path) desc`)
  return (at) => rows.find(({ path, isTop }) => isTop || at?.path.startsWith(path))?.day ?? null
}

/** SQL: the go-live day that applies at a path, or null. */
export const goLiveDaySql = (path: RawBuilder<unknown>): RawBuilder<string | null> => sql`(
  select live.day from organisations.go_live live join organisations.organisation live_root on live_root.id = live.organisation_id
  where starts_with(${path}, live_root.path) order by length(live_root.path) desc limit 1)`

/**
 * @param at the record's place; default: the place of the caller's post, else the caller's branch, else the top organisation
 * @returns YYYY-MM-DD, or null when none was ever set
 */
export async function findGoLiveDay(ctx: Context, at?: Pick<Node, 'path'>): Promise<string | null> {
  return (await loadGoLiveDays(ctx))(at ?? (ctx.caller.post ?? ctx.caller.account?.posts.find(({ role }) => role === 'MEMBER'))?.node)
}

/**
 * Sets the go-live day. Duties are recomputed in the background; setting the same day again changes nothing.
 * @param day YYYY-MM-DD in Asia/Shanghai, in the past or the future
 * @throws DomainError KIND_NOT_APPLICABLE when `top` has a superior
 */
export async function setGoLiveDay(ctx: Context, top: Pick<Node, 'id' | 'county' | 'path' | 'parentId'>, day: string): Promise<void> {
  assertTopOrganisation(top)
  const previous = await findGoLiveDay(ctx, top)
  if (previous === day) return
  await ctx.query(put('organisations.go_live', ['organisationId'], { organisationId: top.id, day }))
  ctx.happened('organisations.goLiveDay.set', top, top.id, { data: { day, previous } })
}
