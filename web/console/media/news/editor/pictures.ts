/** Reads and shrinks pictures in the browser. */

/** In pixels. The width is enough for any phone; the height is the server's limit. */
const [maxWidth, maxHeight] = [1600, 3200]
/** A larger PNG is usually a photo, which is much smaller as JPEG. */
const maxPngBytes = 300_000

/** Returns the picture upright and no larger than readers need, or undefined if the browser cannot decode it. */
export async function shrinkPicture(source: Blob): Promise<{ blob: Blob; width: number; height: number } | undefined> {
  const bitmap = await createImageBitmap(source).catch(() => {})
  if (bitmap === undefined) return undefined
  const scale = Math.min(1, maxWidth / bitmap.width, maxHeight / bitmap.height)
  const size = { width: Math.ceil(bitmap.width * scale), height: Math.ceil(bitmap.height * scale) }
  const canvas = Object.assign(document.createElement('canvas'), size)
  const context = canvas.getContext('2d')
  if (context === null) return undefined
  // A transparent drawing would be black as JPEG, and unreadable in the dark theme.
  context.fillStyle = '#fff'
  context.fillRect(0, 0, size.width, size.height)
  context.imageSmoothingQuality = 'high'
  context.drawImage(bitmap, 0, 0, size.width, size.height)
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
export function readRtfPictures(rtf: string): Blob[] {
  return rtf
    .split(String.raw`{\pict`)
    .slice(1)
    .flatMap((group) => {
      const type = /\\(png|jpeg)blip/.exec(group)?.[1]
      const hex = /(?<=[\s}])(?:89504e47|ffd8ff)[\da-f\s]+/i.exec(group)?.[0].replaceAll(/\s/g, '')
      if (type === undefined || hex === undefined) return []
      const bytes = Uint8Array.from({ length: hex.length / 2 }, (_, index) => Number.parseInt(hex.slice(index * 2, index * 2 + 2), 16))
      return [new Blob([bytes], { type: `image/${type}` })]
    })
}
