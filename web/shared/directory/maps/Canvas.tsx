/** The map canvas and its controls. It fits the whole scene until the user pans, zooms or picks a point, and then keeps the user's view. */
import { useCallback, useId, useMemo, useRef, useState } from 'react'
import { baseKinds } from '#contract/directory/maps'
import type { Outline, Spot } from '#procedures'
import { useLanguage, useT } from '../../i18n.ts'
import { useTheme } from '../../appearance.ts'
import { dark, light } from '../../tokens.ts'
import { drawScene } from './draw.ts'
import type { Scene } from './scene.ts'
import { TileLayer } from './TileLayer.tsx'
import { useCanvasSize, useDrawing } from './useCanvas.ts'
import { useGestures } from './useGestures.ts'
import {
  distance,
  fitView,
  type Point2D,
  projectSpot,
  isInViewport,
  middleOf,
  panAndZoom,
  worldToPixel,
  scaleBar,
  pixelToSpot,
  type View,
} from './view.ts'
import './sharedTranslations.ts'

interface CanvasProps {
  label: string
  scene: Scene
  chosen: Outline
  onMark?: ((id: string) => void) | undefined
  onPick?: ((spot: Spot) => void) | undefined
}

export function Canvas({ label, scene, chosen, onMark, onPick }: CanvasProps) {
  const t = useT()
  const language = useLanguage()
  const theme = useTheme()
  const id = useId()
  const canvas = useRef<HTMLCanvasElement>(null)
  const size = useCanvasSize(canvas)
  const [userView, setUserView] = useState<View>()
  const corners = useMemo(() => chosen.map(projectSpot), [chosen])
  const fittedView = useMemo(
    () => fitView(size, scene.near.length + corners.length > 0 ? [...scene.near, ...corners] : scene.around),
    [size, scene, corners],
  )
  const view = useMemo(() => ({ ...(userView ?? fittedView), ...size }), [userView, fittedView, size])
  const pin = corners
    .slice(-1)
    .map((point) => worldToPixel(view, point))
    .find((pixel) => isInViewport(view, pixel))

  // Refit the view if a typed or loaded point is outside it.
  const [lastChosen, setLastChosen] = useState(String(chosen))
  if (lastChosen !== String(chosen)) {
    setLastChosen(String(chosen))
    if (pin === undefined && chosen.length > 0) setUserView(undefined)
  }

  const draw = useCallback(
    (context: CanvasRenderingContext2D) => drawScene(context, view, scene, corners, theme === 'dark' ? dark : light),
    [view, scene, corners, theme],
  )
  useDrawing(canvas, size, draw)

  const move = useCallback(
    (from: Point2D, to: Point2D, factor?: number) => setUserView((now = fittedView) => panAndZoom({ ...now, ...size }, from, to, factor)),
    [fittedView, size],
  )
  const gestures = useGestures(canvas, middleOf(view), move, (pixel) => {
    // Use a smaller hit radius for marks when a tap can also pick a point.
    const hit = scene.marks
      .map((mark) => ({ mark, away: distance(worldToPixel(view, mark.at), pixel) }))
      .filter(({ away }) => away < (onPick ? 12 : 22))
    const [nearest] = hit.toSorted((a, b) => a.away - b.away)
    if (onMark && nearest) return onMark(nearest.mark.id)
    if (onPick) setUserView(view)
    onPick?.(pixelToSpot(view, pixel))
  })
  // Zoom towards the pin, so that any point can be reached by tapping alone.
  const zoom = (factor: number) => move(pin ?? middleOf(view), middleOf(view), factor)
  const { metres, pixels } = scaleBar(view)
  const [length, unit] = metres < 1000 ? [metres, 'meter'] : [metres / 1000, 'kilometer']
  return (
    <div className="map-view">
      <div className="map-ground">
        {scene.tilesOf !== undefined && size.width > 1 && <TileLayer code={scene.tilesOf} view={view} />}
        {/* oxlint-disable-next-line jsx-a11y/no-interactive-element-to-noninteractive-role -- screen readers must pass the arrows on */}
        <canvas ref={canvas} role="application" tabIndex={0} aria-label={label} aria-describedby={id} {...gestures}>
          {[...scene.grids, ...scene.sites]
            .slice(0, 50)
            .map(({ name }) => name)
            .join(', ')}
        </canvas>
        <p className="map-keys" id={id}>
          {t('shared.map.keys')}
        </p>
        {scene.approvals.length > 0 && (
          <p className="map-approval">
            {scene.tilesOf !== undefined && t(baseKinds.words.TILES)} {t('shared.map.approval')} {scene.approvals.join(' · ')}
          </p>
        )}
      </div>
      <div className="map-foot">
        <span className="map-scale" style={{ width: pixels }}>
          {length.toLocaleString(language, { style: 'unit', unit })}
        </span>
        <button type="button" disabled={userView === undefined} onClick={() => setUserView(undefined)}>
          {t('shared.map.all')}
        </button>
        <button type="button" aria-label={t('shared.map.out')} onClick={() => zoom(0.5)}>
          −
        </button>
        <button type="button" aria-label={t('shared.map.in')} onClick={() => zoom(2)}>
          +
        </button>
      </div>
    </div>
  )
}
