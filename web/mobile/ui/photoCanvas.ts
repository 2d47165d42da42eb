/** Scales a photo down and re-encodes it, which also drops its metadata. */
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

/** Below this, the text of a long screenshot would be unreadable. */
const minShortEdgePixels = 700

/** Scales a large JPEG down. Returns any other file unchanged, also a damaged one, which the server checks. */
export async function shrinkPhoto(file: File): Promise<File> {
  if (file.type !== 'image/jpeg') return file
  try {
    const canvas = document.createElement('canvas')
    await drawScaled(file, canvas)
    const edges = [canvas.width, canvas.height]
    if (Math.max(...edges) < maxEdgePixels || Math.min(...edges) < minShortEdgePixels) return file
    return new File([await encodeJpeg(canvas)], file.name, { type: file.type })
  } catch {
    return file
  }
}

export const encodeJpeg = (canvas: HTMLCanvasElement): Promise<Blob> =>
  new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('no picture')) : resolve(blob)), 'image/jpeg', 0.8)
  })
