/** Controls that let a clerk fill in a form without the mouse. `data-stop` marks where Enter moves the focus. */
import { Input, type InputProps } from 'antd'
import { type KeyboardEvent, type ReactElement, type SyntheticEvent, useId, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { type CompiledCondition, type Field, getMaxTextLength, type Person } from '#procedures'
import { formatFieldInput, parseFieldInput } from '../../../../shared/core/cases/fieldInput.ts'
import type { FieldOption, ValueProps } from '../../../../shared/form/fields.ts'
import { emptyPerson } from '../../../../shared/form/person.ts'
import { useT } from '../../../../shared/i18n.ts'
import { parseTypedDay } from '../../../ui/field/days.ts'
import { useToday } from '../../../ui/field/today.ts'
import { PersonInputs } from '../PersonInputs.tsx'
import { parseIdCard } from './person.ts'
import { focusNextStop } from './focusStops.ts'

interface NumberedOptionsProps extends ValueProps {
  label: string
  options: readonly FieldOption[]
  multiple: boolean
}

/** Keys 1 to 9 select an option and move to the next field. With `multiple`, they toggle it and the focus stays. */
export function NumberedOptions({ label, options, multiple, value, onChange }: NumberedOptionsProps): ReactElement {
  const name = useId()
  const selected = multiple ? ((value ?? []) as unknown[]) : [value]
  const select = (pressed: unknown): void =>
    onChange(
      multiple ? options.flatMap((each) => (selected.includes(each.value) === (each.value === pressed) ? [] : [each.value])) : pressed,
    )
  function onKey(event: KeyboardEvent<HTMLInputElement>): void {
    const option = /^[1-9]$/.test(event.key) && !event.ctrlKey && !event.altKey ? options[Number(event.key) - 1] : undefined
    if (option === undefined) return
    event.preventDefault()
    const { currentTarget: input } = event
    // Render first: the answer may show or hide the next field.
    flushSync(() => select(option.value))
    if (!multiple) focusNextStop(input.form, input)
  }
  return (
    <div className="counter-options" role={multiple ? 'group' : 'radiogroup'} aria-label={label} data-stop="">
      {options.map((option, n) => (
        <label key={String(option.value)} className="chip" data-on={selected.includes(option.value) ? '' : undefined}>
          <input
            type={multiple ? 'checkbox' : 'radio'}
            name={name}
            checked={selected.includes(option.value)}
            onChange={() => select(option.value)}
            onKeyDown={onKey}
          />
          {option.label}
          {n < 9 && <kbd aria-hidden>{n + 1}</kbd>}
        </label>
      ))}
    </div>
  )
}

/** A single line for text, a number, a year or a date such as 20261205. */
export function LineInput({ field, value, onChange, ...aria }: ValueProps & { field: Field<CompiledCondition> }): ReactElement {
  const { type, long } = field
  const t = useT()
  const today = useToday()
  const [text, setText] = useState(formatFieldInput(type, value))
  return (
    <Input
      {...aria}
      data-stop=""
      data-short={type === 'text' ? undefined : ''}
      autoComplete="off"
      maxLength={getMaxTextLength({ long })}
      placeholder={type === 'day' ? today.replaceAll('-', '') : type === 'money' ? t('counter.yuan') : undefined}
      value={text}
      onBlur={() => type === 'day' && setText(formatFieldInput(type, value))}
      onChange={({ target }) => {
        setText(target.value)
        onChange(type === 'day' ? (parseTypedDay(target.value, today) ?? target.value) : parseFieldInput(type, target.value))
      }}
    />
  )
}

/** A `person` field whose name input also accepts a whole ID card, pasted or typed by a card reader that ends with Enter or Tab. */
export function IdCardInputs({ label, value, onChange }: ValueProps & { label: string }): ReactElement {
  const t = useT()
  const group = useRef<HTMLDivElement>(null)
  const person = (value ?? emptyPerson) as Person
  function readCard(text: string, event: SyntheticEvent): void {
    const card = parseIdCard(text)
    if (card === undefined) return
    event.preventDefault()
    onChange({ ...person, name: '', ...card })
    group.current?.querySelectorAll('input')[card.name === undefined ? 0 : 2]?.focus()
  }
  const nameProps: InputProps = {
    placeholder: t('counter.card'),
    maxLength: 200,
    onPaste: (event) => readCard(event.clipboardData.getData('text'), event),
    onKeyDown: (event) => (event.key === 'Enter' || event.key === 'Tab') && readCard(person.name, event),
  }
  return (
    <div ref={group} className="counter-card" role="group" aria-label={label}>
      <PersonInputs data-stop="" autoComplete="off" nameProps={nameProps} value={person} onChange={onChange} />
    </div>
  )
}
