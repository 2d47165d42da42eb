/** A photo is drawn anew on the phone: upright, small, and without anything that the camera wrote into it. The original goes nowhere. */
import { isSpot, type Spot } from '#procedures'
import { type Shot, timelessId } from './reportStore.ts'

const longestEdge = 1600

/** @throws Error when this browser cannot read it */
export async function draw(file: Blob, canvas: HTMLCanvasElement): Promise<void> {
  const image = new Image()
  image.src = URL.createObjectURL(file)
  await image.decode().finally(() => URL.revokeObjectURL(image.src))
  const scale = Math.min(1, longestEdge / Math.max(image.naturalWidth, image.naturalHeight))
  canvas.width = Math.ceil(image.naturalWidth * scale)
  canvas.height = Math.ceil(image.naturalHeight * scale)
  const pen = canvas.getContext('2d')
  if (pen === null) throw new Error('no canvas')
  // What is transparent would turn black.
  pen.fillStyle = '#fff'
  pen.fillRect(0, 0, canvas.width, canvas.height)
  pen.drawImage(image, 0, 0, canvas.width, canvas.height)
}

export const shotOf = (canvas: HTMLCanvasElement): Promise<Shot> =>
  new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('no picture')) : resolve({ id: timelessId(), blob })), 'image/jpeg', 0.8)
  })

/** Where the camera says it stood, to a hundred metres: a photo from a window must not tell whose it is. A camera that does not know writes zeros. */
async function spotIn(file: Blob): Promise<Spot | undefined> {
  const { load } = await import('exifreader')
  const { gps } = load(await file.arrayBuffer(), { expanded: true })
  const spot = [gps?.Longitude, gps?.Latitude].map((degrees) => Number(degrees?.toFixed(3)))
  return isSpot(spot) && spot[0] !== 0 ? spot : undefined
}

/** @throws Error when this browser cannot read it */
export async function take(file: Blob): Promise<Shot> {
  const canvas = document.createElement('canvas')
  await draw(file, canvas)
  return { ...(await shotOf(canvas)), spot: await spotIn(file).catch(() => undefined) }
}
