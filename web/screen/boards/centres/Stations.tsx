/** The distance-learning stations of each region, and how many of them are online. */
import type { ReactElement } from 'react'
import type { Board } from '#contract/command/boards'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import type { BoardControls } from '../boardControls.ts'
import { PagedPanel } from './PagedPanel.tsx'

type StationCount = Board['regions'][number] & { total: number; online: number }

/** Lists the regions that have a terminal. The counts are those of the board's figures. */
export function listStationCounts({ regions, figures }: Board): StationCount[] {
  const partsOf = (key: string) => figures.find(({ metric }) => metric.key === key)?.byRegion ?? []
  return regions.flatMap((region, n) => {
    const [total, online] = [partsOf('terminals')[n]?.value, partsOf('terminalsOnline')[n]?.value]
    return total && typeof online === 'number' ? { ...region, total, online } : []
  })
}

export function Stations({ counts, controls }: { counts: readonly StationCount[]; controls: BoardControls | undefined }): ReactElement {
  const t = useT()
  return (
    <PagedPanel className="station-panel" title={t('boards.stations.title')} note={t('boards.stations.note')} items={counts} pageSize={16}>
      {(shown) => (
        <ul>
          {shown.map(({ name, areaCode, organisationId, total, online }) => (
            <li key={areaCode ?? organisationId}>
              {controls && areaCode !== null ? (
                <button type="button" onClick={() => controls.openArea(areaCode)}>
                  {placeName(name, 'short')}
                </button>
              ) : (
                <span>{placeName(name, 'short')}</span>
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
