/** Choosing a village by tapping: prefecture, county, township, village. A schema without boundaries, so it needs no 审图号. */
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

/** A brick holds two characters: those before 市 or 州, so 西双版纳 is 版纳, as people say. */
const called = ({ code, name }: Area): string => (placeOf(code) === undefined ? name : name.slice(-3, -1))

/** The way down from any area, and back. @param onStep `isLast`: nothing lies below it */
export function AreaSteps({ top, onStep }: { top: Area; onStep: (area: Area, isLast: boolean) => void }) {
  const [below, setBelow] = useState<Area[]>([])
  const [last, setLast] = useState<string>()
  const way = useRef<HTMLDivElement>(null)
  const here = below.at(-1) ?? top
  const { data, error, refetch } = useOperation(listChildAreas, { params: { code: here.code } })
  const region = useRegion()
  // In a municipality the districts come first, without the level that only groups them.
  const items = here.code === region?.province.code.padEnd(12, '0') ? region.divisions : data?.items
  /** @param trail the new way below the top; none for an area that ends it */
  function step({ code, name }: Area, trail?: Area[]) {
    setLast(code)
    onStep({ code, name }, trail === undefined)
    if (trail === undefined) return
    setBelow(trail)
    // The button that was pressed goes away.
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
