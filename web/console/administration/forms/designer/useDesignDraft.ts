import { useEffect, useState } from 'react'
import { putForm } from '#contract/administration/forms'
import type { FormDesign } from '#procedures'
import type { Problem } from '../../../../shared/client.ts'
import { useAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../ui/field/draft.ts'
import { type OfficeForm, useFormParams } from '../officeForm.ts'

const maxUndoSteps = 100

export interface DesignDraft {
  design: FormDesign
  /** The stored revision on which the edits are based. */
  revision: number
  isUnsaved: boolean
  change: (part: Partial<FormDesign>) => void
  /** Undefined when there is no such step. */
  undo: (() => void) | undefined
  redo: (() => void) | undefined
  /** Returns to the saved design. This can be undone. */
  discard: () => void
  /**
   * @param revision the stored revision to overwrite; by default the one on which the edits are based
   * @throws Problem
   */
  save: (revision?: number) => Promise<void>
  busy: boolean
  problem: Problem | null
}

/** The design being edited, with undo. Unsaved edits survive a reload or a visit to another page, and closing the tab asks first. */
export function useDesignDraft(form: OfficeForm): DesignDraft {
  const params = useFormParams(form.id)
  const draft = useDraft<{ design: FormDesign; revision: number }>(`design ${form.id}`, { design: form.design, revision: form.revision })
  const { design } = draft.value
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
    revision: draft.value.revision,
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
    async save(revision = draft.value.revision) {
      if (!draft.changed) return
      const saved = await run({ params, body: { design, revision } })
      // Edits made during the request stay, based on the new revision.
      let latest = design
      draft.change((current) => {
        latest = current.design
        return { revision: saved.revision }
      })
      if (latest === design) draft.clear()
    },
  }
}
