/** The distance-learning stations of each region, and how many of them are online. */
import type { ReactElement } from 'react'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import type { BoardControls } from '../boardControls.ts'
import { PagedPanel } from './PagedPanel.tsx'
import type { StationCount } from './stationCounts.ts'

export function Stations({ counts, controls }: { counts: readonly StationCount[]; controls: BoardControls | undefined }): ReactElement {
  const t = useT()
  return (
    <PagedPanel className="station-panel" title={t('boards.stations.title')} note={t('boards.stations.note')} items={counts} pageSize={16}>
      {(shown) => (
        <ul>
          {shown.map(({ name, areaCode, organisationId, total, online }) => (
            <li key={areaCode ?? organisationId ?? 'own'}>
              {controls && areaCode !== null ? (
                <button type="button" onClick={() => controls.openArea(areaCode)}>
                  {placeName(name, 'short')}
                </button>
              ) : (
                <span>{name === undefined ? t('boards.stations.ownLevel') : placeName(name, 'short')}</span>
              )}
              <span>
                <b>{online}</b>/{total}
              </span>
              <i style={{ backgroundSize: `${(100 * online) / total}%` }} />
            </li>
          ))}
        </ul>
      )}
    </PagedPanel>
  )
}
