/** Decodes the QR code in an image file. The image never leaves the device. */
import { loadQrDecoder } from './reader.ts'

/** Sizes of the longest side, tried in order. A large size finds a small code, and a small size smooths a noisy image. */
const scanSizes = [1600, 1000, 600] as const

export type QrScanResult = { text: string } | 'NOTHING' | 'BROKEN'

export async function scanQrImage(file: File): Promise<QrScanResult> {
  const image = await createImageBitmap(file).catch(() => null)
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })
  if (image === null || context === null) return 'BROKEN'
  const read = await loadQrDecoder()
  for (const side of scanSizes) {
    const scale = Math.min(1, side / Math.max(image.width, image.height))
    const [width, height] = [Math.max(1, Math.round(image.width * scale)), Math.max(1, Math.round(image.height * scale))]
    context.canvas.width = width
    context.canvas.height = height
    context.drawImage(image, 0, 0, width, height)
    const code = read(context.getImageData(0, 0, width, height).data, width, height, { inversionAttempts: 'attemptBoth' })
    if (code !== null && code.data !== '') return { text: code.data }
  }
  return 'NOTHING'
}
