import { useT } from '../../shared/i18n.ts'
import { countAttendance } from './attendanceCounts.ts'
import type { GatheringRecord } from './record.ts'

/** Bar of expected (应到) and present (实到) members. Shows counts only, never names. */
export function Attendance({ record }: { record: GatheringRecord }) {
  const t = useT()
  const parts = countAttendance(record)
  return (
    <section className="attendance" aria-label={t('screen.record.attendance')}>
      <p className="attendance-sum">
        {t('screen.record.present')} <b>{record.present}</b> / {t('screen.record.expected')} <b>{record.expected}</b>{' '}
        {t('screen.unit.people')}
      </p>
      <div className="bar" aria-hidden="true">
        {parts.map(({ part, people }) => (
          <i key={part} className={`bar-${part}`} style={{ flexGrow: people }} />
        ))}
      </div>
      <ul>
        {parts.map(({ part, people }) => (
          <li key={part}>
            <i className={`bar-${part}`} aria-hidden="true" />
            {t(`screen.part.${part}`)} {people}
          </li>
        ))}
      </ul>
      <p className="quiet">{t('screen.record.privacy')}</p>
    </section>
  )
}
