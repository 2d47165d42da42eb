/** Form drafts in sessionStorage. A draft survives a reload of the tab and stays until the server confirms the save. */
import { useRef, useState } from 'react'
import { newId } from '../../../shared/device.ts'

const prefix = 'yigongli.draft.'

function read(name: string): unknown {
  try {
    const kept = sessionStorage.getItem(prefix + name)
    return kept === null ? null : (JSON.parse(kept) as unknown)
  } catch {
    return null
  }
}

function write(name: string, value: unknown): void {
  try {
    if (value === null) sessionStorage.removeItem(prefix + name)
    else sessionStorage.setItem(prefix + name, JSON.stringify(value))
  } catch {
    // Without storage, the draft still lives in memory while the page is open.
  }
}

/**
 * Returns the id for a new record. It stays the same until the draft is saved or discarded, so that reopening the form restores the draft.
 * @param sort the record's kind and location, such as `member.<branch>`
 */
export function newIdFor(sort: string): string {
  const kept = read(`new.${sort}`)
  if (typeof kept === 'string') return kept
  const id = newId()
  write(`new.${sort}`, id)
  return id
}

/** Releases the id of a saved or discarded draft, so that the next new record gets another id. */
function forgetNew(name: string): void {
  for (const key of Object.keys(sessionStorage)) {
    const sort = key.startsWith(`${prefix}new.`) ? key.slice(prefix.length) : undefined
    const id = sort === undefined ? undefined : read(sort)
    if (sort !== undefined && typeof id === 'string' && name.endsWith(id)) write(sort, null)
  }
}

const forgetting = new Set<() => void>()

/** Calls `listener` when all drafts are cleared, for code that holds drafts in memory. */
export const onForget = (listener: () => void): unknown => forgetting.add(listener)

/** Clears all drafts of this tab, so that none remain after sign-out. */
export function forgetDrafts(): void {
  for (const listener of forgetting) listener()
  try {
    for (const name of Object.keys(sessionStorage)) if (name.startsWith(prefix)) sessionStorage.removeItem(name)
  } catch {
    // Storage is unavailable, so there is nothing to clear.
  }
}

export interface Draft<Value> {
  value: Value
  /** True if there are unsaved changes. */
  changed: boolean
  set: (next: Value) => void
  /** @param part pass a function if the change depends on the latest values, for example after an upload */
  change: (part: Partial<Value> | ((now: Value) => Partial<Value>)) => void
  /**
   * Removes the draft after saving or discarding.
   * @param sent the saved value; the draft stays if it has changed since then
   */
  clear: (sent?: Value) => void
}

/**
 * Tracks unsaved edits of `saved`.
 * @param name the draft's key, including the record id
 * @param secret fields that stay in memory only and must be typed again after a reload
 */
export function useDraft<Value extends object>(name: string, saved: Value, secret: readonly (keyof Value)[] = []): Draft<Value> {
  const [draft, setDraft] = useState<Value | null>(() => {
    const kept = read(name) as Partial<Value> | null
    return kept === null ? null : { ...saved, ...kept }
  })
  const latest = useRef(draft)

  /** Writes synchronously and not in an effect. Otherwise a page that closes on save would leave its draft behind. */
  function hold(next: Value | null): void {
    latest.current = next
    const open = Object.entries(next ?? {}).filter(([field]) => !secret.includes(field as keyof Value))
    write(name, next === null ? null : Object.fromEntries(open))
    if (next === null) forgetNew(name)
    setDraft(next)
  }

  return {
    value: draft ?? saved,
    changed: draft !== null,
    set: hold,
    change(part) {
      const now = latest.current ?? saved
      hold({ ...now, ...(typeof part === 'function' ? part(now) : part) })
    },
    clear(sent) {
      if (sent === undefined || sent === (latest.current ?? saved)) hold(null)
    },
  }
}
