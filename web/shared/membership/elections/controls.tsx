/** Form controls for elections, usable by both touch and keyboard. */
import { type KeyboardEvent, type ReactNode, useState } from 'react'
import type { LocalizedText } from '#rules'
import type { Problem } from '../../client.ts'
import { InlineField, type InlineFieldProps, InlineForm } from '../../form/InlineForm.tsx'
import { useLocalize, useT } from '../../i18n.ts'

/** On Enter, moves focus to the next empty required field. */
function focusNextEmpty(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'Enter') return
  event.preventDefault()
  const all = [...(event.currentTarget.closest('form')?.querySelectorAll<HTMLInputElement>('input[required], [type=submit]') ?? [])]
  const later = all.filter((one) => event.currentTarget.compareDocumentPosition(one) === Node.DOCUMENT_POSITION_FOLLOWING)
  later.find(({ value }) => value === '')?.focus()
}

interface CountInputProps extends Pick<InlineFieldProps, 'label' | 'name' | 'required'> {
  /** The candidate's name, for screen readers. */
  of?: string | undefined
  value: string
  onChange: (value: string) => void
  /** The id of the text that says why the number is wrong. Leave it out while the number is right. */
  errorId?: string | undefined
}

export function CountInput({ of, onChange, errorId, ...field }: CountInputProps) {
  return (
    <InlineField
      {...field}
      {...(errorId !== undefined && { 'aria-invalid': true, 'aria-describedby': errorId })}
      inputMode="numeric"
      enterKeyHint="next"
      maxLength={4}
      aria-label={of && `${of} ${field.label}`}
      onFocus={({ target }) => target instanceof HTMLInputElement && target.select()}
      onKeyDown={focusNextEmpty}
      onChange={(typed) => onChange(typed.normalize('NFKC').replaceAll(/\D/g, ''))}
    />
  )
}

interface SelectProps {
  label: string
  ids: readonly string[]
  names: Readonly<Record<string, string>>
}

/** With more names than this, a search box is shown. */
const maxVisibleOptions = 50

/** A multi-select that keeps the order of selection. */
export function ChipMultiSelect({
  label,
  ids,
  names,
  chosen,
  onChange,
  numbered = false,
}: SelectProps & { chosen: readonly string[]; onChange: (ids: string[]) => void; numbered?: boolean }) {
  const t = useT()
  const [typed, setTyped] = useState('')
  const found = ids.filter((id) => names[id]?.includes(typed)).slice(0, maxVisibleOptions)
  return (
    <fieldset>
      <legend>{label}</legend>
      {ids.length > maxVisibleOptions && (
        <input
          type="search"
          aria-label={t('elections.find')}
          placeholder={t('elections.find')}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
      )}
      <div className="chips">
        {ids
          .filter((id) => found.includes(id) || chosen.includes(id))
          .map((id) => (
            <button
              key={id}
              type="button"
              className="chip"
              aria-pressed={chosen.includes(id)}
              onClick={() => onChange(chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id])}
            >
              {numbered && chosen.length > 1 && chosen.includes(id) && `${chosen.indexOf(id) + 1}. `}
              {names[id]}
            </button>
          ))}
      </div>
    </fieldset>
  )
}

/** A single select. An empty string means no selection. */
export function SingleSelect({
  ids,
  names,
  chosen,
  ...field
}: SelectProps & Pick<InlineFieldProps, 'name' | 'required' | 'onChange'> & { chosen: string }) {
  return <InlineField {...field} value={chosen} options={[['', '—'], ...ids.map((id) => [id, names[id] ?? ''] as const)]} />
}

interface CalculationNotesProps {
  id?: string
  sums: readonly (LocalizedText | undefined)[]
  isBad?: boolean
}

/** Shows calculation messages in a live region as the user types. */
export function CalculationNotes({ id, sums, isBad = false }: CalculationNotesProps) {
  const localize = useLocalize()
  return (
    <div id={id} className={sums.some(Boolean) ? 'inset' : 'unseen'} aria-live="polite">
      {sums.map(
        (sum, n) =>
          sum && (
            <p key={sum.zh} className={isBad && n === sums.length - 1 ? 'bad' : undefined}>
              {localize(sum)}
            </p>
          ),
      )}
    </div>
  )
}

export interface SubmitProps {
  act: string
  busy: boolean
  problem: Problem | null
  /** Rejects if the server refuses the answers. */
  send: (answers: Record<string, unknown>) => Promise<unknown>
}

/** @param answers null while the input is invalid, which disables the submit button */
export function ElectionForm({
  act,
  busy,
  problem,
  send,
  answers,
  children,
}: SubmitProps & { answers: Record<string, unknown> | null; children: ReactNode }) {
  return (
    <InlineForm
      className="election card"
      submitLabel={act}
      buttonClassName="button wide"
      action={{ busy, problem }}
      ready={answers !== null}
      onSend={() => answers && send(answers)}
    >
      {children}
    </InlineForm>
  )
}
