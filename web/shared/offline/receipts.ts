/** Lets a page wait briefly for its command's receipt before it continues with the optimistic result. */
import type { SyncTransport } from './syncProtocol.ts'
import { subscribeToSyncState, getSyncState } from './syncState.ts'

const receiptTimeoutMilliseconds = 3000

type DeliveryResponse = Awaited<ReturnType<SyncTransport['deliver']>>
type DeliveryResult = Pick<DeliveryResponse, 'outcome' | 'problem' | 'answer'>

const receiptEvents = new EventTarget()

export const emitReceipt = ({ actId, ...answer }: DeliveryResponse): void =>
  void receiptEvents.dispatchEvent(new CustomEvent(actId, { detail: answer }))

/** Resolves to a command's receipt, or to undefined if it does not arrive soon. */
export function waitForReceipt(id: string): Promise<DeliveryResult | undefined> {
  return new Promise((resolve) => {
    // Do not wait if the server is known to be unreachable.
    if (!getSyncState().reached) return resolve(undefined)
    const done = new AbortController()
    const stop = (result?: DeliveryResult) => {
      clearTimeout(timer)
      unsubscribe()
      done.abort()
      resolve(result)
    }
    const timer = setTimeout(stop, receiptTimeoutMilliseconds)
    const unsubscribe = subscribeToSyncState(() => {
      if (!getSyncState().reached) stop()
    })
    receiptEvents.addEventListener(id, (event) => stop((event as CustomEvent<DeliveryResult>).detail), { signal: done.signal })
  })
}
