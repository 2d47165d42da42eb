import { LeftOutlined, RightOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { countGatheringsByDay, listGatherings } from '#contract/party-life/meetings'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { monthAfter, weeksOf } from '../../../../shared/months.ts'
import { useToday } from '../../../ui/field/today.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../../ui/urls.ts'
import { SplitView } from '../../../ui/list/SplitView.tsx'
import type { Organisation } from '../../../directory/organisations/organisation/organisation.ts'
import { DayPane } from './DayPane.tsx'
import type { GatheringFilter } from './rows.ts'
import { Month } from './Month.tsx'

/** A month with more gatherings shows only the count of each day. */
const maxListed = 200

interface CalendarProps {
  organisation: Organisation
  filter: GatheringFilter
  /** Plans a gathering on a day. Undefined if the post lacks the permission. */
  onPlan: ((day: string) => void) | undefined
}

/** Shows a month of gatherings. The selected day opens in the detail pane. */
export function Calendar({ organisation, filter, onPlan }: CalendarProps) {
  const t = useT()
  const address = useUrlState()
  const today = useToday()
  const day = address.get('day')
  const month = address.get('month') ?? (day ?? today).slice(0, 7)
  const days = weeksOf(month).flat()
  const params = { organisationId: organisation.id }
  const counts = useOperation(countGatheringsByDay, { params, query: { ...filter, month } })
  const listed = useOperation(listGatherings, { params, query: { ...filter, from: days[0], until: days.at(-1), limit: maxListed } }).data
  const show = (to: string) => address.set({ month: to, day: undefined })
  const list = (
    <>
      <div className="calendar-head">
        <Button icon={<LeftOutlined aria-hidden />} aria-label={t('console.calendar.before')} onClick={() => show(monthAfter(month, -1))} />
        <h2 aria-live="polite">{t('console.calendar.month', { year: month.slice(0, 4), month: Number(month.slice(5)) })}</h2>
        <Button icon={<RightOutlined aria-hidden />} aria-label={t('console.calendar.after')} onClick={() => show(monthAfter(month, 1))} />
        <Button onClick={() => address.set({ month: undefined, day: undefined })}>{t('console.calendar.today')}</Button>
        <span className="quiet">{t(onPlan ? 'console.calendar.helpPlan' : 'console.calendar.help')}</span>
      </div>
      <QueryBoundary request={counts}>
        {(counted) => (
          <Month
            month={month}
            counts={new Map(counted.days.map((each) => [each.day, each.count]))}
            gatherings={listed?.next === null ? listed.items : []}
            chosen={day}
            named={organisation.children > 0}
            onMonth={show}
            onDay={(chosen) => address.set({ day: chosen, month: chosen.slice(0, 7) })}
            onPlan={onPlan}
          />
        )}
      </QueryBoundary>
    </>
  )
  const record =
    day === undefined
      ? null
      : { key: day, title: day, body: <DayPane organisation={organisation} filter={filter} day={day} onPlan={onPlan} /> }
  return <SplitView list={list} record={record} onClose={() => address.set({ day: undefined })} />
}
