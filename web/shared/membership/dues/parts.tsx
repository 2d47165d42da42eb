/** Form components for the dues pages in both apps. */
import { createContext, type ReactNode, useContext, useRef, useState } from 'react'
import type { Operation } from '#contract/operation'
import { callForFile, type Input } from '../../client.ts'
import { newId } from '../../device.ts'
import { type ConflictLabels, EditConflict } from '../../form/EditConflict.tsx'
import { InlineField, type InlineFieldProps, InlineForm } from '../../form/InlineForm.tsx'
import { ProblemMessage } from '../../form/ProblemMessage.tsx'
import { useDraft } from '../../form/draft.ts'
import { useT } from '../../i18n.ts'
import { useAsyncAction } from '../../query.ts'
import type { Edit } from '../../questions.ts'
import { useFileDownload } from '../../download.ts'

/** The fields of free text. A form keeps only these as a draft, so that no amount is booked from an old one. */
const draftedFields: ReadonlySet<string> = new Set(['reason', 'note'])

const DraftContext = createContext<Partial<Record<string, string>>>({})

interface DuesFieldProps extends Pick<InlineFieldProps, 'label' | 'name' | 'options' | 'takesFocus' | 'onChange'> {
  /** Without `onChange`, this is the initial value, and `send` reads the field by its name. */
  value?: string
  type?: 'money' | 'digits' | 'date'
  optional?: boolean
}

export function DuesField({ value, type, optional = false, ...field }: DuesFieldProps) {
  const t = useT()
  const drafted = useContext(DraftContext)[field.name ?? '']
  const kinds = {
    money: { inputMode: 'decimal', pattern: String.raw`\s*\p{Nd}{1,8}([.\u3002\uFF0E]\p{Nd}{0,2})?\s*`, title: t('dues.amountIs') },
    digits: { inputMode: 'numeric' },
    date: { type: 'date' },
  } as const
  const content = field.onChange === undefined ? { defaultValue: drafted ?? value } : { value }
  return <InlineField className="dues-ask" required={!optional} {...field} {...content} {...(type && kinds[type])} />
}

interface DuesFormProps<Value> {
  act: string
  ready?: boolean
  /**
   * Submits the form. The first argument reads a field by name. `id` stays the same until the request succeeds, which makes retries
   * idempotent.
   */
  send: (field: (name: string) => string, id: string) => Promise<unknown>
  onDone?: () => void
  /** Keeps the reason or note as a draft under this name. Omit it if amounts or months are prefilled: the draft would look complete. */
  draftName?: string
  /** For a record with a version: shows a conflict with another user's edit in place of the error. */
  conflict?: { edit: Edit<Value>; labels: ConflictLabels<Value> }
  children?: ReactNode
}

/** An `InlineForm` that runs its own request and then starts empty, because a dues page has many small forms. */
export function DuesForm<Value extends object>({ act, ready, send, onDone, draftName, conflict, children }: DuesFormProps<Value>) {
  const form = useRef<HTMLFormElement>(null)
  const [id, setId] = useState(newId)
  const draft = useDraft<Record<string, string>>(`dues.${draftName ?? ''}`, {})
  const action = useAsyncAction(async (fields: FormData) => {
    await send((name) => (fields.get(name) as string | null)?.trim() ?? '', id)
    draft.clear()
  })
  async function submit(): Promise<void> {
    await action.run(new FormData(form.current ?? undefined))
    setId(newId())
    onDone?.()
  }
  function keepDraft({ name, value }: HTMLInputElement): void {
    if (draftName !== undefined && draftedFields.has(name)) draft.change({ [name]: value })
  }
  return (
    <InlineForm
      key={id}
      ref={form}
      submitLabel={act}
      action={action}
      ready={ready}
      onSend={submit}
      onChange={({ target }) => target instanceof HTMLInputElement && keepDraft(target)}
      renderError={(message) =>
        conflict === undefined ? (
          message
        ) : (
          <EditConflict {...conflict} problem={action.problem}>
            {message}
          </EditConflict>
        )
      }
    >
      <DraftContext value={draft.value}>{children}</DraftContext>
    </InlineForm>
  )
}

interface CollapsibleProps {
  title: string
  defaultOpen?: boolean
}

/** Mounts its content when opened, so that a form starts from the latest values. */
export function Collapsible({ title, defaultOpen = false, children }: CollapsibleProps & { children: (close: () => void) => ReactNode }) {
  const [open, setOpen] = useState(defaultOpen)
  return (
    <details open={open} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {open && children(() => setOpen(false))}
    </details>
  )
}

/** A collapsed form for rare actions. It renders its fields when opened and closes after a successful submit. */
export function CollapsibleForm({ title, defaultOpen = false, ...sending }: DuesFormProps<object> & CollapsibleProps) {
  return (
    <Collapsible title={title} defaultOpen={defaultOpen}>
      {(close) => <DuesForm {...sending} onDone={close} />}
    </Collapsible>
  )
}

/**
 * A button that downloads a file.
 * @param of extra text for screen readers, to distinguish buttons with the same label
 */
export function DuesDownloadButton<O extends Operation>(props: { words: string; of?: string; operation: O; input: Input<O> }) {
  const { words, of, operation, input } = props
  const { take, taking, problem } = useFileDownload<true>(() => callForFile(operation, input))
  return (
    <>
      <button type="button" className="text" disabled={taking} onClick={() => take(true)}>
        {words}
        <span className="unseen">{of}</span>
      </button>
      <ProblemMessage problem={problem} />
    </>
  )
}
