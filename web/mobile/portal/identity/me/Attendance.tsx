/** The user's attendance by year (我的到会). By design it shows counts but no ranking. */
import { useState } from 'react'
import { Link } from 'wouter'
import { listMyGatherings, segmentKinds } from '#contract/party-life/meetings'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { Empty, Failed, Loading } from '../../../../shared/states.tsx'
import { MyAttendanceStatus } from '../../../party-life/meetings/meeting/MyAttendanceStatus.tsx'
import { formatShortDay, thisYear } from '../../../ui/days.ts'
import { Page } from '../../../ui/Page.tsx'
import { YearChoice } from '../../../ui/YearChoice.tsx'
import { type AttendanceRecord, toAttendanceRecords, countPresent } from './attendanceRecords.ts'

export function Attendance() {
  const t = useT()
  const language = useLanguage()
  const request = useOperation(listMyGatherings, { query: { limit: 200 } })
  const records = request.data === undefined ? [] : toAttendanceRecords(request.data)
  const years = [...new Set([thisYear(), ...records.map(({ heldOn }) => heldOn.slice(0, 4))])]
  const [year, setYear] = useState(years[0] ?? '')
  const rows = records.filter(({ heldOn }) => heldOn.startsWith(year))
  const counted = rows.filter((row) => row.asked)
  const count = (test: (row: AttendanceRecord) => boolean) => counted.filter(test).length
  const renderRow = (row: AttendanceRecord) => (
    <>
      <span>
        {row.title}
        <small>
          {[formatShortDay(row.heldOn, language), row.kinds.map((kind) => t(segmentKinds.words[kind])).join(' + '), row.hostName]
            .filter((part) => part !== '')
            .join(' · ')}
        </small>
      </span>
      <b>
        <MyAttendanceStatus my={{ ...row.my, confirmedBy: null }} />
      </b>
    </>
  )
  return (
    <Page title={t('mobile.attendance.title')} back="/me">
      {request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {request.data !== undefined && (
        <>
          {years.length > 1 && <YearChoice year={year} years={years} onChange={setYear} />}
          <section className="card totals" aria-label={t('mobile.attendance.totals', { year })}>
            <p>
              {t('mobile.roll.expected')} <b>{counted.length}</b> {t('mobile.attendance.times', { count: counted.length })}
            </p>
            <p>
              {t('mobile.roll.present')} <b>{countPresent(counted)}</b> {t('mobile.attendance.times', { count: countPresent(counted) })}
            </p>
            <p className="quiet">
              {t('mobile.attendance.rest', {
                online: count(({ my }) => my.state === 'PRESENT_ONLINE'),
                leave: count(({ my }) => my.state === 'LEAVE'),
                absent: count(({ my }) => my.state === 'ABSENT' || my.state === 'EXPECTED'),
              })}
            </p>
          </section>
          {rows.length === 0 ? (
            <Empty text={t('mobile.attendance.empty')} />
          ) : (
            <ul className="rows card">
              {rows.map((row) => (
                <li key={row.id}>{row.place === null ? <div>{renderRow(row)}</div> : <Link href={row.place}>{renderRow(row)}</Link>}</li>
              ))}
            </ul>
          )}
        </>
      )}
    </Page>
  )
}
