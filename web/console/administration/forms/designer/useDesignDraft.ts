import { useEffect, useState } from 'react'
import { putForm } from '#contract/administration/forms'
import type { FormDesign } from '#procedures'
import type { Problem } from '../../../../shared/client.ts'
import { useAction } from '../../../../shared/query.ts'
import type { Edit } from '../../../../shared/questions.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { type OfficeForm, useFormParams } from '../officeForm.ts'

const maxUndoSteps = 100

interface StoredDraft {
  design: FormDesign
  revision: number
}
type VersionedDesign = FormDesign & { version: number }

/** The fields come last, so that a conflict lists them after the settings. */
const toVersioned = ({ design: { fields, ...settings }, revision }: StoredDraft): VersionedDesign => ({
  ...settings,
  fields,
  version: revision,
})
const toStored = ({ version, ...design }: VersionedDesign): StoredDraft => ({ design, revision: version })

export interface DesignDraft {
  design: FormDesign
  /** For `EditConflict`. Its `version` is the stored revision on which the edits are based. */
  edit: Omit<Edit<VersionedDesign>, 'change'>
  isUnsaved: boolean
  change: (part: Partial<FormDesign>) => void
  /** Undefined when there is no such step. */
  undo: (() => void) | undefined
  redo: (() => void) | undefined
  /** Returns to the saved design. This can be undone. */
  discard: () => void
  /** @throws Problem */
  save: () => Promise<void>
  busy: boolean
  problem: Problem | null
}

/** The design being edited, with undo. Unsaved edits survive a reload or a visit to another page, and closing the tab asks first. */
export function useDesignDraft(form: OfficeForm): DesignDraft {
  const params = useFormParams(form.id)
  const draft = useDraft<StoredDraft>(`design ${form.id}`, { design: form.design, revision: form.revision })
  const { design, revision } = draft.value
  const { run, busy, problem, reset } = useAction(putForm)
  const [{ past, future, input }, setHistory] = useState<{ past: FormDesign[]; future: FormDesign[]; input?: Element | null }>({
    past: [],
    future: [],
  })
  useEffect(() => {
    const warn = (event: Event): void => event.preventDefault()
    if (draft.changed) window.addEventListener('beforeunload', warn)
    return () => window.removeEventListener('beforeunload', warn)
  }, [draft.changed])

  /** Typing in one input is one step. */
  function recordStep(): void {
    const focused = document.querySelector(':is(input:not([type=checkbox], [type=radio]), textarea):focus')
    setHistory({ past: focused !== null && focused === input ? past : [...past, design].slice(-maxUndoSteps), future: [], input: focused })
  }
  function travel(to: FormDesign, history: { past: FormDesign[]; future: FormDesign[] }): void {
    setHistory(history)
    draft.change({ design: to })
  }
  const [previous, next] = [past.at(-1), future[0]]
  return {
    design,
    busy,
    problem,
    edit: {
      value: toVersioned(draft.value),
      base: draft.base && toVersioned(draft.base),
      saved: toVersioned(draft.saved),
      rebase(value, base) {
        draft.rebase(toStored(value), toStored(base))
        // The earlier steps lack the colleague's changes, so undoing would remove them.
        setHistory({ past: [], future: [] })
      },
    },
    isUnsaved: draft.changed,
    change(part) {
      recordStep()
      draft.change((current) => ({ design: { ...current.design, ...part } }))
    },
    undo: previous && (() => travel(previous, { past: past.slice(0, -1), future: [design, ...future] })),
    redo: next && (() => travel(next, { past: [...past, design], future: future.slice(1) })),
    discard() {
      recordStep()
      draft.clear()
      reset()
    },
    async save() {
      if (!draft.changed) return
      const saved = await run({ params, body: { design, revision } })
      // Edits made during the request stay, based on the new revision.
      let latest = design
      draft.change((current) => {
        latest = current.design
        return { revision: saved.revision }
      })
      if (latest === design) draft.clear()
      else draft.rebase({ design: latest, revision: saved.revision }, { design, revision: saved.revision })
    },
  }
}
