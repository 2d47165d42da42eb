/** Form drafts in sessionStorage. A draft survives a reload of the tab and stays until the server confirms the save. */
import { useRef, useState } from 'react'
import { isKiosk, newId } from '../device.ts'
import type { Edit } from '../questions.ts'

const prefix = 'yigongli.draft.'

/** The account that is signed in. It is stored with its drafts. */
let owner: string | undefined

function loadDraft(name: string): unknown {
  try {
    const stored = sessionStorage.getItem(prefix + name)
    return stored === null ? null : (JSON.parse(stored) as unknown)
  } catch {
    return null
  }
}

function storeDraft(name: string, value: unknown): void {
  // A kiosk's next visitor uses the same tab.
  if (isKiosk) return
  try {
    if (value === null) sessionStorage.removeItem(prefix + name)
    else sessionStorage.setItem(prefix + name, JSON.stringify(value))
    if (value !== null && owner !== undefined) sessionStorage.setItem(`${prefix}owner`, JSON.stringify(owner))
  } catch {
    // Without storage, the draft still lives in memory while the page is open.
  }
}

/**
 * Returns the id for a new record. It stays the same until the draft is saved or discarded, so that reopening the form restores the draft.
 * The draft's name must end with this id; otherwise the next record gets the same id.
 * @param kind the record's kind and location, such as `member.<branch>`
 */
export function newIdFor(kind: string): string {
  const stored = loadDraft(`new.${kind}`)
  if (typeof stored === 'string') return stored
  const id = newId()
  storeDraft(`new.${kind}`, id)
  return id
}

/** Releases the id of a saved or discarded draft, so that the next new record gets another id. */
function releaseNewId(name: string): void {
  for (const key of Object.keys(sessionStorage)) {
    const kind = key.startsWith(`${prefix}new.`) ? key.slice(prefix.length) : undefined
    const id = kind === undefined ? undefined : loadDraft(kind)
    if (kind !== undefined && typeof id === 'string' && name.endsWith(id)) storeDraft(kind, null)
  }
}

const clearListeners = new Set<() => void>()

/** Calls `listener` when all drafts are cleared, for code that holds drafts in memory. */
export const onDraftsCleared = (listener: () => void): unknown => clearListeners.add(listener)

/** Clears all drafts of this tab, so that none remain after sign-out. */
export function clearAllDrafts(): void {
  for (const listener of clearListeners) listener()
  try {
    for (const name of Object.keys(sessionStorage)) if (name.startsWith(prefix)) sessionStorage.removeItem(name)
  } catch {
    // Storage is unavailable, so there is nothing to clear.
  }
}

/** Clears the tab's drafts if another account wrote them, as after a session that ended without a sign-out. Call it before pages render. */
export function claimDrafts(accountId: string): void {
  if ((loadDraft('owner') ?? accountId) !== accountId) clearAllDrafts()
  owner = accountId
}

export interface Draft<Value> extends Edit<Value> {
  /** True if there are unsaved changes. */
  changed: boolean
  /** True if the draft does not survive a reload. */
  isInMemory?: boolean
  set: (next: Value) => void
  /** @param part pass a function if the change depends on the latest values, for example after an upload */
  change: (part: Partial<Value> | ((current: Value) => Partial<Value>)) => void
  /**
   * Removes the draft after saving or discarding.
   * @param sent the saved value; the draft stays if it has changed since then
   */
  clear: (sent?: Value) => void
}

/** Returns the stored values, or null if there are none. Fields that were not stored come from `saved`. */
function restore<Value extends object>(name: string, saved: Value): Value | null {
  const stored = loadDraft(name) as Partial<Value> | null
  return stored === null ? null : { ...saved, ...stored }
}

/**
 * Tracks unsaved edits of `saved`.
 * @param name the draft's key, including the record id; null stores nothing
 * @param secret fields that stay in memory only and must be typed again after a reload
 */
export function useDraft<Value extends object>(name: string | null, saved: Value, secret: readonly (keyof Value)[] = []): Draft<Value> {
  const [draft, setDraft] = useState(() => (name === null ? null : restore(name, saved)))
  const latest = useRef(draft)
  const [base, setBase] = useState(() => (name === null ? null : restore(`base.${name}`, saved)))

  function store(key: string, value: Value | null): void {
    storeDraft(key, value && Object.fromEntries(Object.entries(value).filter(([field]) => !secret.includes(field as keyof Value))))
  }

  function updateBase(next: Value | null): void {
    if (name !== null) store(`base.${name}`, next)
    setBase(next)
  }

  /** Writes synchronously and not in an effect. Otherwise a page that closes on save would leave its draft behind. */
  function update(next: Value | null): void {
    if (next === null || latest.current === null) updateBase(next && saved)
    latest.current = next
    if (name !== null) store(name, next)
    if (name !== null && next === null) releaseNewId(name)
    setDraft(next)
  }

  return {
    value: draft ?? saved,
    changed: draft !== null,
    isInMemory: name === null,
    base: base ?? undefined,
    saved,
    rebase(value, nextBase) {
      update(value)
      updateBase(nextBase)
    },
    set: update,
    change(part) {
      const current = latest.current ?? saved
      update({ ...current, ...(typeof part === 'function' ? part(current) : part) })
    },
    clear(sent) {
      if (sent === undefined || sent === (latest.current ?? saved)) update(null)
      // Otherwise the user's own save would be shown as a colleague's change.
      else updateBase(sent)
    },
  }
}

/** Like `useDraft`, but nothing goes to the browser's storage, so the values may hold credentials or identity numbers. */
export const useMemoryDraft = <Value extends object>(saved: Value): Draft<Value> => useDraft(null, saved)
