/** 值班表: the month calendar of the post's unit, or of a unit below it. */
import { DownloadOutlined, LeftOutlined, PrinterOutlined, RightOutlined } from '@ant-design/icons'
import { Button, Space } from 'antd'
import { Fragment, type ReactElement } from 'react'
import { Link, useLocation } from 'wouter'
import { toCsv } from '#contract/csv'
import { getRoster, type Shift } from '#contract/command/roster'
import { isAgency } from '#contract/roles'
import { isDay } from '#rules'
import { formatOfficers } from '../../../shared/command/roster/shifts.ts'
import { saveToDownloads } from '../../../shared/download.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { translate, useLanguage, useT } from '../../../shared/i18n.ts'
import { printView } from '../../../shared/print.ts'
import { monthAfter, parseMonth, weeksOf } from '../../../shared/months.ts'
import { useOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useSession } from '../../../shared/session.tsx'
import { ImportButton } from '../../administration/imports/ImportButton.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { useToday } from '../../ui/field/today.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { pathOf } from '../../ui/navigation.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useUrlState, workPath } from '../../ui/urls.ts'
import { Calendar, gapsOn, hasUnlinkedName } from './Calendar.tsx'
import { EmergencyMode } from './EmergencyMode.tsx'
import type { Roster } from './PeopleField.tsx'
import { RotationForm } from './RotationForm.tsx'
import { ShiftForm, ShiftPane } from './ShiftPane.tsx'

const noPane = { shift: undefined, new: undefined, rotation: undefined }

/** The columns are those of the import, so an edited file can be imported again. */
function exportShifts(name: string, shifts: readonly Shift[]): void {
  const headings = (['day', 'period', 'hours', 'officer', 'deputy', 'leader', 'phone', 'above'] as const).map((key) =>
    translate(`dutyRoster.${key}`),
  )
  const rows = shifts.map((shift) => {
    const { day, start, end, deputy, leader, phone, above } = shift
    return [day, shift.name, `${start}-${end}`, formatOfficers(shift), deputy?.name ?? '', leader?.name ?? '', phone, above]
  })
  saveToDownloads(new File([toCsv([headings, ...rows])], `${name}.csv`, { type: 'text/csv' }))
}

export function RosterPage(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { post } = useSession()
  const today = useToday()
  const address = useUrlState()
  const [, navigate] = useLocation()
  const month = parseMonth(address.get('month'), today)
  const ownId = post?.organisationId ?? ''
  const unitId = address.get('unit') ?? ownId
  const request = useOperation(getRoster, { params: { organisationId: unitId }, query: { month } }, { refetchInterval: 60_000 })
  const roster = request.data
  const monthName = new Intl.DateTimeFormat(language, { year: 'numeric', month: 'long', timeZone: 'UTC' }).format(new Date(`${month}-01`))
  const caption = t('dutyRoster.caption', { unit: placeName(roster?.unitName), month: monthName })
  const units = optionsFrom([
    [ownId, placeName(post?.organisationName)],
    ...(roster?.units ?? []).map(({ id, name }) => [id, placeName(name)] as const),
  ])
  const show = (changes: Record<string, string | undefined>) => address.set({ ...noPane, ...changes })
  const close = () => show({})

  function findPane(loaded: Roster) {
    const shift = loaded.shifts.find(({ id }) => id === address.get('shift'))
    const day = address.get('new') ?? ''
    const props = { roster: loaded, onClose: close }
    if (shift !== undefined) return { key: shift.id, title: shift.name, body: <ShiftPane {...props} shift={shift} /> }
    if (isDay(day)) return { key: day, title: t('dutyRoster.add'), body: <ShiftForm {...props} unitId={unitId} day={day} /> }
    if (address.get('rotation') === undefined) return null
    const body = <RotationForm {...props} unitId={unitId} firstDay={today.startsWith(month) ? today : `${month}-01`} />
    return { key: 'rotation', title: t('dutyRoster.rotation.title'), body }
  }

  const list = (
    <>
      <div>
        <EmergencyMode />
      </div>
      <div className="toolbar list-toolbar">
        <Button
          icon={<LeftOutlined aria-hidden />}
          aria-label={t('console.calendar.before')}
          onClick={() => show({ month: monthAfter(month, -1) })}
        />
        <b aria-live="polite">{monthName}</b>
        <Button
          icon={<RightOutlined aria-hidden />}
          aria-label={t('console.calendar.after')}
          onClick={() => show({ month: monthAfter(month, 1) })}
        />
        {units.options.length > 1 && (
          <NativeSelect aria-label={t('dutyRoster.unit')} {...units} value={unitId} onChoose={(unit) => show({ unit })} />
        )}
        {roster && <Coverage roster={roster} month={month} today={today} />}
        <span className="toolbar-end">
          <Button onClick={() => navigate(`${workPath('governance', 'handover')}&new=yes`)}>{t('dutyRoster.handover')}</Button>
          <ImportButton kind="registers" organisationId={unitId} variant="shifts" />
          <Button
            icon={<DownloadOutlined aria-hidden />}
            disabled={!roster?.shifts.length}
            onClick={() => exportShifts(caption, roster?.shifts ?? [])}
          >
            {t('dutyRoster.export')}
          </Button>
          <Button icon={<PrinterOutlined aria-hidden />} aria-label={t('console.print')} onClick={printView} />
          <Button type="primary" onClick={() => show({ rotation: 'yes' })}>
            {t('dutyRoster.rotation.title')}
          </Button>
        </span>
      </div>
      <QueryBoundary request={request}>
        {(loaded) => (
          <>
            {loaded.shifts.length === 0 && <p className="note">{t('dutyRoster.empty')}</p>}
            {loaded.undated.length > 0 && <UndatedShifts shifts={loaded.undated} />}
            <Calendar
              month={month}
              caption={caption}
              roster={loaded}
              openId={address.get('shift')}
              onShift={(shift) => show({ shift })}
              onAdd={(day) => show({ new: day })}
            />
            <p className="on-paper">{`${t('dutyRoster.phone')} ${[...new Set(loaded.shifts.map(({ phone }) => phone))].join(' / ')}`}</p>
          </>
        )}
      </QueryBoundary>
    </>
  )
  return <SplitView list={list} record={roster ? findPane(roster) : null} onClose={close} />
}

function Coverage({ roster, month, today }: { roster: Roster; month: string; today: string }): ReactElement | null {
  const t = useT()
  if (roster.shifts.length === 0 || month < today.slice(0, 7)) return null
  const gapDays = weeksOf(month).flatMap((week) => week.filter((day) => gapsOn(roster, day).length > 0)).length
  const unlinked = roster.shifts.filter((shift) => hasUnlinkedName(shift, today)).length
  return (
    <Space role="status" wrap>
      {gapDays > 0 && <StatusBadge tone="late">{t('dutyRoster.gapDays', { count: gapDays })}</StatusBadge>}
      {unlinked > 0 && <StatusBadge tone="wait">{t('dutyRoster.unreachableShifts', { count: unlinked })}</StatusBadge>}
      {gapDays + unlinked === 0 && <StatusBadge tone="ok">{t('dutyRoster.complete')}</StatusBadge>}
    </Space>
  )
}

/** Links to the register, where such an entry can be given a date. */
function UndatedShifts({ shifts }: { shifts: Roster['undated'] }): ReactElement {
  const t = useT()
  const { post } = useSession()
  const path = pathOf(isAgency({ kind: post?.organisationKind ?? '' }) ? 'resources' : 'registers', post?.organisationId ?? '')
  return (
    <p className="note">
      {t('dutyRoster.undated')}
      {shifts.map(({ id, name }) => (
        <Fragment key={id}>
          {' '}
          <Link href={`${path}?register=shifts&entry=${id}`}>{name}</Link>
        </Fragment>
      ))}
    </p>
  )
}
