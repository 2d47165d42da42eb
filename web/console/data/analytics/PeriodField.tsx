import type { ReactElement } from 'react'
import { formatMonth } from '#contract/data/figures'
import { monthsOfPeriod } from '#contract/data/periods'
import { type MonthRange, type Period, questionLimits, relativePeriods } from '#contract/data/question'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { monthAfter } from '../../../shared/months.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { useToday } from '../../ui/field/today.ts'

/** Chooses one of the months of the last ten years. */
function MonthSelect({ label, month, onMonth }: { label: string; month: string; onMonth: (month: string) => void }): ReactElement {
  const language = useLanguage()
  const now = useToday().slice(0, 7)
  const months = [...new Set([...Array.from({ length: questionLimits.months }, (_, n) => monthAfter(now, -n)), month])]
  return (
    <NativeSelect
      aria-label={label}
      value={month}
      options={months}
      nameOf={(each) => formatMonth(each, language)}
      onChoose={(each = month) => onMonth(each)}
    />
  )
}

/** Chooses a first and a last month, and keeps them in order. */
export function MonthRangeField({
  range: { from, until },
  onRange,
}: {
  range: MonthRange
  onRange: (range: MonthRange) => void
}): ReactElement {
  const t = useT()
  return (
    <span className="period-field">
      <MonthSelect
        label={t('analytics.from')}
        month={from}
        onMonth={(month) => onRange({ from: month, until: month > until ? month : until })}
      />
      –
      <MonthSelect
        label={t('analytics.until')}
        month={until}
        onMonth={(month) => onRange({ from: month < from ? month : from, until: month })}
      />
    </span>
  )
}

/** Returns the months of a period today. */
export function useMonths(period: Period): MonthRange {
  const today = useToday()
  return typeof period === 'string' ? monthsOfPeriod(period, today) : period
}

export function PeriodField({ period, onPeriod }: { period: Period; onPeriod: (period: Period) => void }): ReactElement {
  const t = useT()
  const months = useMonths(period)
  return (
    <span className="period-field">
      <NativeSelect
        aria-label={t('analytics.period')}
        value={typeof period === 'string' ? period : ''}
        none={t('analytics.customPeriod')}
        options={relativePeriods}
        onChoose={(chosen) => onPeriod(chosen ?? months)}
      />
      {typeof period !== 'string' && <MonthRangeField range={period} onRange={onPeriod} />}
    </span>
  )
}
