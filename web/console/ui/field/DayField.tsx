/** Date input. The user can type common formats, step with the arrow keys, or pick from a calendar. */
import { CalendarOutlined } from '@ant-design/icons'
import { Input, Popover } from 'antd'
import { useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { dayAfter } from '../../../shared/months.ts'
import { parseTypedDay } from './days.ts'
import { MonthPicker } from './MonthPicker.tsx'
import { useToday } from './today.ts'

interface DayFieldProps {
  value: string | null
  onDay: (day: string | null) => void
  id?: string
  'aria-label'?: string
  'aria-invalid'?: boolean
  'aria-describedby'?: string | undefined
  placeholder?: string
}

export function DayField({ value, onDay, placeholder, ...rest }: DayFieldProps) {
  const t = useT()
  const [typed, setTyped] = useState<string | null>(null)
  const [open, setOpen] = useState(false)
  const today = useToday()
  const parsed = typed === null || typed.trim() === '' ? null : parseTypedDay(typed, today)

  function commit() {
    if (typed === null || parsed === undefined) return
    onDay(parsed)
    setTyped(null)
  }

  return (
    <span className="day-field">
      <Input
        {...rest}
        value={typed ?? value ?? ''}
        status={parsed === undefined ? 'error' : ''}
        placeholder={placeholder ?? t('console.day.placeholder')}
        // A pattern that never matches makes `reportValidity` fail, so that the form does not silently drop an invalid date.
        pattern={parsed === undefined ? 'a day' : undefined}
        title={t('console.day.like')}
        inputMode="numeric"
        autoComplete="off"
        maxLength={12}
        onChange={(event) => setTyped(event.target.value)}
        onBlur={commit}
        onKeyDown={(event) => {
          if (event.key === 'Enter') commit()
          const step = event.key === 'ArrowUp' ? 1 : event.key === 'ArrowDown' ? -1 : 0
          if (step === 0) return
          event.preventDefault()
          setTyped(null)
          onDay(dayAfter(value ?? today, value === null ? 0 : step))
        }}
      />
      <Popover
        trigger="click"
        open={open}
        onOpenChange={setOpen}
        placement="bottomRight"
        arrow={false}
        content={
          <MonthPicker
            day={value ?? today}
            onDay={(day) => {
              setTyped(null)
              onDay(day)
              setOpen(false)
            }}
          />
        }
      >
        <button type="button" className="icon" aria-label={t('console.day.pick')}>
          <CalendarOutlined aria-hidden />
        </button>
      </Popover>
    </span>
  )
}
