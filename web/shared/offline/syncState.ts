/** An observable store with the device's sync status, for the UI. */
import type { CacheEntry, CommandNotice, PendingCommand } from './syncProtocol.ts'

export interface SyncState {
  /** True once the offline store has loaded or has proved unavailable. */
  open: boolean
  /** Commands that the server has not acknowledged. */
  waiting: readonly PendingCommand[]
  /** Unread notices about rejected, merged or conflicting commands. */
  told: readonly CommandNotice[]
  /** The time of the last complete sync (ISO 8601), or null if there was none. */
  asOf: string | null
  /** Like `asOf`, for the last sync that left no command waiting. Every pending command was written after it. */
  emptyAt: string | null
  /** Whether the last request reached the server. */
  reached: boolean
  /** Whether the last attempt to send a command or its files failed. */
  isRetrying: boolean
  /** Whether the browser has promised not to delete the store by itself. */
  isPersistent: boolean
  /** Milliseconds by which the server's clock is ahead, or null if not yet measured. */
  offsetMs: number | null
  /** The number of cached responses. */
  entries: number
  /** Whether storage is almost full. */
  tight: boolean
  /** Bytes used, as the browser estimates it. */
  bytes: number | null
}

/** The state before any store is opened. */
export const initialSyncState: SyncState = {
  open: false,
  waiting: [],
  told: [],
  asOf: null,
  emptyAt: null,
  reached: true,
  isRetrying: false,
  isPersistent: false,
  offsetMs: null,
  entries: 0,
  tight: false,
  bytes: null,
}

type Entries = ReadonlyMap<string, ReadonlyMap<string, CacheEntry>>

/** Selects the offline data that pages may show. For staff, `restrictOfflineData` replaces both functions before any page mounts. */
export const offlineFilter = {
  entries: (entriesByPost: Entries): Entries => entriesByPost,
  shows: (_command: Pick<PendingCommand, 'postId'>): boolean => true,
}

let state: SyncState = initialSyncState
const listeners = new Set<() => void>()

export function setSyncState(change: Partial<SyncState>): void {
  state = { ...state, ...change }
  for (const listener of listeners) listener()
}

export const getSyncState = (): SyncState => state

/**
 * Calls `listener` after every change.
 * @returns a function that unsubscribes
 */
export function subscribeToSyncState(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}
