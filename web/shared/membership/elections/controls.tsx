/** Form controls for elections, usable by both touch and keyboard. */
import { type KeyboardEvent, type ReactNode, useState } from 'react'
import type { LocalizedText } from '#rules'
import type { Problem } from '../../client.ts'
import { useLocalize, useT } from '../../i18n.ts'

/** On Enter, moves focus to the next empty required field. */
function focusNextEmpty(event: KeyboardEvent<HTMLInputElement>): void {
  if (event.key !== 'Enter') return
  event.preventDefault()
  const all = [...(event.currentTarget.form?.querySelectorAll<HTMLInputElement>('input[required], [type=submit]') ?? [])]
  const later = all.filter((one) => event.currentTarget.compareDocumentPosition(one) === Node.DOCUMENT_POSITION_FOLLOWING)
  later.find(({ value }) => value === '')?.focus()
}

interface CountInputProps {
  label: string
  /** The candidate's name, for screen readers. */
  of?: string | undefined
  value: string
  onChange: (value: string) => void
  isWrong?: boolean
  required?: boolean
}

export function CountInput({ label, of, value, onChange, isWrong = false, required = false }: CountInputProps) {
  return (
    <label>
      <span className="quiet">{label}</span>
      <input
        inputMode="numeric"
        enterKeyHint="next"
        autoComplete="off"
        maxLength={4}
        required={required}
        aria-label={of === undefined ? label : `${of} ${label}`}
        aria-invalid={isWrong}
        value={value}
        onFocus={({ target }) => target.select()}
        onKeyDown={focusNextEmpty}
        onChange={({ target }) => onChange(target.value.normalize('NFKC').replaceAll(/\D/g, ''))}
      />
    </label>
  )
}

export function LabelledInput({
  label,
  type = 'text',
  value,
  onChange,
}: Pick<CountInputProps, 'label' | 'value' | 'onChange'> & { type?: 'text' | 'date' }) {
  return (
    <label>
      <span className="quiet">{label}</span>
      <input type={type} required value={value} onChange={({ target }) => onChange(target.value)} />
    </label>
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
  label,
  ids,
  names,
  chosen,
  onChange,
  required = false,
}: SelectProps & { chosen: string; onChange: (id: string) => void; required?: boolean }) {
  return (
    <label>
      <span className="quiet">{label}</span>
      <select value={chosen} required={required} onChange={({ target }) => onChange(target.value)}>
        <option value="">—</option>
        {ids.map((id) => (
          <option key={id} value={id}>
            {names[id]}
          </option>
        ))}
      </select>
    </label>
  )
}

/** Shows calculation messages in a live region as the user types. */
export function CalculationNotes({ sums, isBad = false }: { sums: readonly (LocalizedText | undefined)[]; isBad?: boolean }) {
  const localize = useLocalize()
  return (
    <div className={sums.some(Boolean) ? 'inset' : 'unseen'} aria-live="polite">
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
  send: (answers: Record<string, unknown>) => void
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
    <form
      className="election card"
      onSubmit={(event) => {
        event.preventDefault()
        if (answers !== null) send(answers)
      }}
    >
      {children}
      {problem !== null && (
        <p className="bad" role="alert">
          {problem.fields[0]?.message ?? problem.message}
        </p>
      )}
      <button type="submit" className="button wide" disabled={busy || answers === null}>
        {act}
      </button>
    </form>
  )
}
