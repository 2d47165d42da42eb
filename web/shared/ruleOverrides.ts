/** Registers local rule overrides. This is a separate file so that the rules bundle loads only when overrides exist. */
import { holdWordings, type LocalWording } from '#rules'

const held = new Set<readonly LocalWording[]>()

/**
 * Adds these overrides to those already active for other areas.
 * @returns a function that removes them
 */
export function holdToo(laid: readonly LocalWording[]): () => void {
  // Copy the array, because two components may register the same one.
  const own = [...laid]
  held.add(own)
  holdWordings([...held].flat())
  return () => {
    held.delete(own)
    holdWordings([...held].flat())
  }
}
