/**
 * Selects a village by tapping through prefecture, county and township. It is a diagram without boundaries, so it needs no map approval
 * number (审图号).
 */
import { useRef, useState } from 'react'
import { listChildAreas } from '#contract/directory/areas'
import { useT } from '../../i18n.ts'
import { useRegion } from '../../installation.ts'
import { useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { findTilePosition } from './tileLayout.ts'
import './sharedTranslations.ts'
import './map.css'

interface Area {
  code: string
  name: string
}

/** Starts at the served area. */
export function AreaGrid({ onArea }: { onArea: (area: Area) => void }) {
  const t = useT()
  const served = useRegion()?.served
  if (!served) return <p className="quiet">{t('shared.map.noAreas')}</p>
  return <AreaSteps top={{ code: served.code, name: served.shortName }} onStep={(area, isLast) => isLast && onArea(area)} />
}

/** A prefecture tile fits two characters: those before 市 or 州. So 西双版纳 becomes the common short form 版纳. */
const tileLabel = ({ code, name }: Area): string => (findTilePosition(code) === undefined ? name : name.slice(-3, -1))

/**
 * Drills down from any area, with breadcrumbs to go back.
 * @param onStep `isLast` is true if the area has no children
 */
export function AreaSteps({ top, onStep }: { top: Area; onStep: (area: Area, isLast: boolean) => void }) {
  const [below, setBelow] = useState<Area[]>([])
  const [last, setLast] = useState<string>()
  const breadcrumbs = useRef<HTMLDivElement>(null)
  const current = below.at(-1) ?? top
  const { data, error, refetch } = useOperation(listChildAreas, { params: { code: current.code } })
  const region = useRegion()
  // In a municipality the districts come first, without the level that only groups them.
  const items = current.code === region?.province.code.padEnd(12, '0') ? region.divisions : data?.items
  /** @param trail the new breadcrumbs below `top`; omitted for an area without children */
  function step({ code, name }: Area, trail?: Area[]) {
    setLast(code)
    onStep({ code, name }, trail === undefined)
    if (trail === undefined) return
    setBelow(trail)
    // Move focus, because the pressed button is about to be removed.
    breadcrumbs.current?.focus()
  }
  return (
    <div className="area-steps">
      <div className="buttons" ref={breadcrumbs} tabIndex={-1}>
        {[top, ...below].map((area, n) => (
          <button key={area.code} type="button" className="text" onClick={() => step(area, below.slice(0, n))}>
            {tileLabel(area)} <span aria-hidden>›</span>
          </button>
        ))}
      </div>
      {items === undefined && (error === null ? <Loading /> : <Failed problem={error} retry={() => void refetch()} />)}
      <div
        className={findTilePosition(items?.[0]?.code ?? '') === undefined ? 'area-tiles' : 'area-bricks'}
        role="group"
        aria-label={current.name}
      >
        {items?.map(({ code, shortName: name, children }) => {
          const area = { code, name }
          const position = findTilePosition(area.code)
          return (
            <button
              key={area.code}
              type="button"
              className="chip"
              aria-pressed={children === 0 ? area.code === last : undefined}
              style={position && { gridRow: position.row, gridColumn: `${position.column} / span 2` }}
              onClick={() => step(area, children === 0 ? undefined : [...below, area])}
            >
              {tileLabel(area)}
            </button>
          )
        })}
      </div>
    </div>
  )
}
