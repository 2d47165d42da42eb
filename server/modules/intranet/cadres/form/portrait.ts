/** The portrait photo on the approval form. */
import {
  type Context,
  type Node,
  assertNoTransaction,
  put,
  sql,
  validationError,
  loadSharp,
  assertPixelsWithin,
  maxPixelsOf,
} from '#platform'

/**
 * Re-encodes a photo as a 35 × 49 mm JPEG at 300 dpi, which drops everything but the pixels. Only JPEG and PNG input is decoded.
 * @throws DomainError FILE_NOT_READABLE
 */
export async function encodePortrait(bytes: unknown): Promise<Buffer> {
  assertNoTransaction('a picture')
  const unreadable = validationError(
    'FILE_NOT_READABLE',
    'body',
    '无法读取照片，请上传完整的 JPG 或 PNG 图片；HEIC、TIFF 等格式请先转为 JPG。',
    'The photo cannot be read. Upload a valid JPG or PNG; convert HEIC or TIFF to JPG first.',
  )
  if (!Buffer.isBuffer(bytes) || !/^(ffd8ff|89504e47)/.test(bytes.toString('hex', 0, 4))) throw unreadable
  const image = loadSharp()(bytes, { limitInputPixels: false })
  const header = await image.metadata().catch(() => Promise.reject(unreadable))
  assertPixelsWithin(header, maxPixelsOf(header))
  return image
    .autoOrient()
    .resize(413, 579, { fit: 'cover' })
    .flatten({ background: '#ffffff' })
    .jpeg()
    .toBuffer()
    .catch(() => Promise.reject(unreadable))
}

export const savePortrait = (ctx: Context, { county, path }: Node, cadreId: string, jpeg: Buffer): Promise<unknown> =>
  ctx.query(put('cadres.portrait', ['county', 'cadreId'], { county, cadreId, path, jpeg }))

export const findPortrait = async (ctx: Context, { county }: Node, cadreId: string): Promise<Buffer | undefined> =>
  (await ctx.find(sql<{ jpeg: Buffer }>`select jpeg from cadres.portrait where county = ${county} and cadre_id = ${cadreId}`))?.jpeg
