/** Lets a page wait briefly for its command's receipt before it continues with the optimistic result. */
import type { Platform } from './exchange.ts'
import { onSync, syncNow } from './syncState.ts'

const patienceMilliseconds = 3000

type Answer = Awaited<ReturnType<Platform['deliver']>>
type Arrived = Pick<Answer, 'outcome' | 'problem' | 'answer'>

const arrivals = new EventTarget()

export const hasArrived = ({ actId, ...answer }: Answer): void => void arrivals.dispatchEvent(new CustomEvent(actId, { detail: answer }))

/** Resolves to a command's receipt, or to undefined if it does not arrive soon. */
export function arrivalOf(id: string): Promise<Arrived | undefined> {
  return new Promise((resolve) => {
    // Do not wait if the server is known to be unreachable.
    if (!syncNow().reached) return resolve(undefined)
    const done = new AbortController()
    const stop = (arrived?: Arrived) => {
      clearTimeout(late)
      forget()
      done.abort()
      resolve(arrived)
    }
    const late = setTimeout(stop, patienceMilliseconds)
    const forget = onSync(() => {
      if (!syncNow().reached) stop()
    })
    arrivals.addEventListener(id, (event) => stop((event as CustomEvent<Arrived>).detail), { signal: done.signal })
  })
}
