/** Re-encodes photos on the device: upright, scaled down and without metadata. The original is never uploaded. */
import { isSpot, type Spot } from '#procedures'
import { type Shot, timelessId } from './reportStore.ts'

const longestEdge = 1600

/**
 * Draws the image on the canvas, scaled down if necessary.
 * @throws Error if the browser cannot decode it
 */
export async function draw(file: Blob, canvas: HTMLCanvasElement): Promise<void> {
  const image = new Image()
  image.src = URL.createObjectURL(file)
  await image.decode().finally(() => URL.revokeObjectURL(image.src))
  const scale = Math.min(1, longestEdge / Math.max(image.naturalWidth, image.naturalHeight))
  canvas.width = Math.ceil(image.naturalWidth * scale)
  canvas.height = Math.ceil(image.naturalHeight * scale)
  const pen = canvas.getContext('2d')
  if (pen === null) throw new Error('no canvas')
  // Use a white background, because JPEG turns transparent pixels black.
  pen.fillStyle = '#fff'
  pen.fillRect(0, 0, canvas.width, canvas.height)
  pen.drawImage(image, 0, 0, canvas.width, canvas.height)
}

export const shotOf = (canvas: HTMLCanvasElement): Promise<Shot> =>
  new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('no picture')) : resolve({ id: timelessId(), blob })), 'image/jpeg', 0.8)
  })

/**
 * Reads the EXIF location, rounded to about 100 m so that it cannot identify the reporter's home. Cameras write zeros if the location is
 * unknown.
 */
async function spotIn(file: Blob): Promise<Spot | undefined> {
  const { load } = await import('exifreader')
  const { gps } = load(await file.arrayBuffer(), { expanded: true })
  const spot = [gps?.Longitude, gps?.Latitude].map((degrees) => Number(degrees?.toFixed(3)))
  return isSpot(spot) && spot[0] !== 0 ? spot : undefined
}

/**
 * Re-encodes a photo and reads its approximate location.
 * @throws Error if the browser cannot decode it
 */
export async function take(file: Blob): Promise<Shot> {
  const canvas = document.createElement('canvas')
  await draw(file, canvas)
  return { ...(await shotOf(canvas)), spot: await spotIn(file).catch(() => undefined) }
}
