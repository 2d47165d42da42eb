import { useT } from '../../shared/i18n.ts'
import { ScreenLink } from '../steer/ScreenLink.tsx'
import { attendanceShare, formatCount, dutyShare, formatPercent } from '../../shared/portal/overview/figures.ts'
import { ScrollRegion } from '../ScrollRegion.tsx'
import type { Overview } from '../../shared/portal/overview/figures.ts'

interface ChildTableProps {
  below: Overview['children']
  /** True for the current month. Member counts of other months are not stored. */
  now: boolean
  moved: ReadonlySet<string>
}

/** Compact table of organisations in area order. By design it is not sorted by value, so that it is not a ranking. */
export function ChildTable({ below, now, moved }: ChildTableProps) {
  const t = useT()
  return (
    <ScrollRegion className="rows below" label={t('screen.map.children')}>
      <table>
        <caption>{t('screen.opening.order')}</caption>
        <thead>
          <tr>
            <th scope="col">{t('screen.opening.organisation')}</th>
            {now && <th scope="col">{t('screen.column.members')}</th>}
            <th scope="col">{t('screen.figure.gatherings')}</th>
            <th scope="col">{t('screen.figure.attendance')}</th>
            <th scope="col">{t('screen.figure.duties')}</th>
          </tr>
        </thead>
        <tbody>
          {below.map(({ organisationId, name, ended, measures }) => (
            <tr key={organisationId} className={moved.has(organisationId) ? 'moved' : undefined}>
              <th scope="row">
                <ScreenLink to={`/o/${organisationId}`} way={organisationId}>
                  {name}
                </ScreenLink>
                {ended && <small> {t('screen.tile.ended')}</small>}
              </th>
              {now && <td>{formatCount(measures.members)}</td>}
              <td>{formatCount(measures.gatherings)}</td>
              <td>{formatShare(attendanceShare(measures))}</td>
              <td>
                {formatShare(dutyShare(measures))}
                {measures.dutiesMissed > 0 && (
                  <small className="late"> ▲ {t('screen.column.missed', { count: measures.dutiesMissed })}</small>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  )
}

const formatShare = (value: number | null) => (value === null ? '—' : `${formatPercent(value)} %`)
