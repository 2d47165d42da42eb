/** The map's records as a list, which also serves keyboard and screen reader users. A unit or an incident opens its actions. */
import { Button } from 'antd'
import { type ReactElement, useEffect, useState } from 'react'
import { type ActionTarget, type Alarm, incidentLevels } from '#contract/command/alarms'
import { listMapRecords, type MapLayer, mapLayers, type MapRecord } from '#contract/command/layers'
import { formatCoordinates } from '#procedures'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { layerColours, layerSymbol } from './drawBubbles.ts'

interface RecordListProps {
  query: { area: string; q: string | undefined; except: string; pin: string | undefined; ownArea: string | undefined }
  incidents: readonly Alarm[]
  onTarget: (target: ActionTarget) => void
}

const isUnit = ({ layer }: MapRecord): boolean => layer === 'ORGANISATION' || layer === 'STATION'

/** Without a layer, the symbol of incidents. */
export const LayerSymbol = ({ layer }: { layer?: MapLayer }): ReactElement => (
  <i className="layer-symbol" aria-hidden style={layer && { background: layerColours[layer] }}>
    {layer === undefined ? '!' : layerSymbol(layer)}
  </i>
)

function RecordItem({ record, isAlone, onTarget }: { record: MapRecord; isAlone: boolean } & Pick<RecordListProps, 'onTarget'>) {
  const t = useT()
  const [isOpen, setOpen] = useState(isAlone)
  const { layer, name, areaName, spot, unit, alert, facts } = record
  const act = () => unit && onTarget({ kind: 'UNIT', id: unit.id })
  return (
    <li>
      <button
        type="button"
        className="layer-row"
        aria-expanded={isUnit(record) ? undefined : isOpen}
        onClick={isUnit(record) ? act : () => setOpen(!isOpen)}
      >
        <LayerSymbol layer={layer} />
        <span>
          {t(name)} {alert && <StatusBadge tone="late">{t(alert)}</StatusBadge>}
          <small>
            <span className="unseen">{t(mapLayers.words[layer])} </span>
            {spot === null ? t('commandMap.inArea', { areaName: placeName(areaName) }) : placeName(areaName)}
          </small>
        </span>
      </button>
      {isOpen && !isUnit(record) && (
        <div className="layer-details">
          <DescriptionList
            facts={[
              ...facts.map(({ label, value }) => [t(label), t(value)] as const),
              [t('commandMap.unit'), unit?.name],
              [t('commandMap.position'), spot === null ? t('layers.noSpot') : formatCoordinates(spot)],
            ]}
          />
          {unit && <Button onClick={act}>{t('commandMap.act')}</Button>}
        </div>
      )}
    </li>
  )
}

export function RecordList({ query, incidents, onTarget }: RecordListProps): ReactElement {
  const t = useT()
  const request = usePagedOperation(listMapRecords, { query: { ...query, limit: 30 } })
  const [first, second] = request.data?.items ?? []
  // A click on the map that hits a single record opens it.
  const only = query.pin !== undefined && second === undefined ? first : undefined
  const onlyUnitId = only && isUnit(only) ? only.id : undefined
  useEffect(() => {
    if (onlyUnitId !== undefined) onTarget({ kind: 'UNIT', id: onlyUnitId })
  }, [onlyUnitId, onTarget])
  return (
    <QueryBoundary request={request}>
      {({ items }) => (
        <>
          {items.length + incidents.length === 0 && <Empty text={t('commandMap.empty')} />}
          <ul>
            {incidents.map(({ id, title, level, status, areaName, spot, isOverdue, isDrill }) => (
              <li key={id}>
                <button type="button" className="layer-row" onClick={() => onTarget({ kind: 'INCIDENT', id })}>
                  <LayerSymbol />
                  <span>
                    {t(title)} {t(incidentLevels.words[level])}{' '}
                    <StatusBadge tone={isOverdue ? 'late' : 'wait'}>{t(isOverdue ? 'commandMap.overdue' : status)}</StatusBadge>
                    {isDrill && <StatusBadge tone="calm">{t('commandMap.drill')}</StatusBadge>}
                    <small>{spot === null ? t('commandMap.inArea', { areaName: placeName(areaName) }) : placeName(areaName)}</small>
                  </span>
                </button>
              </li>
            ))}
            {items.map((record) => (
              <RecordItem key={record.layer + record.id} record={record} isAlone={record === only} onTarget={onTarget} />
            ))}
          </ul>
          {request.hasNextPage && (
            <Button block loading={request.isFetchingNextPage} onClick={() => void request.fetchNextPage()}>
              {t('commandMap.more')}
            </Button>
          )}
        </>
      )}
    </QueryBoundary>
  )
}
