/** A unit's walls: pairing, listing, steering and unpairing. */
import type { pairWall, steerWall, Wall, WallSettings } from '#contract/command/walls'
import type { BodyOf } from '#contract/operation'
import { findJurisdiction, isWithinArea } from '#modules/command/jurisdictions'
import { displayIdOf, type PairingCodes } from '#modules/media/terminals'
import { assertUnchanged, type Context, domainError, type RawBuilder, sql, update, validationError, versionOf } from '#platform'
import { listBoardKeys, noBoardError } from './board.ts'

const maxWallsPerUnit = 50
/** How often an open stream is recorded in `seen_at`. */
export const seenSeconds = 30

const settingsOf = ({ name, board, playlist, seconds, areaCode, focusId }: WallSettings) => ({
  name,
  board,
  playlist,
  seconds,
  areaCode,
  focusId,
})

async function queryWalls(ctx: Context, which: RawBuilder<unknown>): Promise<Wall[]> {
  const { node } = ctx.post
  const wholeName = (await findJurisdiction(ctx))?.name ?? node.name
  const rows = await ctx.query(sql<Omit<Wall, 'version'>>`
    select w.id, w.name, w.board, w.playlist, w.seconds, w.area_code, w.focus_id, w.paired_at, w.seen_at, coalesce(a.short_name, ${wholeName}) as place_name,
      w.seen_at > ${new Date(ctx.now.getTime() - 2 * seenSeconds * 1000)} as is_online
    from boards.wall w left join areas.area a on a.code = w.area_code where w.unit_id = ${node.id} and ${which} order by w.paired_at, w.id`)
  return rows.map((row) => ({ ...row, version: versionOf(settingsOf(row)) }))
}

export const listWalls = (ctx: Context): Promise<Wall[]> => queryWalls(ctx, sql`true`)

const findWall = async (ctx: Context, id: string) => (await queryWalls(ctx, sql`w.id = ${id}`))[0]

/**
 * Returns the calling wall's valid code or a new one; null while it is paired.
 * @throws DomainError INVALID, TOO_MANY_ATTEMPTS, BUSY
 */
export async function issueCode(ctx: Context, codes: PairingCodes, network: string): Promise<string | null> {
  const id = displayIdOf(ctx.caller.secret)
  return (await ctx.find(sql`select from boards.wall where id = ${id}`)) === undefined ? codes.issue(ctx, id, network) : null
}

/** @throws DomainError INVALID naming the field; KIND_NOT_APPLICABLE if the unit has no board at all */
async function assertShowable(ctx: Context, { board, playlist = [], areaCode }: BodyOf<typeof steerWall>): Promise<void> {
  const area = await findJurisdiction(ctx)
  const keys = await listBoardKeys(ctx, ctx.post.node, area !== undefined)
  if (keys.length === 0) throw noBoardError()
  // Charts can be unpinned at any time, so their board may stay in the settings. The wall skips it while it is empty.
  const isMissing = (key: WallSettings['board'] | undefined) => key && key !== 'analyses' && !keys.includes(key)
  const field = isMissing(board) ? 'board' : playlist.some(isMissing) ? 'playlist' : undefined
  if (field !== undefined)
    throw validationError(
      'INVALID',
      `body.${field}`,
      '本单位没有所选看板，请重新选择。',
      'Your unit does not have this board. Choose another.',
    )
  if (!areaCode) return
  if (
    area === undefined ||
    !isWithinArea(areaCode, area.code) ||
    (await ctx.find(sql`select from areas.area where code = ${areaCode}`)) === undefined
  )
    throw validationError('INVALID', 'body.areaCode', '请选择本单位辖区内的地区。', 'Choose an area in your jurisdiction.')
}

/**
 * Pairs the wall that shows the code. A repeated request returns the same wall.
 * @throws DomainError INVALID, TOO_MANY_ATTEMPTS, QUOTA_FULL, KIND_NOT_APPLICABLE
 */
export async function pair(ctx: Context, codes: PairingCodes, { code, name, board }: BodyOf<typeof pairWall>): Promise<Wall> {
  const { node } = ctx.post
  await assertShowable(ctx, { board })
  return codes.redeem(ctx, code, async (id) => {
    if ((await listWalls(ctx)).filter((wall) => wall.id !== id).length >= maxWallsPerUnit)
      throw domainError(
        'QUOTA_FULL',
        `每个单位最多绑定 ${maxWallsPerUnit} 块大屏，请先解除不再使用的。`,
        `A unit can pair ${maxWallsPerUnit} walls. Unpair one first.`,
      )
    const added = await ctx.find(sql`
      insert into boards.wall (id, unit_id, name, board, paired_at, steered_at, seen_at)
      values (${id}, ${node.id}, ${name}, ${board}, ${ctx.now}, ${ctx.now}, ${ctx.now}) on conflict do nothing returning id`)
    if (added !== undefined) ctx.happened('boards.wall.paired', node, id, { person: null })
    return findWall(ctx, id)
  })
}

/** @throws DomainError NOT_FOUND, INVALID, KIND_NOT_APPLICABLE, STALE_VERSION */
export async function steer(ctx: Context, id: string, { version, ...settings }: BodyOf<typeof steerWall>): Promise<Wall> {
  const { node } = ctx.post
  const before = await ctx.get(sql<WallSettings>`
    select name, board, playlist, seconds, area_code, focus_id from boards.wall where id = ${id} and unit_id = ${node.id} for update`)
  await assertUnchanged<object>(ctx, { key: `wall ${id}`, version, read: async () => before, next: { ...before, ...settings } })
  await assertShowable(ctx, settings)
  await ctx.query(update('boards.wall', { id }, { ...settings, steeredAt: ctx.now }))
  ctx.happened('boards.wall.steered', node, id, { person: null })
  return (await findWall(ctx, id)) as Wall
}

/** Also deletes the wall's last code, so that nobody pairs it again without seeing it. */
export async function unpair(ctx: Context, id: string): Promise<void> {
  const { node } = ctx.post
  if ((await ctx.find(sql`delete from boards.wall where id = ${id} and unit_id = ${node.id} returning id`)) === undefined) return
  await ctx.query(sql`delete from boards.pairing where terminal_id = ${id}`)
  ctx.happened('boards.wall.unpaired', node, id, { person: null })
}
