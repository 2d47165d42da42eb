/** Apart, so that the rules are fetched only where something is laid down. */
import { holdWordings, type LocalWording } from '#rules'

const held = new Set<readonly LocalWording[]>()

/** Holds these beside those of other places that are looked at. @returns lets go of them */
export function holdToo(laid: readonly LocalWording[]): () => void {
  // The same answer may be held by two parts of a page.
  const own = [...laid]
  held.add(own)
  holdWordings([...held].flat())
  return () => {
    held.delete(own)
    holdWordings([...held].flat())
  }
}
