/** Decides who may play an asset, and locks the assets that publications use. */
import { holds } from '#contract/roles'
import { type Context, defineHook, DomainError, isId, type Node, Scope, sql, type TableRow, validationError } from '#platform'
import { dayOf } from '#rules'

export type AssetRecord = TableRow<'library.asset'>

/** Answers whether the caller may read one of these holders. Ids of other modules are among them. Keyed by module. */
export const holderAccessHook = defineHook<(ctx: Context, holderIds: readonly string[]) => Promise<boolean>>('library.holderAccess')

/** SQL: is asset `a` used by a publication, or as the dubbed track of another asset? */
export const isLockedSql = sql<boolean>`(exists (select from library.hold h where h.asset_id = a.id)
  or exists (select from library.audio_track t where t.audio_asset_id = a.id))`

/** SQL: is asset `a` a released film? Its captions may change although it is locked. */
export const isReleasedFilmSql = sql<boolean>`exists (select from library.film f where f.asset_id = a.id)`

/** Editors and reviewers see the assets of their own organisation and of those below it. */
export const isEditorOf = ({ caller: { account, post } }: Context, path: string): boolean =>
  post !== null && account?.mustChangePassword !== true && holds(post.role, 'handle:content', true) && path.startsWith(post.node.path)

/**
 * Gets an asset that the caller may play: as an editor, or as a reader of a publication that uses it, while its licence lasts.
 * @throws DomainError NOT_FOUND
 */
export async function getPlayableAsset(ctx: Context, id: string): Promise<AssetRecord> {
  const asset = await ctx.get(sql<AssetRecord & { holderIds: string[] }>`
    select a.*, array(select holder_id from library.hold where asset_id = a.id) as holder_ids from library.asset a where id = ${id}`)
  if (isEditorOf(ctx, asset.path)) return asset
  const isLicensed = asset.licenceEndsOn === null || asset.licenceEndsOn >= dayOf(ctx.now)
  if (isLicensed && asset.holderIds.length > 0)
    for (const mayRead of ctx.hooks.all(holderAccessHook)) if (await mayRead(ctx, asset.holderIds)) return asset
  throw new DomainError('NOT_FOUND')
}

/**
 * Gets an asset at or below `node`, and locks its row for a change.
 * @throws DomainError NOT_FOUND
 */
export async function getAssetForUpdate(ctx: Context, node: Node, id: string): Promise<AssetRecord & { isLocked: boolean }> {
  const asset = await ctx.get(sql<AssetRecord>`
    select * from library.asset where id = ${id} and ${new Scope(node.path).covers(sql`path`)} for update`)
  // A separate statement sees the holds of a transaction that the lock waited for.
  return {
    ...asset,
    ...(await ctx.get(sql<{ isLocked: boolean }>`select ${isLockedSql} as is_locked from library.asset a where id = ${id}`)),
  }
}

/**
 * Makes a publication use exactly these assets. Their content cannot change until they are released, so readers get what was reviewed.
 * @param field the request field to name in an error
 * @throws DomainError INVALID if an added asset is not ready, or not in the scope of a caller who has a post
 */
export async function holdAssets(ctx: Context, holderId: string, assetIds: readonly string[], field: string): Promise<void> {
  const ids = assetIds.filter(isId)
  const assets = await ctx.query(sql<Pick<AssetRecord, 'id' | 'path' | 'title' | 'state'> & { isHeld: boolean }>`
    select id, path, title, state, exists (select from library.hold where asset_id = a.id and holder_id = ${holderId}) as is_held
    from library.asset a where id = any(${ids}::uuid[]) order by id for share`)
  for (const [index, id] of assetIds.entries()) {
    const asset = assets.find((each) => each.id === id)
    if (asset?.isHeld === true) continue
    if (asset === undefined || (ctx.caller.post !== null && !isEditorOf(ctx, asset.path)))
      throw validationError(
        'INVALID',
        field,
        `第${index + 1}个音视频已不在媒体库中，请移除或重新选择。`,
        `Media file ${index + 1} is no longer in the library. Remove it or select another.`,
      )
    if (ctx.caller.post !== null && asset.state !== 'READY')
      throw validationError(
        'INVALID',
        field,
        `“${asset.title}”尚未完成转码，请在媒体库查看进度后再提交。`,
        `“${asset.title}” is not transcoded yet. Check its progress in the media library.`,
      )
  }
  await ctx.query(sql`delete from library.hold where holder_id = ${holderId} and asset_id <> all(${ids}::uuid[])`)
  await ctx.query(sql`insert into library.hold select unnest(${ids}::uuid[]), ${holderId} on conflict do nothing`)
}

/** Ends a publication's use of its assets. */
export async function releaseAssets(ctx: Context, holderId: string): Promise<void> {
  await ctx.query(sql`delete from library.hold where holder_id = ${holderId}`)
}
