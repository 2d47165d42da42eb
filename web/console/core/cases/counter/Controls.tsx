/** Answers by keyboard: a digit chooses, a day is typed, a card splits itself. */
import { Input } from 'antd'
import { type KeyboardEvent, useId, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { type CompiledCondition, type Field, longestOf, type Person } from '#procedures'
import { shownAs, typed } from '../../../../shared/core/cases/typed.ts'
import { phoneIn } from '../../../../shared/digits.ts'
import { useT } from '../../../../shared/i18n.ts'
import { readDay } from '../../../ui/field/days.ts'
import { useToday } from '../../../ui/field/today.ts'
import { cardIn } from './person.ts'
import { moveOn } from './stops.ts'

interface OptionsProps {
  label: string
  options: readonly { value: string | boolean; label: string }[]
  several: boolean
  value: unknown
  onChange: (value: unknown) => void
}

/** The digit of one of them chooses it and moves on; of several, it adds or takes away. */
export function Options({ label, options, several, value, onChange }: OptionsProps) {
  const name = useId()
  const chosen = several ? ((value ?? []) as unknown[]) : [value]
  const choose = (one: unknown) =>
    onChange(several ? options.flatMap((each) => (chosen.includes(each.value) === (each.value === one) ? [] : [each.value])) : one)
  function onKey(event: KeyboardEvent<HTMLInputElement>) {
    const option = /^[1-9]$/.test(event.key) && !event.ctrlKey && !event.altKey ? options[Number(event.key) - 1] : undefined
    if (option === undefined) return
    event.preventDefault()
    const { currentTarget: box } = event
    // The next question may depend on it.
    flushSync(() => choose(option.value))
    if (!several) moveOn(box.form, box)
  }
  return (
    <div className="counter-options" role={several ? 'group' : 'radiogroup'} aria-label={label} data-stop="">
      {options.map((option, n) => (
        <label key={String(option.value)} className="chip" data-on={chosen.includes(option.value) ? '' : undefined}>
          <input
            type={several ? 'checkbox' : 'radio'}
            name={name}
            checked={chosen.includes(option.value)}
            onChange={() => choose(option.value)}
            onKeyDown={onKey}
          />
          {option.label}
          {n < 9 && <kbd aria-hidden>{n + 1}</kbd>}
        </label>
      ))}
    </div>
  )
}

/** Text, a number, money, an account, or a day such as 20261205. The rest ties it to its label. */
export function Typed({
  field,
  value,
  onChange,
  ...rest
}: {
  field: Field<CompiledCondition>
  value: unknown
  onChange: (value: unknown) => void
}) {
  const { type, long } = field
  const t = useT()
  const today = useToday()
  const [text, setText] = useState(shownAs(type, value))
  return (
    <Input
      {...rest}
      data-stop=""
      data-short={type === 'text' ? undefined : ''}
      autoComplete="off"
      maxLength={longestOf({ long })}
      placeholder={type === 'day' ? today.replaceAll('-', '') : type === 'money' ? t('counter.yuan') : undefined}
      value={text}
      onBlur={() => type === 'day' && setText(shownAs(type, value))}
      onChange={({ target }) => {
        setText(target.value)
        onChange(type === 'day' ? (readDay(target.value, today) ?? target.value) : typed(type, target.value))
      }}
    />
  )
}

export function Card({ label, value, onChange }: { label: string; value: Person | undefined; onChange: (value: Person) => void }) {
  const t = useT()
  const own = useRef<HTMLDivElement>(null)
  const person = value ?? { name: '', identityNumber: '', phone: '' }
  const change = (part: Partial<Person>) => onChange({ ...person, ...part })
  /** A reader types everything into the first field and ends with Enter or Tab; so does a paste, without. */
  function read(text: string, event: { preventDefault(): void }) {
    const card = cardIn(text)
    if (card === undefined) return
    event.preventDefault()
    change({ name: '', ...card })
    own.current?.querySelectorAll('input')[card.name === undefined ? 0 : 2]?.focus()
  }
  const called = (key: 'name' | 'identityNumber' | 'phone') => ({
    'aria-label': t(`console.cases.${key}`),
    'data-stop': '',
    autoComplete: 'off',
  })
  return (
    <div ref={own} className="counter-card" role="group" aria-label={label}>
      <Input
        {...called('name')}
        placeholder={t('counter.card')}
        maxLength={200}
        value={person.name}
        onChange={({ target }) => change({ name: target.value })}
        onPaste={(event) => read(event.clipboardData.getData('text'), event)}
        onKeyDown={(event) => (event.key === 'Enter' || event.key === 'Tab') && read(person.name, event)}
      />
      <Input
        {...called('identityNumber')}
        placeholder={t('console.cases.identityNumber')}
        maxLength={30}
        value={person.identityNumber}
        onChange={({ target }) => change({ identityNumber: target.value.toUpperCase().replaceAll(/\s/g, '') })}
      />
      <Input
        {...called('phone')}
        placeholder={t('console.cases.phone')}
        maxLength={30}
        value={person.phone}
        onChange={({ target }) => change({ phone: phoneIn(target.value) })}
      />
    </div>
  )
}
