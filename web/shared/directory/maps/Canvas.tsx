/** The map canvas and its controls. It fits the whole scene until the user pans, zooms or picks a point, and then keeps the user's view. */
import { useCallback, useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { baseKinds } from '#contract/directory/maps'
import type { Outline, Spot } from '#procedures'
import { useLanguage, useT } from '../../i18n.ts'
import { useTheme } from '../../appearance.ts'
import { dark, light } from '../../tokens.ts'
import { draw } from './draw.ts'
import type { Scene } from './scene.ts'
import { TileLayer } from './TileLayer.tsx'
import { useGestures } from './useGestures.ts'
import { distance, fitted, type Flat, flatOf, isInSight, middleOf, moved, pixelOf, scaleBar, spotAt, type View } from './view.ts'

interface CanvasProps {
  label: string
  scene: Scene
  chosen: Outline
  onMark?: ((id: string) => void) | undefined
  onPick?: ((spot: Spot) => void) | undefined
}

export function Canvas({ label, scene, chosen, onMark, onPick }: CanvasProps) {
  const [t, language, theme, id] = [useT(), useLanguage(), useTheme(), useId()]
  const canvas = useRef<HTMLCanvasElement>(null)
  const [size, setSize] = useState({ width: 1, height: 1 })
  const [steered, setSteered] = useState<View>()
  const corners = useMemo(() => chosen.map(flatOf), [chosen])
  const whole = useMemo(
    () => fitted(size, scene.near.length + corners.length > 0 ? [...scene.near, ...corners] : scene.around),
    [size, scene, corners],
  )
  const view = useMemo(() => ({ ...(steered ?? whole), ...size }), [steered, whole, size])
  const pin = corners
    .slice(-1)
    .map((flat) => pixelOf(view, flat))
    .find((pixel) => isInSight(view, pixel))

  // Refit the view if a typed or loaded point is outside it.
  const [seen, setSeen] = useState(String(chosen))
  if (seen !== String(chosen)) {
    setSeen(String(chosen))
    if (pin === undefined && chosen.length > 0) setSteered(undefined)
  }

  useEffect(() => {
    const watching = new ResizeObserver(
      ([one]) => one && setSize({ width: one.contentRect.width || 1, height: one.contentRect.height || 1 }),
    )
    if (canvas.current) watching.observe(canvas.current)
    return () => watching.disconnect()
  }, [])
  useLayoutEffect(() => {
    const pen = canvas.current?.getContext('2d')
    if (!pen) return
    Object.assign(pen.canvas, { width: view.width * devicePixelRatio, height: view.height * devicePixelRatio })
    pen.scale(devicePixelRatio, devicePixelRatio)
    draw(pen, view, scene, corners, theme === 'dark' ? dark : light)
  }, [view, scene, corners, theme])

  const move = useCallback(
    (from: Flat, to: Flat, factor?: number) => setSteered((now = whole) => moved({ ...now, ...size }, from, to, factor)),
    [whole, size],
  )
  const gestures = useGestures(canvas, middleOf(view), move, (pixel) => {
    // Use a smaller hit radius for marks when a tap can also pick a point.
    const hit = scene.marks
      .map((mark) => ({ mark, away: distance(pixelOf(view, mark.at), pixel) }))
      .filter(({ away }) => away < (onPick ? 12 : 22))
    const [nearest] = hit.toSorted((a, b) => a.away - b.away)
    if (onMark && nearest) return onMark(nearest.mark.id)
    if (onPick) setSteered(view)
    onPick?.(spotAt(view, pixel))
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
        <button type="button" disabled={steered === undefined} onClick={() => setSteered(undefined)}>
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
