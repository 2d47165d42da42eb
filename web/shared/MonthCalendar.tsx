import type { ReactElement, ReactNode } from 'react'
import { useLanguage, useT } from './i18n.ts'
import { monthAfter, weeksOf } from './months.ts'
import './monthCalendar.css'

interface MonthCalendarProps {
  /** Such as `2026-12`. */
  month: string
  onMonth: (month: string) => void
  /** Returns the whole content of a day's cell. */
  renderDay: (day: string) => ReactNode
}

/** Shows a month as a table, from Monday to Sunday. */
export function MonthCalendar({ month, onMonth, renderDay }: MonthCalendarProps): ReactElement {
  const t = useT()
  const locale = useLanguage() === 'zh' ? 'zh-CN' : 'en-GB'
  const format = (day: string, options: Intl.DateTimeFormatOptions) =>
    new Date(day).toLocaleDateString(locale, { ...options, timeZone: 'UTC' })
  const title = format(`${month}-01`, { year: 'numeric', month: 'long' })
  const weeks = weeksOf(month).filter((week) => week.some((day) => day.startsWith(month)))
  return (
    <div className="month-calendar">
      <p>
        <button type="button" className="text" onClick={() => onMonth(monthAfter(month, -1))}>
          {t('shared.previousMonth')}
        </button>
        <b aria-live="polite">{title}</b>
        <button type="button" className="text" onClick={() => onMonth(monthAfter(month, 1))}>
          {t('shared.nextMonth')}
        </button>
      </p>
      <table aria-label={title}>
        <thead>
          <tr>
            {weeks[0]?.map((day) => (
              <th key={day} scope="col">
                {format(day, { weekday: 'narrow' })}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {weeks.map((week) => (
            <tr key={week[0]}>
              {week.map((day) => (
                <td key={day}>{day.startsWith(month) && renderDay(day)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
