/** Compares a user's unsaved edit with the values that another user has saved meanwhile. */
import { same } from '#contract/portal/merge'
import type { Edit } from '../questions.ts'

export interface Edits<Value> {
  /** The values that both started from. If they are unknown, every difference counts as a change by both. */
  base: Value | undefined
  mine: Value
  theirs: Value
}

const keysOf = <Value extends object>({ mine, theirs }: Edits<Value>) =>
  Object.keys({ ...mine, ...theirs }).filter((key) => key !== 'version') as (keyof Value & string)[]

const hasChanged = <Value extends object>(base: Value | undefined, value: Value, key: keyof Value): boolean =>
  base === undefined || !same(base[key], value[key])

/** Lists the fields that the other user has changed to something else than the form holds, and says whether this user changed them too. */
export const listTheirChanges = <Value extends object>(edits: Edits<Value>): { key: keyof Value & string; isMineToo: boolean }[] =>
  keysOf(edits)
    .filter((key) => hasChanged(edits.base, edits.theirs, key) && !same(edits.mine[key], edits.theirs[key]))
    .map((key) => ({ key, isMineToo: hasChanged(edits.base, edits.mine, key) }))

/** Applies both users' changes, and takes the stored version. @param winner whose value a field gets if both changed it */
export function mergeEdits<Value extends object>(edits: Edits<Value>, winner: 'mine' | 'theirs'): Value {
  const { base, mine, theirs } = edits
  const kept = keysOf(edits).filter((key) => hasChanged(base, mine, key) && (winner === 'mine' || !hasChanged(base, theirs, key)))
  return { ...theirs, ...Object.fromEntries(kept.map((key) => [key, mine[key]])) }
}

/**
 * Returns the version to send for a form that edits one part of a record: the stored version while none of the form's stored values
 * has changed. Do not use it if the version also guards data outside the form, such as a password or the text that the user approves.
 */
export function versionToSend<Value extends { version: number }>({
  base,
  value,
  saved,
}: Pick<Edit<Value>, 'base' | 'value' | 'saved'>): number {
  return base !== undefined && same({ ...base, version: 0 }, { ...saved, version: 0 }) ? saved.version : value.version
}
