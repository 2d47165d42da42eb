import { attendanceStates, capacities, leaveReasons, rollMarkers } from '#contract/party-life/meetings'
import { formatTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { markableStates, type RollRow } from './roll.tsx'

interface RollLineProps {
  row: RollRow
  onTheWay: boolean
  active: boolean
  onActive: () => void
  onMark: (state: RollRow['state'], reason?: RollRow['leaveReason']) => void
}

/** Renders one row of the roll call. The buttons are for the mouse; keyboard users press digits on the row. */
export function RollLine({ row, onTheWay, active, onActive, onMark }: RollLineProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  return (
    <tr
      data-id={row.memberId}
      data-mark={row.state}
      tabIndex={active ? 0 : -1}
      aria-label={t('console.roll.line', { name: row.name, state: t(attendanceStates.words[row.state]) })}
      onFocus={onActive}
    >
      <td>
        <b>{row.name}</b> {row.apart && <small>{localize(row.apart)}</small>}
        {row.capacity !== 'MEMBER' && <span className="tag">{t(capacities.words[row.capacity])}</span>}
      </td>
      <td>{t(row.hasVote ? 'console.yes' : 'console.no')}</td>
      <td>
        <span className="marks">
          {markableStates.map((state, n) => (
            <button
              className="chip"
              key={state}
              type="button"
              tabIndex={-1}
              aria-pressed={row.state === state}
              data-state={state}
              onClick={() => onMark(row.state === state ? 'EXPECTED' : state)}
            >
              {t(attendanceStates.words[state])} <kbd aria-hidden="true">{n + 1}</kbd>
            </button>
          ))}
          {row.state === 'LEAVE' && (
            <NativeSelect
              aria-label={t('console.roll.reasonOf', { name: row.name })}
              value={row.leaveReason ?? 'OTHER'}
              options={leaveReasons}
              onChoose={(reason) => onMark('LEAVE', reason ?? 'OTHER')}
            />
          )}
          {row.state === 'EXCUSED_LONG_TERM' && <span>{t(attendanceStates.words.EXCUSED_LONG_TERM)}</span>}
        </span>
      </td>
      <td className="quiet">
        {onTheWay && t('shared.roll.onTheWay')}
        {row.confirmedBy !== null && t(rollMarkers.words[row.confirmedBy])}{' '}
        {row.confirmedAt !== null && formatTime(row.confirmedAt, language)}
      </td>
    </tr>
  )
}
