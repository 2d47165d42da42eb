/** The command map (一张图) of the post's jurisdiction. The area, search, layers and base map are in the URL. */
import { Breadcrumb, Button, Checkbox, Input, Segmented } from 'antd'
import { type ReactElement, useMemo, useRef, useState } from 'react'
import type { ActionTarget } from '#contract/command/alarms'
import { getLayers, listMapIncidents, type MapLayer, mapLayers } from '#contract/command/layers'
import type { ReturnsOf } from '#contract/operation'
import { containsWords } from '#search'
import { ActionPanel } from '../../../shared/command/actions/ActionPanel.tsx'
import '../../../shared/directory/maps/map.css'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Loading } from '../../../shared/states.tsx'
import { useDebounced } from '../../../shared/useDebounced.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { LayerCanvas } from './LayerCanvas.tsx'
import type { Tally } from './pins.ts'
import { LayerSymbol, RecordList } from './RecordList.tsx'
import { useGround } from './useGround.ts'
import './commandMap.css'

export function CommandMapPage(): ReactElement {
  const url = useUrlState()
  const q = useDebounced(url.get('q')?.trim() || undefined)
  const request = useOperation(getLayers, { query: { area: url.get('area'), q } }, { keep: true, refetchInterval: 120_000 })
  return (
    <QueryBoundary request={request}>
      {(map) => <CommandMap map={map} q={q} hide={url.get('hide') ?? ''} isBusy={request.isPlaceholderData} />}
    </QueryBoundary>
  )
}

interface CommandMapProps {
  map: ReturnsOf<typeof getLayers>
  q: string | undefined
  /** The hidden layers, comma-separated. */
  hide: string
  /** Another area or search is loading. */
  isBusy: boolean
}

function CommandMap({ map: { trail, children, layers }, q, hide, isBusy }: CommandMapProps) {
  const t = useT()
  const language = useLanguage()
  const url = useUrlState()
  const { code: area = '', name = '' } = trail.at(-1) ?? {}
  const breadcrumb = useRef<HTMLDivElement>(null)
  const [search, setSearch] = useState(url.get('q') ?? '')
  const [target, setTarget] = useState<ActionTarget>()
  const [picked, setPicked] = useState<Pick<Tally, 'counts' | 'pin'> & { clickedAt: number; incidentIds?: string[] }>()
  const isShown = (layer: string) => !hide.includes(layer)
  const shownLayers = useMemo(() => layers.filter(({ layer }) => !hide.includes(layer)), [layers, hide])
  const regions = useMemo(() => (children.length > 0 ? children : trail.slice(-1)), [children, trail])
  const { ground, hasReal, grids } = useGround(area, regions, layers, url.get('base'))
  const open = useOperation(listMapIncidents, { query: { area } }, { refetchInterval: 10_000 }).data?.items ?? []
  const matching = open.filter(({ title, areaName }) => containsWords([t(title) + areaName + placeName(areaName)], q))
  const incidents = isShown('INCIDENT') ? matching : []

  function change(changes: Record<string, string | undefined>) {
    setPicked(undefined)
    url.set(changes)
  }
  function goTo(code: string) {
    change({ area: code })
    // The pressed button is about to be removed.
    breadcrumb.current?.focus()
  }
  const toggle = (layer: MapLayer | undefined, count: number) => {
    const key = layer ?? 'INCIDENT'
    const others = hide.split(',').filter((one) => one !== '' && one !== key)
    return (
      <Checkbox
        key={key}
        checked={isShown(key)}
        onChange={({ target: { checked } }) => change({ hide: (checked ? others : [...others, key]).join() })}
      >
        <LayerSymbol {...(layer && { layer })} /> {t(layer ? mapLayers.words[layer] : 'commandMap.incidents')}{' '}
        <b>{count.toLocaleString(language)}</b>
      </Checkbox>
    )
  }
  const steps = trail.map((step) => ({
    key: step.code,
    title:
      step.code === area ? (
        <b aria-current="location">{placeName(step.name)}</b>
      ) : (
        <button type="button" className="link" onClick={() => goTo(step.code)}>
          {placeName(step.name)}
        </button>
      ),
  }))
  const listQuery = {
    area,
    q,
    pin: picked?.pin ?? undefined,
    ownArea: picked?.pin === null ? area : undefined,
    except: mapLayers.filter((layer, n) => !isShown(layer) || picked?.counts[n] === 0).join(),
  }
  return (
    <div className="command-map" aria-busy={isBusy}>
      <div className="command-map-bar">
        <div ref={breadcrumb} tabIndex={-1}>
          <Breadcrumb aria-label={t('commandMap.trail')} items={steps} />
        </div>
        {hasReal && (
          <Segmented
            aria-label={t('commandMap.mode')}
            value={ground?.isSchematic === false ? 'real' : 'schematic'}
            options={(['schematic', 'real'] as const).map((value) => ({ value, label: t(`commandMap.${value}`) }))}
            onChange={(base) => change({ base })}
          />
        )}
        <Input
          type="search"
          maxLength={40}
          aria-label={t('commandMap.search')}
          placeholder={t('commandMap.search')}
          value={search}
          onChange={({ target: { value } }) => {
            setSearch(value)
            change({ q: value })
          }}
        />
      </div>
      <div className="command-map-bar" role="group" aria-label={t('commandMap.layers')}>
        {toggle(undefined, matching.length)}
        {layers.map(({ layer, pins }) =>
          toggle(
            layer,
            pins.reduce((sum, [, count]) => sum + count, 0),
          ),
        )}
      </div>
      {ground === undefined ? (
        <Loading />
      ) : (
        <LayerCanvas
          key={`${area} ${ground.isSchematic}`}
          label={t('commandMap.canvas', { area: placeName(name) })}
          ground={ground}
          regions={regions}
          layers={shownLayers}
          grids={isShown('GRID') ? grids : undefined}
          markers={incidents.map((incident) => ({ ...incident, name: `${placeName(incident.areaName)} ${t(incident.title)}` }))}
          onRegion={goTo}
          onMarkers={(group) =>
            group.length === 1
              ? setTarget({ kind: 'INCIDENT', id: group[0].id })
              : setPicked({ counts: mapLayers.map(() => 0), pin: null, clickedAt: Date.now(), incidentIds: group.map(({ id }) => id) })
          }
          onPin={(tally) => setPicked({ ...tally, clickedAt: Date.now() })}
        />
      )}
      <section className="layer-list" aria-label={t('commandMap.list')}>
        <header>
          <h2>{t(picked ? 'commandMap.pin' : 'commandMap.list')}</h2>
          {picked && (
            <Button size="small" onClick={() => setPicked(undefined)}>
              {t('commandMap.showAll')}
            </Button>
          )}
        </header>
        <RecordList
          key={picked?.clickedAt}
          query={listQuery}
          incidents={picked ? incidents.filter(({ id }) => picked.incidentIds?.includes(id)) : incidents}
          onTarget={setTarget}
        />
      </section>
      {target && <ActionPanel key={target.id} target={target} onClose={() => setTarget(undefined)} />}
    </div>
  )
}
