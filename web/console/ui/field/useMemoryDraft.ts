import { useState } from 'react'
import type { Edit } from '../../../shared/questions.ts'

interface MemoryDraft<Value> extends Edit<Value> {
  /** True if there are unsaved changes. */
  changed: boolean
  /** Call it after saving. The values then follow `saved` again. */
  clear: () => void
}

/** Like `useDraft`, but nothing goes to the browser's storage, so the values may hold credentials. */
export function useMemoryDraft<Value extends object>(saved: Value): MemoryDraft<Value> {
  const [draft, setDraft] = useState<{ value: Value; base: Value }>()
  return {
    value: draft?.value ?? saved,
    base: draft?.base,
    saved,
    changed: draft !== undefined,
    change: (part) => setDraft((current) => ({ base: current?.base ?? saved, value: { ...(current?.value ?? saved), ...part } })),
    rebase: (value, base) => setDraft({ value, base }),
    clear: () => setDraft(undefined),
  }
}
