/** Twelve months with the days off and make-up working days of a schedule. */
import type { HolidaySchedule } from '#rules'
import { useLanguage, useT } from '../../../shared/i18n.ts'

const utc = (year: number, month: number, date: number) => new Date(Date.UTC(year, month, date))

function daysOfMonth({ year, holidays, workdays }: HolidaySchedule, month: number) {
  return Array.from({ length: utc(year, month + 1, 0).getUTCDate() }, (_, index) => {
    const moment = utc(year, month, index + 1)
    const day = moment.toISOString().slice(0, 10)
    const weekday = moment.getUTCDay() || 7
    const name = holidays.find(({ from, until }) => from <= day && day <= until)?.name
    const kind = name !== undefined ? 'off' : workdays.includes(day) ? 'work' : weekday > 5 ? 'weekend' : undefined
    return { date: index + 1, weekday, name, kind }
  })
}

export function YearCalendar({ schedule }: { schedule: HolidaySchedule }) {
  const t = useT()
  const language = useLanguage()
  const format = (options: Intl.DateTimeFormatOptions, moment: Date) => moment.toLocaleDateString(language, { ...options, timeZone: 'UTC' })
  // 1 January 2024 was a Monday.
  const weekdays = [1, 2, 3, 4, 5, 6, 7].map((date) => ({ date, name: format({ weekday: 'narrow' }, utc(2024, 0, date)) }))
  return (
    <div className="holiday-months">
      {Array.from({ length: 12 }, (_, month) => {
        const days = daysOfMonth(schedule, month)
        const count = days.filter(({ kind }) => kind === undefined || kind === 'work').length
        return (
          <section key={month} className="card">
            <h3>
              {format({ month: 'long' }, utc(schedule.year, month, 1))}{' '}
              <small className="quiet">{t('holidays.workingDays', { count })}</small>
            </h3>
            <div className="holiday-days">
              {weekdays.map(({ date, name }) => (
                <span key={`weekday ${date}`} className="quiet" aria-hidden>
                  {name}
                </span>
              ))}
              {days.map(({ date, weekday, name, kind }) => (
                <span key={date} data-day={kind} title={name} style={{ gridColumn: weekday }}>
                  {date}
                  {(kind === 'off' || kind === 'work') && <sup>{t(`holidays.mark.${kind}`)}</sup>}
                </span>
              ))}
            </div>
          </section>
        )
      })}
    </div>
  )
}
