/** Reads and shrinks pictures in the browser. */
import type { DocxPicture, PictureTransform } from '#docx'

/** In pixels. The width is enough for any phone; the height is the server's limit. */
const [maxWidth, maxHeight] = [1600, 3200]
/** A larger PNG is usually a photo, which is much smaller as JPEG. */
const maxPngBytes = 300_000

const unchanged: PictureTransform = { crop: { left: 0, top: 0, right: 0, bottom: 0 }, flipX: false, flipY: false, rotation: 0 }

/** Returns the picture cropped, upright and no larger than readers need, or undefined if the browser cannot decode it. */
export async function shrinkPicture(
  source: Blob,
  { crop, flipX, flipY, rotation }: PictureTransform = unchanged,
): Promise<{ blob: Blob; width: number; height: number } | undefined> {
  const bitmap = await createImageBitmap(source).catch(() => {})
  if (bitmap === undefined) return undefined
  const [width, height] = [bitmap.width * (1 - crop.left - crop.right), bitmap.height * (1 - crop.top - crop.bottom)]
  if (!(width > 0 && height > 0)) return undefined
  const angle = (rotation * Math.PI) / 180
  const [cos, sin] = [Math.abs(Math.cos(angle)), Math.abs(Math.sin(angle))]
  const bounds = { width: width * cos + height * sin, height: width * sin + height * cos }
  const scale = Math.min(1, maxWidth / bounds.width, maxHeight / bounds.height)
  const size = { width: Math.round(bounds.width * scale) || 1, height: Math.round(bounds.height * scale) || 1 }
  const canvas = Object.assign(document.createElement('canvas'), size)
  const context = canvas.getContext('2d')
  if (context === null) return undefined
  // A transparent drawing would be black as JPEG, and unreadable in the dark theme.
  context.fillStyle = '#fff'
  context.fillRect(0, 0, size.width, size.height)
  context.imageSmoothingQuality = 'high'
  context.translate(size.width / 2, size.height / 2)
  context.rotate(angle)
  context.scale(flipX ? -scale : scale, flipY ? -scale : scale)
  context.drawImage(bitmap, bitmap.width * crop.left, bitmap.height * crop.top, width, height, -width / 2, -height / 2, width, height)
  bitmap.close()
  const type = source.type === 'image/png' && source.size <= maxPngBytes ? 'image/png' : 'image/jpeg'
  const blob = await new Promise<Blob | null>((resolve) => {
    canvas.toBlob(resolve, type, 0.85)
  })
  return blob === null ? undefined : { blob, ...size }
}

/** Decodes a base64 `data:` address, which the content security policy forbids to fetch. Damaged data gives an empty blob. */
export function dataUrlToBlob(url: string): Blob {
  try {
    const bytes = Uint8Array.from(atob(url.slice(url.indexOf(',') + 1)), (character) => character.charCodeAt(0))
    return new Blob([bytes], { type: /^data:([^;,]*)/.exec(url)?.[1] ?? '' })
  } catch {
    return new Blob()
  }
}

/** Word and WPS put only local paths in the clipboard's HTML, but the pictures themselves in its RTF. Returns those in reading order. */
export function readRtfPictures(rtf: string): DocxPicture[] {
  return rtf
    .split(String.raw`{\pict`)
    .slice(1)
    .flatMap((group): DocxPicture[] => {
      const type = /\\(png|jpeg)blip/.exec(group)?.[1]
      const hex = /(?<=[\s}])(?:89504e47|ffd8ff)[\da-f\s]+/i.exec(group)?.[0].replaceAll(/\s/g, '')
      if (type === undefined || hex === undefined) return []
      const bytes = Uint8Array.from({ length: hex.length / 2 }, (_, index) => Number.parseInt(hex.slice(index * 2, index * 2 + 2), 16))
      return [{ type: 'picture', bytes, mediaType: `image/${type}`, description: '', transform: readRtfTransform(group) }]
    })
}

/** The RTF holds the whole picture. Its crop is given in twips, or as a shape property in units of 1/65536. */
function readRtfTransform(group: string): PictureTransform {
  const head = group.slice(0, group.search(/[\s}](?:89504e47|ffd8ff)/i)).replaceAll(/[\r\n]/g, '')
  const word = (name: string) => Number(new RegExp(String.raw`\\${name}(\d+)`).exec(head)?.[1] ?? 0)
  const property = (name: string) => Number(new RegExp(String.raw`\\sn ${name}\} ?\{\\sv (-?\d+)`).exec(head)?.[1] ?? 0)
  const side = (name: string, size: string) =>
    Math.max(0, property(`cropFrom${name}`) / 65_536) || word(`piccrop${name.charAt(0).toLowerCase()}`) / (word(size) || 1)
  return {
    crop: {
      left: side('Left', 'picwgoal'),
      top: side('Top', 'pichgoal'),
      right: side('Right', 'picwgoal'),
      bottom: side('Bottom', 'pichgoal'),
    },
    flipX: property('fFlipH') === 1,
    flipY: property('fFlipV') === 1,
    rotation: property('rotation') / 65_536,
  }
}
