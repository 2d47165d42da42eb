/** 节假日设置: the days off and make-up working days of this year and the next. */
import { Alert, Button, Descriptions, Segmented } from 'antd'
import { useState } from 'react'
import { findHolidaySchedule, type HolidaySchedule } from '#rules'
import { formatDate, formatMonthDay } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useHolidaySchedules } from '../../../shared/installation.ts'
import { useSession } from '../../../shared/session.tsx'
import { useToday } from '../../ui/field/today.ts'
import { useUrlState } from '../../ui/urls.ts'
import { ScheduleForm } from './ScheduleForm.tsx'
import './holidays.css'
import { YearCalendar } from './YearCalendar.tsx'

export function HolidaysPage() {
  const t = useT()
  const address = useUrlState()
  const thisYear = Number(useToday().slice(0, 4))
  const years = [thisYear, thisYear + 1]
  const year = years.find((each) => String(each) === address.get('year')) ?? thisYear
  const organisationId = useSession().post?.organisationId ?? ''
  const entered = useHolidaySchedules()?.items.find((each) => each.year === year)
  const schedule = findHolidaySchedule(year)
  const [editedYear, setEditedYear] = useState<number>()
  return (
    <div className="page stack">
      <div className="toolbar">
        <Segmented
          aria-label={t('holidays.year')}
          value={year}
          options={years.map((each) => ({ value: each, label: t('holidays.inYear', { year: each }) }))}
          onChange={(each) => address.set({ year: String(each) })}
        />
        {editedYear !== year && (
          <span className="toolbar-end">
            <Button type="primary" onClick={() => setEditedYear(year)}>
              {t(schedule === undefined ? 'holidays.enter' : 'holidays.edit')}
            </Button>
          </span>
        )}
      </div>
      {editedYear === year ? (
        <ScheduleForm
          organisationId={organisationId}
          initial={schedule ?? { year, source: '', holidays: [{ name: '', from: '', until: '' }], workdays: [] }}
          version={entered?.version ?? 0}
          onClose={() => setEditedYear(undefined)}
        />
      ) : schedule === undefined ? (
        <Alert
          type="warning"
          showIcon
          style={{ background: 'var(--surface)' }}
          title={t('holidays.missing', { year })}
          description={t('holidays.missingHint')}
        />
      ) : (
        <>
          <Summary schedule={schedule} updatedAt={entered?.updatedAt} />
          <YearCalendar schedule={schedule} />
        </>
      )}
    </div>
  )
}

/** @param updatedAt undefined for a built-in schedule */
function Summary({ schedule, updatedAt }: { schedule: HolidaySchedule; updatedAt: string | undefined }) {
  const t = useT()
  const language = useLanguage()
  const show = (day: string) => formatMonthDay(day, language)
  const origin = updatedAt === undefined ? t('holidays.builtIn') : t('holidays.enteredOn', { day: formatDate(updatedAt, language) })
  return (
    <section className="card">
      <h2>{t('holidays.title', { year: schedule.year })}</h2>
      <Descriptions
        size="small"
        column={2}
        items={[
          { key: 'source', label: t('holidays.source'), children: schedule.source },
          { key: 'origin', label: t('holidays.origin'), children: origin },
          ...schedule.holidays.map(({ name, from, until }) => ({
            key: from,
            label: name,
            children: from === until ? show(from) : t('holidays.range', { from: show(from), until: show(until) }),
          })),
          {
            key: 'workdays',
            label: t('holidays.workdays'),
            children: schedule.workdays.map(show).join(t('holidays.separator')) || t('holidays.none'),
          },
        ]}
      />
    </section>
  )
}
