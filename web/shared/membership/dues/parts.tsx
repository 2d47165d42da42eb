/** Form components for the dues pages in both apps. */
import { type ReactNode, useState } from 'react'
import type { Operation } from '#contract/operation'
import { callForFile, type Input, type Problem } from '../../client.ts'
import { newId } from '../../device.ts'
import { useT } from '../../i18n.ts'
import { useAsyncAction } from '../../query.ts'
import { useFileDownload } from '../../download.ts'

export function DuesErrorMessage({ problem }: { problem: Problem | null }) {
  if (problem === null) return null
  const isWaiting = problem.code === 'AGREEMENT_NEEDED'
  return (
    <p className={isWaiting ? 'wait' : 'bad'} role={isWaiting ? 'status' : 'alert'}>
      {problem.fields[0]?.message ?? problem.message}
    </p>
  )
}

interface DuesFieldProps {
  label: string
  /** The name of an uncontrolled field. For a controlled field, pass `onChange` instead. */
  name?: string
  value?: string
  onChange?: (value: string) => void
  options?: readonly (readonly [value: string, words: string])[]
  type?: 'money' | 'digits' | 'date'
  optional?: boolean
  /** Takes the focus when it appears, because the button that led here is gone. */
  takesFocus?: boolean
}

export function DuesField({ label, name, value, onChange, options, type, optional = false, takesFocus = false }: DuesFieldProps) {
  const t = useT()
  const control = {
    name,
    required: !optional,
    autoFocus: takesFocus,
    ...(onChange === undefined
      ? { defaultValue: value }
      : { value, onChange: ({ target }: { target: { value: string } }) => onChange(target.value) }),
  }
  const kinds = {
    money: { inputMode: 'decimal', pattern: String.raw`\s*\p{Nd}{1,8}([.\u3002\uFF0E]\p{Nd}{0,2})?\s*`, title: t('dues.amountIs') },
    digits: { inputMode: 'numeric' },
    date: { type: 'date' },
  } as const
  return (
    <label className="dues-ask">
      <span>{label}</span>
      {options === undefined ? (
        <input {...control} {...(type && kinds[type])} autoComplete="off" />
      ) : (
        <select {...control}>
          {options.map(([each, words]) => (
            <option key={each} value={each}>
              {words}
            </option>
          ))}
        </select>
      )}
    </label>
  )
}

interface DuesFormProps {
  act: string
  ready?: boolean
  /**
   * Submits the form. The first argument reads a field by name. `id` stays the same until the request succeeds, which makes retries
   * idempotent.
   */
  send: (field: (name: string) => string, id: string) => Promise<unknown>
  onDone?: () => void
  /** Wraps the error message, to show a conflict with another user's edit in its place. */
  renderError?: (problem: Problem | null, message: ReactNode) => ReactNode
  children?: ReactNode
}

/** A form with a submit button labelled `act`. */
export function DuesForm({ act, ready = true, send, onDone, renderError = (_problem, message) => message, children }: DuesFormProps) {
  const [id, setId] = useState(newId)
  const { run, busy, problem } = useAsyncAction((fields: FormData) => send((name) => (fields.get(name) as string | null)?.trim() ?? '', id))
  const resetForm = () => {
    setId(newId())
    onDone?.()
  }
  return (
    <form
      key={id}
      onSubmit={(event) => {
        event.preventDefault()
        run(new FormData(event.currentTarget)).then(resetForm, () => {})
      }}
    >
      {children}
      {renderError(problem, <DuesErrorMessage problem={problem} />)}
      <button type="submit" className="button" disabled={busy || !ready}>
        {act}
      </button>
    </form>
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
export function CollapsibleForm({ title, defaultOpen = false, ...sending }: DuesFormProps & CollapsibleProps) {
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
      <DuesErrorMessage problem={problem} />
    </>
  )
}
