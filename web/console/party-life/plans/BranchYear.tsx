import { LeftOutlined, PrinterOutlined, RightOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { useMemo } from 'react'
import { Link } from 'wouter'
import { gatheringStates, segmentKinds } from '#contract/party-life/meetings'
import { formatSeriesDay } from '#rules'
import { formatTime } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { printView } from '../../../shared/print.ts'
import { Failed, Loading } from '../../../shared/states.tsx'
import {
  arrangeQuarter,
  dayOfRow,
  fixedDays,
  checkPlannedGathering,
  seriesOfYear,
  summarizeMonth,
  monthsOf,
  useYear,
  type YearPlanData,
} from '../../../shared/party-life/plans/basis.ts'
import { pathToGathering, useUrlState } from '../../ui/urls.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useToday } from '../../ui/field/today.ts'
import { weeksOf } from '../../../shared/months.ts'
import { stateTones } from '../meetings/gatherings/rows.ts'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'

const weekdays = [1, 2, 3, 4, 5, 6, 7] as const

/** Shows a branch's twelve months: held, planned and missing gatherings, and holidays. */
export function BranchYear({ organisationId }: { organisationId: string }) {
  const t = useT()
  const address = useUrlState()
  const thisYear = useToday().slice(0, 4)
  const yearInUrl = address.get('year') ?? ''
  const year = /^\d{4}$/.test(yearInUrl) ? yearInUrl : thisYear
  const request = useYear(organisationId, year)
  const shiftYear = (by: number) => address.set({ year: String(Number(year) + by) })
  return (
    <div className="page">
      <div className="toolbar">
        <Button icon={<LeftOutlined aria-hidden />} aria-label={t('console.year.before')} onClick={() => shiftYear(-1)} />
        <h2 className="title" aria-live="polite">
          {t('console.year.of', { year })}
        </h2>
        <Button icon={<RightOutlined aria-hidden />} aria-label={t('console.year.after')} onClick={() => shiftYear(1)} />
        <span className="toolbar-end">
          <Button icon={<PrinterOutlined aria-hidden />} aria-label={t('console.print')} onClick={printView} />
        </span>
      </div>
      <h2 className="on-paper">{t('console.year.of', { year })}</h2>
      {request.data !== undefined ? (
        <Calendar of={request.data} />
      ) : request.error ? (
        <Failed problem={request.error} retry={request.refetch} />
      ) : (
        <Loading />
      )}
    </div>
  )
}

function Calendar({ of }: { of: YearPlanData }) {
  const t = useT()
  const localize = useLocalize()
  const may = usePermission()
  const { served, gatherings } = useMemo(() => arrangeQuarter(of), [of])
  const thisYear = of.year === of.today.slice(0, 4)
  return (
    <div className="stack">
      <p className="calendar-head">
        {seriesOfYear(of.basis, of.year).map((series) => (
          <span key={series.id}>
            <b>{series.title}</b> {localize(formatSeriesDay(series.on))} {series.start}
          </span>
        ))}
        {seriesOfYear(of.basis, of.year).length === 0 && <span className="quiet">{t('console.year.noSeries')}</span>}
        {thisYear && (
          <span>
            {served === 0 ? (
              <StatusBadge tone="ok">{t('console.year.nothingMissing')}</StatusBadge>
            ) : (
              <StatusBadge tone="wait">{t('console.year.missing', { count: served, gatherings: gatherings.length })}</StatusBadge>
            )}
          </span>
        )}
        {thisYear && served > 0 && may('write:plan') && <a href="/year/arrange">{t('console.year.arrange')}</a>}
      </p>
      <div className="year-months">
        {monthsOf(of).map((month) => (
          <Month key={month} of={of} month={month} />
        ))}
      </div>
    </div>
  )
}

function Month({ of, month }: { of: YearPlanData; month: string }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { rows, missing, kits, holidays } = summarizeMonth(of, month)
  const dayInfo = new Map(of.calendar.filter(({ day }) => day.startsWith(month)).map((each) => [each.day, each]))
  const busy = new Set(rows.map(dayOfRow))
  const fixed = new Set(fixedDays(of))
  return (
    <section
      className="year-month card"
      data-now={of.today.startsWith(month) ? '' : undefined}
      aria-label={t('console.year.month', { month: Number(month.slice(5)) })}
    >
      <header>
        <h3>{t('console.year.month', { month: Number(month.slice(5)) })}</h3>
        <span className="quiet">{holidays.map(localize).join(' · ')}</span>
      </header>
      <div className="year-days" aria-hidden="true">
        {weekdays.map((weekday) => (
          <i key={weekday}>{t(`console.year.weekday.${weekday}`)}</i>
        ))}
        {weeksOf(month)
          .flat()
          .map((day) => {
            const each = dayInfo.get(day)
            if (each === undefined) return <span key={day} />
            const rest = each.holidays.length > 0 ? 'holiday' : each.work === 'WEEKEND' ? 'weekend' : undefined
            return (
              <span
                key={day}
                data-rest={rest}
                data-busy={busy.has(day) ? '' : undefined}
                data-fixed={fixed.has(day) ? '' : undefined}
                data-market={each.market ? '' : undefined}
                data-today={day === of.today ? '' : undefined}
              >
                {Number(day.slice(8))}
              </span>
            )
          })}
      </div>
      <ul>
        {rows.map((row) => {
          const [clash] = checkPlannedGathering(of, row).clashes
          return (
            <li key={row.id}>
              <time>{t('console.year.day', { day: Number(dayOfRow(row).slice(8)), time: formatTime(row.plannedStart, language) })}</time>
              <span>
                <Link href={pathToGathering(of.organisationId, row)}>{row.title}</Link>
                {clash !== undefined && <small className="late">{localize(clash.sentence)}</small>}
              </span>
              <StatusBadge tone={stateTones[row.state]}>{t(gatheringStates.words[row.state])}</StatusBadge>
            </li>
          )
        })}
        {missing.map((duty) => (
          <li key={`${duty.ruleId}${duty.period}`}>
            <time />
            <span>{t(segmentKinds.words[duty.kind ?? 'THEME_DAY'])}</span>
            <StatusBadge tone="wait">{t('console.year.lacks')}</StatusBadge>
          </li>
        ))}
        {kits.map((kit) => (
          <li key={kit.id}>
            <time />
            <span className="quiet">{t('console.year.kit', { title: kit.title, organisation: kit.organisationName })}</span>
          </li>
        ))}
      </ul>
    </section>
  )
}
