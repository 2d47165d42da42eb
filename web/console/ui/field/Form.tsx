/**
 * The standard form. Its fields are declared as data, as in procedures. Input is stored as a draft until saved, and errors appear next to
 * their fields. Ctrl-S, Ctrl-Enter and the button all submit.
 */
import { Button } from 'antd'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { errorPathsOf, type Questions } from '../../../shared/questions.ts'
import { useToast } from '../toast.tsx'
import { Fields } from '../form/Fields.tsx'
import { ConfirmPanel } from './ConfirmPanel.tsx'
import type { Draft } from '../../../shared/form/draft.ts'
import { FormError } from './FormError.tsx'
import { BaseForm } from '../../../shared/form/BaseForm.tsx'
import { type ConflictLabels, EditConflict } from '../../../shared/form/EditConflict.tsx'

type FieldLabels<Value> = { readonly [Name in keyof Value]?: string }

interface FieldGroup<Value> {
  title: string
  /** A sentence below the title. */
  note?: string
  fields: Questions<Value>
}

interface FormProps<Value, Result> {
  /** Accessible name for screen readers. */
  label?: string
  className?: string
  /** `compact` suits dialogs and short forms: the buttons scroll with the fields. `inline` puts one field and the button on one line. */
  layout?: 'compact' | 'inline'
  draft: Draft<Value>
  /** The form and its values stay after submitting, also while the request waits for a second approver. The caller clears the draft. */
  keepsDraft?: boolean
  /** Text or controls above the fields. */
  intro?: ReactNode
  /** The fields, or titled groups of fields. */
  fields?: Questions<Value> | readonly FieldGroup<Value>[]
  /** Errors found without the server, by the field's name in the request body. They block submitting, and appear at the first attempt. */
  errors?: Readonly<Record<string, string | false>>
  /** False disables submitting. */
  ready?: boolean
  action: { busy: boolean; problem: Problem | null }
  onSend: (answers: Value) => Promise<Result>
  /** Called after a successful submit, once the draft is cleared. */
  onDone?: (result: Result, answers: Value) => void
  /** Label of the submit button. */
  submitLabel: string
  /** Styles the button as an irreversible action. */
  danger?: boolean
  /** Sentences that describe the effects of submitting. */
  follows?: readonly (string | false)[]
  /** Confirmation text for an irreversible action. If set, the user must confirm before the form submits. */
  sure?: string | false | undefined
  /** Loads the stored values after a STALE_VERSION error. Only for a draft whose saved values do not follow a query. */
  readAgain?: () => Promise<Value>
  /** Words the values of custom fields in a conflict with another user's edit. */
  conflictLabels?: ConflictLabels<Value>
  /** Closes the form. Omit it for a form that is always open. */
  onLeave?: (() => void) | undefined
  /** Replaces "Cancel" on the button that closes the form. */
  leaveLabel?: string
  /**
   * Renders extra buttons.
   * @param send submits the current values with the given overrides
   */
  renderMore?: (send: (overrides: Partial<Value>) => void) => ReactNode
  /** Shown while the request waits for a second approver. */
  afterAsking?: ReactNode
  /** Extra fields or text above the buttons. */
  children?: ReactNode
  /** Labels of the fields that `children` render. These fields show their own errors. */
  toldBelow?: FieldLabels<Value>
}

export function Form<Value extends object, Result>(props: FormProps<Value, Result>) {
  const {
    label,
    className,
    layout,
    draft,
    keepsDraft = false,
    intro,
    fields = [],
    errors = {},
    ready = true,
    action,
    onSend,
    onDone,
    submitLabel,
    danger = false,
    follows = [],
    sure = false,
    readAgain,
    conflictLabels,
    onLeave,
    leaveLabel,
    renderMore,
    afterAsking,
    children,
    toldBelow = {},
  } = props
  const t = useT()
  const toast = useToast()
  const formRef = useRef<HTMLFormElement>(null)
  const [isConfirming, setConfirming] = useState(false)
  const [isSubmitted, setSubmitted] = useState(false)
  const [newer, setNewer] = useState<Value | null>(null)
  const { busy, problem } = action
  const isWaiting = !keepsDraft && problem?.code === 'AGREEMENT_NEEDED'
  const groups: readonly FieldGroup<Value>[] = Array.isArray(fields) ? fields : [{ title: '', fields: fields as Questions<Value> }]
  const errorOf = (name: string) => (isSubmitted && errors[name]) || (problem?.of(`body.${name}`) ?? problem?.of(`path.${name}`))
  const bodyPaths = [...Object.keys(toldBelow).map((name) => `body.${name}`), ...groups.flatMap((group) => errorPathsOf(group.fields))]
  const pathsAtFields = bodyPaths.flatMap((path) => [path, path.replace('body.', 'path.')])
  // If the user opened this form, focus its first field.
  useEffect(() => {
    if (onLeave) formRef.current?.querySelector<HTMLElement>('input, textarea')?.focus()
    // oxlint-disable-next-line react/exhaustive-deps -- only on mount
  }, [])

  function send(overrides: Partial<Value> = {}) {
    if (!ready || busy || formRef.current?.reportValidity() === false) return
    const isInvalid = Object.values(errors).some(Boolean)
    flushSync(() => setSubmitted(isInvalid))
    if (isInvalid) formRef.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
    else if (sure === false) void run(overrides)
    else setConfirming(true)
  }

  async function run(overrides: Partial<Value>) {
    const answers = { ...draft.value, ...overrides }
    try {
      const result = await onSend(answers)
      // In a form that stays open, keep any edits made during the request.
      if (!keepsDraft) draft.clear(onLeave ? undefined : draft.value)
      onDone?.(result, answers)
    } catch (error) {
      const { code } = error as Problem
      // The request is saved and waits for a second approver, so the draft is no longer needed.
      if (code === 'AGREEMENT_NEEDED' && !keepsDraft) draft.clear()
      if (code === 'STALE_VERSION' && readAgain !== undefined) setNewer(await readAgain())
    }
    setConfirming(false)
  }

  function leave() {
    const typed = draft.value
    draft.clear()
    onLeave?.()
    if (draft.changed) toast(t('console.draft.dropped'), () => draft.set(typed))
  }

  if (isWaiting) {
    return (
      <>
        <FormError problem={problem} />
        <div className="buttons">
          {afterAsking}
          {onLeave && <Button onClick={onLeave}>{t('console.close')}</Button>}
        </div>
      </>
    )
  }
  return (
    <BaseForm
      ref={formRef}
      className={['member-form', className].filter(Boolean).join(' ')}
      data-layout={layout}
      aria-label={label}
      action={action}
      onSend={send}
      noValidate
    >
      {intro}
      {groups.map((group) => (
        <fieldset key={group.title}>
          {group.title !== '' && <legend>{group.title}</legend>}
          {group.note !== undefined && (
            <p className="quiet" data-wide="">
              {group.note}
            </p>
          )}
          <Fields fields={group.fields} value={draft.value} change={draft.change} error={errorOf} />
        </fieldset>
      ))}
      {children}
      {follows.some(Boolean) && (
        <section className="inset" aria-label={t('console.follows')}>
          <h3>{t('console.follows')}</h3>
          <ul className="effects points">{follows.map((sentence) => sentence !== false && <li key={sentence}>{sentence}</li>)}</ul>
        </section>
      )}
      <EditConflict
        edit={{ ...draft, saved: newer ?? draft.saved }}
        labels={Object.assign({}, ...groups.map((group) => group.fields), toldBelow, conflictLabels) as ConflictLabels<Value>}
        problem={problem}
      >
        <FormError problem={problem} except={pathsAtFields} />
      </EditConflict>
      {isConfirming && ready && sure !== false ? (
        <ConfirmPanel
          label={label ?? submitLabel}
          submitLabel={submitLabel}
          cancelLabel={t('console.change.lookAgain')}
          busy={busy}
          onConfirm={() => void run({})}
          onCancel={() => setConfirming(false)}
        >
          <p>{sure}</p>
        </ConfirmPanel>
      ) : (
        <div className={layout === undefined ? 'buttons sticky' : 'buttons'}>
          <Button htmlType="submit" type="primary" danger={danger} loading={busy} disabled={!ready}>
            {sure === false ? submitLabel : `${label ?? submitLabel}…`}
          </Button>
          {/* oxlint-disable-next-line react/refs -- `send` is called only by event handlers */}
          {renderMore?.(send)}
          {onLeave && <Button onClick={leave}>{leaveLabel ?? t('console.cancel')}</Button>}
          {draft.changed && draft.isInMemory !== true && layout !== 'inline' && <span className="quiet">{t('console.draft.kept')}</span>}
        </div>
      )}
    </BaseForm>
  )
}
