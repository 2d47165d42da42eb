/**
 * What is being written on this phone is never lost: it stays here, also when the page or the app is closed, until the platform has said
 * that it is saved. It belongs to its writer: somebody else who signs in on this phone neither finds it nor takes it away. Forms open when what is
 * kept here has been read (`useSync().open`).
 */
import { useRef, useState } from 'react'
import { draftOf, keepDraft } from '../../../../shared/offline/drafts.ts'

export interface Draft<Value> {
  value: Value
  /** Was something written that is not saved yet? */
  changed: boolean
  change: (part: Partial<Value>) => void
  /** Takes the draft away: it is saved, or given up. */
  clear: () => void
}

/**
 * A draft over what is saved. @param name what it is about, with its id; null: it is forgotten when the page is closed. @param owner the person's account
 * @param refused what was sent and came back: the draft begins with it
 */
export function useDraft<Value extends object>(name: string | null, owner: string, saved: Value, refused?: Value): Draft<Value> {
  const [draft, setDraft] = useState<Value | null>(() => {
    const kept = name === null ? null : (draftOf(owner, name) as Partial<Value> | null)
    return kept === null ? (refused ?? null) : { ...saved, ...kept }
  })
  const latest = useRef(draft)

  function hold(next: Value | null): void {
    latest.current = next
    if (name !== null) keepDraft(owner, name, next)
    setDraft(next)
  }

  return {
    value: draft ?? saved,
    changed: draft !== null,
    change: (part) => hold({ ...(latest.current ?? saved), ...part }),
    clear: () => hold(null),
  }
}
