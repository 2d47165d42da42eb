/** What lies over a command map's canvas as HTML, so that it takes the keyboard focus: area labels, markers and the map's credit. */
import { type CSSProperties, type ReactElement, useLayoutEffect, useRef } from 'react'
import { type IncidentLevel, incidentLevels } from '#contract/command/alarms'
import { baseKinds } from '#contract/directory/maps'
import type { Spot } from '#procedures'
import { placeName } from '../../directory/areas/placeName.ts'
import { isInViewport, type View, worldToPixel } from '../../directory/maps/view.ts'
import { useLanguage, useT } from '../../i18n.ts'
import type { Ground, MarkerGroup } from './ground.ts'
import '../../directory/maps/sharedTranslations.ts'
import './areaMap.css'
import './translations.ts'

export interface MapRegion {
  code: string
  name: string
  /** Sets the shade. */
  value?: number | null | undefined
  /** Shown in place of `value`, for a figure with a unit. */
  text?: string | undefined
  isAlarmed?: boolean | undefined
}

export interface MapMarker {
  id: string
  /** `INCIDENT` and `WARNING` pulse. Any other kind is a dot. */
  kind: string
  name: string
  areaCode: string
  spot: Spot | null
  level?: IncidentLevel | undefined
}

interface OverlayProps {
  ground: Ground
  view: View
}

/** Each pulse is a compositor layer. */
const maxPulses = 12
/** How many markers of a group its tooltip names. */
const maxNamed = 5

interface RegionLabelsProps extends OverlayProps {
  regions: readonly MapRegion[]
  onRegion?: ((code: string) => void) | undefined
  onActive: (code: string | undefined) => void
}

/** Labels the territories. Areas without a territory are listed along the top. */
export function RegionLabels({ ground, view, regions, onRegion, onActive }: RegionLabelsProps): ReactElement {
  const [t, language] = [useT(), useLanguage()]
  const hasIsland = ground.territories.some(({ code }) => code === ground.areaCode) && regions.every(({ code }) => code !== ground.areaCode)
  const all: readonly MapRegion[] = hasIsland ? [...regions, { code: ground.areaCode, name: t('layers.ownLevel') }] : regions
  const meanWidth = (view.scale * ground.territories.reduce((sum, { width }) => sum + width, 0)) / ground.territories.length
  const labels = all.map(({ code, name, value, text = value?.toLocaleString(language), isAlarmed }) => {
    const label = placeName(name, 'short')
    // In em: a Latin letter is about half as wide as a Chinese character.
    const labelWidth = label.length * (/^[A-Z]/.test(label) ? 0.55 : 1)
    const territory = ground.territories.find((one) => one.code === code)
    let style: CSSProperties | undefined
    if (territory !== undefined) {
      const [[left, top], width] = [worldToPixel(view, territory.centre), territory.width * view.scale]
      if (!isInViewport(view, [left, top])) return null
      style = {
        position: 'absolute',
        left,
        top,
        maxWidth: Math.max(width, 60),
        fontSize: `clamp(12px, ${Math.min(meanWidth / 5.5, width / (labelWidth + 0.5))}px, 1em)`,
      }
    }
    const content = (
      <>
        {label} {text !== undefined && <b>{text}</b>}
        {isAlarmed === true && <span className="unseen"> {t('layers.alarmed')}</span>}
      </>
    )
    const shared = { className: 'region-label', 'data-placed': style && true, style }
    if (onRegion === undefined || code === ground.areaCode)
      return (
        <span key={code} {...shared}>
          {content}
        </span>
      )
    const [enter, leave] = [() => onActive(code), () => onActive(undefined)]
    return (
      <button
        key={code}
        type="button"
        {...shared}
        onClick={() => onRegion(code)}
        onFocus={enter}
        onBlur={leave}
        onPointerEnter={enter}
        onPointerLeave={leave}
      >
        {content}
      </button>
    )
  })
  return <div className="region-labels">{labels}</div>
}

interface MarkersProps<Marker> extends OverlayProps {
  /** The most severe first. */
  markers: readonly MarkerGroup<Marker>[]
  /** Called with the most severe marker of a group. */
  onMarker?: ((marker: Marker) => void) | undefined
}

const overlaps = (a: DOMRect, b: DOMRect) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

/** Disables each marker that overlaps a label or a more severe marker, so that every target keeps its full size. */
function disableCrowded(markers: HTMLElement | null): void {
  const taken = [...(markers?.parentElement?.querySelectorAll('button.region-label') ?? [])].map((label) => label.getBoundingClientRect())
  for (const button of markers?.querySelectorAll('button') ?? []) {
    const box = button.getBoundingClientRect()
    button.disabled = taken.some((other) => overlaps(box, other))
    if (!button.disabled) taken.push(box)
  }
}

export function Markers<Marker extends MapMarker>({ ground, view, markers, onMarker }: MarkersProps<Marker>): ReactElement {
  const t = useT()
  const container = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => onMarker && disableCrowded(container.current))
  const shown = markers.map(({ markers: group, at, isAtLabel }, n) => {
    const [marker] = group
    const { id, kind, spot, level } = marker
    const [left, top] = worldToPixel(view, at)
    if (!isInViewport(view, [left, top])) return null
    const names = group.slice(0, maxNamed).map((each) => (each.level ? `${each.name} ${t(incidentLevels.words[each.level])}` : each.name))
    const count = group.length > 1 ? group.length : undefined
    const title = [count && t('layers.group', { count }), ...names, spot === null && !ground.isSchematic && t('layers.noSpot')]
      .filter(Boolean)
      .join('\n')
    const isAlarm = kind === 'INCIDENT' || kind === 'WARNING'
    const shared = {
      className: 'area-marker',
      'data-kind': kind,
      'data-count': count,
      'data-at-label': isAtLabel || undefined,
      'data-pulse': (isAlarm && n < maxPulses) || undefined,
      'aria-label': title,
      title,
      style: { left, top, zIndex: markers.length - n },
      children: isAlarm && (level === undefined || level === 'ROUTINE' ? '!' : level),
    }
    return onMarker ? (
      <button key={id} type="button" {...shared} onClick={() => onMarker(marker)} />
    ) : (
      <span key={id} role="img" {...shared} />
    )
  })
  return (
    <div className="area-markers" ref={container}>
      {shown}
    </div>
  )
}

/** Says that the map is schematic, or gives its approval number (审图号). */
export function MapCredit({ ground: { isSchematic, tilesOf, approvals } }: Pick<OverlayProps, 'ground'>): ReactElement {
  const t = useT()
  const official = [tilesOf !== undefined && t(baseKinds.words.TILES), approvals.length > 0 && t('shared.map.approval'), ...approvals]
  return <p className="area-credit">{isSchematic ? t('layers.schematicNote') : official.filter(Boolean).join(' ')}</p>
}
