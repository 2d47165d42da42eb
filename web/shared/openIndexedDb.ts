/** Opens IndexedDB databases, in a way that lets a page that the user has left block no other page. */
import { type IDBPDatabase, openDB, unwrap } from 'idb'

/**
 * WebKit freezes a page in its back/forward cache together with its running transactions, and the next page then waits for them for ever.
 * So they are aborted, as when a page is closed.
 */
export function abortOnPageHide(database: Pick<IDBDatabase, 'transaction'>): void {
  const begin = database.transaction.bind(database)
  database.transaction = (...args: Parameters<typeof begin>) => {
    const transaction = begin(...args)
    const abort = ({ persisted }: PageTransitionEvent): void => {
      try {
        if (persisted) transaction.abort()
      } catch {
        // It is already committing.
      }
    }
    const forget = (): void => window.removeEventListener('pagehide', abort)
    window.addEventListener('pagehide', abort)
    transaction.addEventListener('complete', forget)
    transaction.addEventListener('abort', forget)
    return transaction
  }
}

/** Use it instead of idb's `openDB`, whose arguments it takes. */
export const openIndexedDb: typeof openDB = async (name, version, callbacks) => {
  const database = await openDB(name, version, callbacks)
  abortOnPageHide(unwrap(database as unknown as IDBPDatabase))
  return database
}
