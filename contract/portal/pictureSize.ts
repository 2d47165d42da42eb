/** The size to which pages and the server scale a user's picture. */

/** In pixels. The text of a scrolling screenshot stays readable, up to nearly the greatest length that WebP allows. */
const longPicture = { shortEdge: 720, maxEdge: 16_000 }

/**
 * Returns the length in pixels to which a picture's longer side is limited.
 * @param usualEdge the limit for a picture of ordinary proportions, in pixels
 */
export function chooseLongestEdge({ width, height }: { width: number; height: number }, usualEdge: number): number {
  const readableLength = Math.round((longPicture.shortEdge * Math.max(width, height)) / Math.min(width, height))
  return Math.min(longPicture.maxEdge, Math.max(usualEdge, readableLength))
}
