/** The map of the layers, with pan and zoom. Give it a new `key` to fit another area. */
import { Button, Space } from 'antd'
import { type CSSProperties, type ReactElement, useCallback, useId, useMemo, useRef, useState } from 'react'
import type { Outline } from '#procedures'
import { useColours, useTheme } from '../../../shared/appearance.ts'
import { createGroundPainter, tracePath } from '../../../shared/command/layers/drawGround.ts'
import { type Ground, isInRings, placeMarkers } from '../../../shared/command/layers/ground.ts'
import { MapCredit, type MapMarker, type MapRegion, Markers, RegionLabels } from '../../../shared/command/layers/MapOverlays.tsx'
import { TileLayer } from '../../../shared/directory/maps/TileLayer.tsx'
import { useCanvasSize, useDrawing } from '../../../shared/directory/maps/useCanvas.ts'
import { useGestures } from '../../../shared/directory/maps/useGestures.ts'
import {
  distance,
  fitView,
  middleOf,
  panAndZoom,
  pixelToWorld,
  type Point2D,
  projectSpot,
  type View,
  worldToPixel,
} from '../../../shared/directory/maps/view.ts'
import { useT } from '../../../shared/i18n.ts'
import { drawBubbles, layerColours, radiusOf } from './drawBubbles.ts'
import { type Bubble, type Layers, listBubbles, placePins, type Tally, totalOf } from './pins.ts'
import '../../../shared/directory/maps/sharedTranslations.ts'

interface LayerCanvasProps {
  label: string
  ground: Ground
  regions: readonly MapRegion[]
  layers: Layers
  grids: readonly { outline: Outline }[] | undefined
  markers: readonly MapMarker[]
  onRegion: (code: string) => void
  onMarkers: (group: readonly [MapMarker, ...MapMarker[]]) => void
  /** Called for a bubble whose records share one pin or belong to the area itself. Any other zooms in, or opens its territory. */
  onPin: (tally: Tally) => void
}

/** How far a group of markers stands above its territory's centre, in pixels. The label lies between them. */
const markerLift = 44

export function LayerCanvas({
  label,
  ground,
  regions,
  layers,
  grids,
  markers,
  onRegion,
  onMarkers,
  onPin,
}: LayerCanvasProps): ReactElement {
  const t = useT()
  const theme = useTheme()
  const colours = useColours()
  const id = useId()
  const canvas = useRef<HTMLCanvasElement>(null)
  const size = useCanvasSize(canvas)
  const [userView, setUserView] = useState<View>()
  const [active, setActive] = useState<string>()
  const { groups, unplaced } = useMemo(() => placePins(ground, layers), [ground, layers])
  const fittedView = useMemo(() => fitView(size, ground.extent, 0.9), [size, ground])
  const view = useMemo(() => ({ ...(userView ?? fittedView), ...size }), [userView, fittedView, size])
  const bubbles = useMemo(() => listBubbles(groups, view), [groups, view])
  const outlines = useMemo(() => (grids ?? []).map(({ outline }) => outline.map(projectSpot)), [grids])
  const placedMarkers = useMemo(() => placeMarkers(ground, markers), [ground, markers])
  const paintGround = useMemo(() => {
    const most = Math.max(...groups.map(({ tally }) => totalOf(tally)))
    const shades = new Map(groups.map(({ territory, tally }) => [territory?.code ?? '', (0.7 * totalOf(tally)) / most]))
    return createGroundPainter(ground, { theme, shades, active })
  }, [ground, groups, theme, active])
  const draw = useCallback(
    (context: CanvasRenderingContext2D) => {
      paintGround(context, view)
      const gridPath = tracePath(view, outlines)
      Object.assign(context, { fillStyle: `${layerColours.GRID}14` }).fill(gridPath)
      Object.assign(context, { strokeStyle: layerColours.GRID, lineWidth: 2 }).stroke(gridPath)
      drawBubbles(context, bubbles, colours)
    },
    [view, paintGround, bubbles, outlines, colours],
  )
  useDrawing(canvas, size, draw)

  const move = useCallback(
    (from: Point2D, to: Point2D, factor?: number) => setUserView((now = fittedView) => panAndZoom({ ...now, ...size }, from, to, factor)),
    [fittedView, size],
  )
  const middle = middleOf(view)
  function openBubble(bubble: Bubble) {
    const { pin, pixel, splitScale, territoryCode = ground.areaCode } = bubble
    if (pin === null && splitScale !== undefined) move(pixel, middle, splitScale() / view.scale)
    else if (pin === null && territoryCode !== ground.areaCode) onRegion(territoryCode)
    else onPin(bubble)
  }
  function tap(pixel: Point2D) {
    // Markers are no buttons here, so that a drag can start on one. The list has their buttons.
    const hit = placedMarkers.find(
      ({ at, isAtLabel }) => distance(worldToPixel(view, at), [pixel[0], pixel[1] + (isAtLabel ? markerLift : 0)]) < 14,
    )
    if (hit !== undefined) return onMarkers(hit.markers)
    const bubble = bubbles.findLast((one) => distance(one.pixel, pixel) < radiusOf(one) + 4)
    if (bubble !== undefined) return openBubble(bubble)
    const territory = ground.territories.find(({ code, rings }) => code !== ground.areaCode && isInRings(rings, pixelToWorld(view, pixel)))
    if (territory !== undefined) onRegion(territory.code)
  }
  const gestures = useGestures(canvas, middle, move, tap, true)
  return (
    <div className="area-map layer-map" style={{ '--marker-lift': `${markerLift}px` } as CSSProperties}>
      {ground.tilesOf !== undefined && size.width > 1 && <TileLayer code={ground.tilesOf} view={view} />}
      {/* oxlint-disable-next-line jsx-a11y/no-interactive-element-to-noninteractive-role -- screen readers must pass the arrows on */}
      <canvas ref={canvas} role="application" tabIndex={0} aria-label={label} aria-describedby={id} {...gestures} />
      <p className="map-keys" id={id}>
        {t('commandMap.keys')}
      </p>
      <RegionLabels ground={ground} view={view} regions={regions} onRegion={onRegion} onActive={setActive} />
      <Markers ground={ground} view={view} markers={placedMarkers} />
      <Space.Compact className="layer-zoom">
        <Button aria-label={t('shared.map.in')} onClick={() => move(middle, middle, 2)}>
          +
        </Button>
        <Button aria-label={t('shared.map.out')} onClick={() => move(middle, middle, 0.5)}>
          −
        </Button>
        <Button onClick={() => setUserView(undefined)}>{t('shared.map.all')}</Button>
      </Space.Compact>
      {unplaced > 0 && <p className="layer-unplaced">{t('commandMap.unplaced', { count: unplaced })}</p>}
      <MapCredit ground={ground} />
    </div>
  )
}
