/** How many pixels an uploaded picture may have. The limits bound the memory and time of decoding it. */
import type { Metadata } from 'sharp'
import { DomainError } from '../runtime/errors.ts'

/** Phones write baseline JPEG of up to 201 megapixels, which is downscaled while it is decoded. */
const maxBaselineJpegPixels = 250_000_000
/** Other pictures are decoded at full size. An A3 scan at 600 dpi has 70 megapixels. */
const maxOtherPixels = 80_000_000

export const maxPixelsOf = ({ format, isProgressive }: Metadata): number =>
  format === 'jpeg' && !isProgressive ? maxBaselineJpegPixels : maxOtherPixels

/** @throws DomainError FILE_NOT_READABLE */
export function assertPixelsWithin({ width, height }: Metadata, maxPixels: number): void {
  if (width * height <= maxPixels) return
  throw new DomainError('FILE_NOT_READABLE', {
    status: 400,
    sentence: {
      zh: `图片过大（${width}×${height}），超过 ${maxPixels / 10_000} 万像素上限。请缩小图片，或降低拍摄、扫描分辨率后上传。`,
      en: `The image (${width}×${height}) has more than ${maxPixels / 1e6} megapixels. Resize it, or photograph or scan at a lower resolution.`,
    },
  })
}
