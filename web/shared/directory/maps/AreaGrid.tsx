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
import { placeOf } from './places.ts'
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
const called = ({ code, name }: Area): string => (placeOf(code) === undefined ? name : name.slice(-3, -1))

/**
 * Drills down from any area, with breadcrumbs to go back.
 * @param onStep `isLast` is true if the area has no children
 */
export function AreaSteps({ top, onStep }: { top: Area; onStep: (area: Area, isLast: boolean) => void }) {
  const [below, setBelow] = useState<Area[]>([])
  const [last, setLast] = useState<string>()
  const way = useRef<HTMLDivElement>(null)
  const here = below.at(-1) ?? top
  const { data, error, refetch } = useOperation(listChildAreas, { params: { code: here.code } })
  const region = useRegion()
  // In a municipality the districts come first, without the level that only groups them.
  const items = here.code === region?.province.code.padEnd(12, '0') ? region.divisions : data?.items
  /** @param trail the new breadcrumbs below `top`; omitted for an area without children */
  function step({ code, name }: Area, trail?: Area[]) {
    setLast(code)
    onStep({ code, name }, trail === undefined)
    if (trail === undefined) return
    setBelow(trail)
    // Move focus, because the pressed button is about to be removed.
    way.current?.focus()
  }
  return (
    <div className="area-steps">
      <div className="buttons" ref={way} tabIndex={-1}>
        {[top, ...below].map((area, n) => (
          <button key={area.code} type="button" className="text" onClick={() => step(area, below.slice(0, n))}>
            {called(area)} <span aria-hidden>›</span>
          </button>
        ))}
      </div>
      {items === undefined && (error === null ? <Loading /> : <Failed problem={error} retry={() => void refetch()} />)}
      <div className={placeOf(items?.[0]?.code ?? '') === undefined ? 'area-tiles' : 'area-bricks'} role="group" aria-label={here.name}>
        {items?.map(({ code, shortName: name, children }) => {
          const area = { code, name }
          const place = placeOf(area.code)
          return (
            <button
              key={area.code}
              type="button"
              className="chip"
              aria-pressed={children === 0 ? area.code === last : undefined}
              style={place && { gridRow: place.row, gridColumn: `${place.column} / span 2` }}
              onClick={() => step(area, children === 0 ? undefined : [...below, area])}
            >
              {called(area)}
            </button>
          )
        })}
      </div>
    </div>
  )
}
