/** Unsent form drafts, by form name. They are encrypted with the user's other offline data and deleted on sign-out. */
export interface DraftStore {
  drafts(): Promise<Map<string, unknown>>
  /** @param value null deletes the draft */
  keepDraft(name: string, value: unknown): Promise<void>
}

let current: { owner: string; store: DraftStore; written: Map<string, unknown> } | undefined

/** Writes run in sequence so that the latest one wins. */
let writeQueue: Promise<void> = Promise.resolve()

/** Loads the user's drafts. Call it before any form opens. */
export async function openDrafts(owner: string, store: DraftStore): Promise<void> {
  deleteLegacyDrafts()
  await writeQueue
  current = { owner, store, written: await store.drafts() }
}

/** Deletes the plain-text drafts that older versions left in localStorage, even after sign-out. */
function deleteLegacyDrafts(): void {
  try {
    for (const name of Object.keys(localStorage)) if (name.startsWith('yigongli.draft.')) localStorage.removeItem(name)
  } catch {
    // Storage is unavailable, so there is nothing to delete.
  }
}

export function closeDrafts(): void {
  current = undefined
}

export const countDrafts = (): number => current?.written.size ?? 0

/** Returns the user's draft, or null if there is none. */
export const loadDraft = (owner: string, name: string): unknown => (current?.owner === owner ? (current.written.get(name) ?? null) : null)

/**
 * Saves a draft. If the write fails, the draft stays in memory while the page is open.
 * @param value null deletes the draft, after it is submitted or discarded
 */
export function saveDraft(owner: string, name: string, value: unknown): void {
  if (current?.owner !== owner) return
  const { store, written } = current
  if (value === null) written.delete(name)
  else written.set(name, value)
  writeQueue = writeQueue.then(() => store.keepDraft(name, value)).catch(() => {})
}
