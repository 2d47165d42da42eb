/** Re-encodes photos on the device: upright, scaled down and without metadata. The original is never uploaded. */
import { isSpot, type Spot } from '#procedures'
import { drawScaled, encodeJpeg } from '../../ui/photoCanvas.ts'
import { type ReportMedia, newIdWithoutTime } from './reportStore.ts'

export const encodeCanvas = async (canvas: HTMLCanvasElement): Promise<ReportMedia> => ({
  id: newIdWithoutTime(),
  blob: await encodeJpeg(canvas),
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
