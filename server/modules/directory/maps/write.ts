/** Uploading and removing a government's base maps for its area. */
import * as contract from '#contract/directory/maps'
import type { BodyOf } from '#contract/operation'
import { areaOf } from '#modules/directory/agencies'
import { domainError, type Context, insert, advisoryLock, type Node, type Secrets, sql, validationError } from '#platform'
import { boundariesIn } from '#procedures'
import { addressIn } from './tiles.ts'

type Base = BodyOf<typeof contract.putBase>

/** Per file. This is about one megabyte, which a phone may have to download. */
const mostCorners = 50_000

/** @throws DomainError INVALID */
function readFile(text: string) {
  const refuse = (zh: string, en: string) => validationError('INVALID', 'body.source', zh, en)
  const boundaries = boundariesIn(text)
  if ('zh' in boundaries) throw refuse(boundaries.zh, boundaries.en)
  const corners = boundaries.flatMap(({ rings }) => rings.flat())
  if (corners.length > mostCorners)
    throw refuse(
      `文件超过${mostCorners}个点，请向提供单位要简化版。`,
      `The file has over ${mostCorners} corners; ask its makers for a simpler one.`,
    )
  const { west, east, south, north } = contract.province
  if (corners.some(([e, n]) => e < west || e > east || n < south || n > north))
    throw refuse(
      '文件里有远在省外的边界，请只导出本地的。',
      'The file has boundaries far outside the province; export those of this area only.',
    )
  return boundaries
}

/**
 * Deletes the area's base map of one kind.
 * @returns the area code
 * @throws DomainError KIND_NOT_APPLICABLE
 */
async function clear(ctx: Context, node: Node, kind: Base['kind']): Promise<string> {
  if (node.kind !== 'GOVERNMENT')
    throw domainError(
      'KIND_NOT_APPLICABLE',
      '底图由县级以上政府的负责人管理。',
      'Base maps are kept by the head of a government, from the county up.',
    )
  const areaCode = await areaOf(ctx, node.id)
  await advisoryLock(ctx, `map ${areaCode}`)
  await ctx.query(sql`delete from maps.base where area_code = ${areaCode} and kind = ${kind}`)
  if (kind === 'BOUNDARIES') await ctx.query(sql`delete from maps.boundary where area_code = ${areaCode}`)
  return areaCode
}

/**
 * Saves a base map, replacing any existing one of the same kind.
 * @throws DomainError KIND_NOT_APPLICABLE, INVALID
 */
export async function putBase(ctx: Context, secrets: Secrets, node: Node, { kind, source, approval }: Base): Promise<void> {
  const areaCode = await clear(ctx, node, kind)
  const addressSealed = kind === 'TILES' ? secrets.seal(addressIn(source)) : null
  const boundaries = kind === 'TILES' ? [] : readFile(source).map((boundary, place) => ({ areaCode, place, ...boundary }))
  await ctx.query(insert('maps.base', { areaCode, kind, approval, addressSealed }))
  await ctx.query(insert('maps.boundary', boundaries))
  ctx.happened('maps.base.loaded', node, node.id, { person: null, data: { kind, approval } })
}

/** @throws DomainError KIND_NOT_APPLICABLE */
export async function removeBase(ctx: Context, node: Node, kind: Base['kind']): Promise<void> {
  await clear(ctx, node, kind)
  ctx.happened('maps.base.removed', node, node.id, { person: null, data: { kind } })
}
