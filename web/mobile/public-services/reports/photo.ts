/** Re-encodes photos on the device: upright, scaled down and without metadata. The original is never uploaded. */
import { isSpot, type Spot } from '#procedures'
import { type ReportMedia, newIdWithoutTime } from './reportStore.ts'

const maxEdgePixels = 1600

/**
 * Draws the image on the canvas, scaled down if necessary.
 * @throws Error if the browser cannot decode it
 */
export async function drawScaled(file: Blob, canvas: HTMLCanvasElement): Promise<void> {
  const image = new Image()
  image.src = URL.createObjectURL(file)
  await image.decode().finally(() => URL.revokeObjectURL(image.src))
  const scale = Math.min(1, maxEdgePixels / Math.max(image.naturalWidth, image.naturalHeight))
  canvas.width = Math.ceil(image.naturalWidth * scale)
  canvas.height = Math.ceil(image.naturalHeight * scale)
  const context = canvas.getContext('2d')
  if (context === null) throw new Error('no canvas')
  // Use a white background, because JPEG turns transparent pixels black.
  context.fillStyle = '#fff'
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
}

export const encodeCanvas = (canvas: HTMLCanvasElement): Promise<ReportMedia> =>
  new Promise((resolve, reject) => {
    canvas.toBlob(
      (blob) => (blob === null ? reject(new Error('no picture')) : resolve({ id: newIdWithoutTime(), blob })),
      'image/jpeg',
      0.8,
    )
  })

/**
 * Reads the EXIF location, rounded to about 100 m so that it cannot identify the reporter's home. Cameras write zeros if the location is
 * unknown.
 */
async function readLocation(file: Blob): Promise<Spot | undefined> {
  const { load } = await import('exifreader')
  const { gps } = load(await file.arrayBuffer(), { expanded: true })
  const spot = [gps?.Longitude, gps?.Latitude].map((degrees) => Number(degrees?.toFixed(3)))
  return isSpot(spot) && spot[0] !== 0 ? spot : undefined
}

/**
 * Re-encodes a photo and reads its approximate location.
 * @throws Error if the browser cannot decode it
 */
export async function processPhoto(file: Blob): Promise<ReportMedia> {
  const canvas = document.createElement('canvas')
  await drawScaled(file, canvas)
  return { ...(await encodeCanvas(canvas)), spot: await readLocation(file).catch(() => undefined) }
}
