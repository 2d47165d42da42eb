/** Scales a photo down and re-encodes it, which also drops its metadata. */
import { chooseLongestEdge } from '#contract/portal/pictureSize'

const maxEdgePixels = 1600

/**
 * Draws the image on the canvas, scaled down if necessary.
 * @throws Error if the browser cannot decode it
 */
export async function drawScaled(file: Blob, canvas: HTMLCanvasElement): Promise<void> {
  const image = new Image()
  image.src = URL.createObjectURL(file)
  await image.decode().finally(() => URL.revokeObjectURL(image.src))
  const { naturalWidth: width, naturalHeight: height } = image
  const scale = Math.min(1, chooseLongestEdge({ width, height }, maxEdgePixels) / Math.max(width, height))
  canvas.width = Math.ceil(width * scale)
  canvas.height = Math.ceil(height * scale)
  const context = canvas.getContext('2d')
  if (context === null) throw new Error('no canvas')
  // Use a white background, because JPEG turns transparent pixels black.
  context.fillStyle = '#fff'
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
}

/** Scales a large JPEG down. Returns any other file unchanged, also a damaged one, which the server checks. */
export async function shrinkPhoto(file: File): Promise<File> {
  if (file.type !== 'image/jpeg') return file
  try {
    const canvas = document.createElement('canvas')
    await drawScaled(file, canvas)
    if (Math.max(canvas.width, canvas.height) < maxEdgePixels) return file
    return new File([await encodeJpeg(canvas)], file.name, { type: file.type })
  } catch {
    return file
  }
}

export const encodeJpeg = (canvas: HTMLCanvasElement): Promise<Blob> =>
  new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('no picture')) : resolve(blob)), 'image/jpeg', 0.8)
  })
