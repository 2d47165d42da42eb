/**
 * Form drafts that stay on the device, even if the app is closed, until the form is saved. Each draft belongs to one account; other users
 * of the device cannot read or delete it. Render forms only after the store has loaded (`useSync().open`).
 */
import { useRef, useState } from 'react'
import { loadDraft, saveDraft } from '../../../../shared/offline/drafts.ts'

export interface Draft<Value> {
  value: Value
  /** True if there are unsaved changes. */
  changed: boolean
  change: (part: Partial<Value>) => void
  /** Deletes the draft, after saving or to discard it. */
  clear: () => void
}

/**
 * Keeps a draft on top of the saved value.
 * @param name storage key, including the record's ID; null keeps the draft only while the page is open
 * @param owner the user's account ID
 * @param refused the values of a rejected submission, used if no draft is stored
 */
export function useDraft<Value extends object>(name: string | null, owner: string, saved: Value, refused?: Value): Draft<Value> {
  const [draft, setDraft] = useState<Value | null>(() => {
    const stored = name === null ? null : (loadDraft(owner, name) as Partial<Value> | null)
    return stored === null ? (refused ?? null) : { ...saved, ...stored }
  })
  const latest = useRef(draft)

  function updateDraft(next: Value | null): void {
    latest.current = next
    if (name !== null) saveDraft(owner, name, next)
    setDraft(next)
  }

  return {
    value: draft ?? saved,
    changed: draft !== null,
    change: (part) => updateDraft({ ...(latest.current ?? saved), ...part }),
    clear: () => updateDraft(null),
  }
}
