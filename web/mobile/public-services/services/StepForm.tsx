/** Form for a case step, with the office's latest reply above it. A repeated step is prefilled with the earlier values. */
import { type ReactNode, useState } from 'react'
import type { Answers } from '#procedures'
import {
  formatCaseAnswers,
  type CaseDetail,
  formOf,
  type Guide,
  prefillFromEntries,
  toConflictLabels,
} from '../../../shared/core/cases/caseAnswers.ts'
import type { Problem } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { EditConflict } from '../../../shared/form/EditConflict.tsx'
import { versionToSend } from '../../../shared/form/mergeEdits.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { Facts } from '../../ui/Facts.tsx'
import { LatestReply } from './LatestReply.tsx'
import { FormWizard } from './FormWizard.tsx'

interface StepFormProps {
  whole: CaseDetail
  guide: Guide
  step: string
  back: string
  busy: boolean
  problem: Problem | null
  /** Submits the step. Throws if the server rejects it. */
  take: (entryId: string, body: { step: string; answers: Record<string, unknown>; seen: number; checkSeen?: boolean }) => Promise<unknown>
  onDone: () => void
  /** Sending the step with this ID again replaces the offline command that the server rejected. */
  rejectedEntryId?: string | undefined
  /** The stored draft. `onKeep` saves it. */
  kept?: Answers | null
  onKeep?: (answers: Answers | null) => void
  /** Shown in place of the latest reply and the application. */
  summary?: ReactNode
}

/** Answers, with the number of entries that they were read from. */
type Versioned = Answers & { version: number }

/** A prefilled form's draft also keeps the answers that it started from, to find a conflict when the draft is sent later. */
type StepDraft = Answers & { $base?: Versioned }

export function StepForm({ whole, guide, step, back, busy, problem, take, onDone, rejectedEntryId, kept, onKeep, summary }: StepFormProps) {
  const t = useT()
  const localize = useLocalize()
  const { form = null, again = false, words } = whole.steps.find((one) => one.step === step) ?? {}
  const prefilled = again ? prefillFromEntries(guide, whole.entries, form) : {}
  const saved: Versioned = { ...prefilled, version: whole.entries.length }
  const [{ $base: base = saved, ...answers }, setDraft] = useState<StepDraft>(() => ({
    ...(again && { $base: saved }),
    ...(kept ?? prefilled),
  }))
  function update(next: Answers, nextBase = base) {
    const draft = again ? { ...next, $base: nextBase } : next
    setDraft(draft)
    onKeep?.(draft)
  }
  const edit = {
    value: { ...answers, version: base.version } as Versioned,
    base,
    saved,
    rebase: ({ version: _version, ...next }: Versioned, nextBase: Versioned) => update(next, nextBase),
  }
  const labels = toConflictLabels(formOf(guide, form), localize)
  const [entryId] = useState(() => rejectedEntryId ?? newId())
  // Choose the starting page once, so that it does not change while the user types.
  const [begin] = useState(Object.keys(answers).length === 0 ? undefined : ('check' as const))
  const [opening] = whole.entries
  return (
    <FormWizard
      guide={guide}
      form={form}
      back={back}
      answers={answers}
      onChange={update}
      begin={begin}
      act={t('mobile.services.sendAgain')}
      busy={busy}
      problem={problem}
      renderError={(message) => (
        <EditConflict edit={edit} labels={labels} problem={problem}>
          {message}
        </EditConflict>
      )}
      onSend={async (sent) => {
        try {
          await take(entryId, { step, answers: sent, seen: versionToSend(edit), ...(again && { checkSeen: true }) })
          onKeep?.(null)
          onDone()
        } catch {
          // The error is shown at its field.
        }
      }}
    >
      {form === null && words !== undefined && <p className="lead">{t('mobile.services.aboutTo', { step: localize(words) })}</p>}
      {/* In 四议两公开, the previous stage's answer has the same label as this stage's question. */}
      {summary ?? (whole.procedure !== 'village-decision' && <LatestReply whole={whole} guide={guide} />)}
      {/* Show the original application as context for the decision or reply. */}
      {summary === undefined && opening !== undefined && opening.form !== form && (
        <section className="card">
          <Facts rows={formatCaseAnswers(formOf(guide, opening.form), prefillFromEntries(guide, whole.entries, opening.form), localize)} />
        </section>
      )}
    </FormWizard>
  )
}
