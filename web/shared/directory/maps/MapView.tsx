/** The map in the phone app and the console. It contacts only this platform's server. Offline, it draws the data passed as props. */
import { useMemo } from 'react'
import { getMap } from '#contract/directory/maps'
import { type Spot, extractSpots } from '#procedures'
import { useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Canvas } from './Canvas.tsx'
import { type MapMark, buildScene } from './scene.ts'
import './sharedTranslations.ts'
import './map.css'

interface MapViewProps {
  label: string
  /** The 12-digit code of a village, township or county whose grids, sites and base maps are drawn. */
  area?: string | undefined
  /**
   * Pass the most urgent first: on a crowded map, only the first of overlapping marks is drawn. Also list them beside the map for screen
   * reader users.
   */
  marks?: readonly MapMark[] | undefined
  onMark?: ((id: string) => void) | undefined
  picked?: Spot | undefined
  onPick?: ((spot: Spot) => void) | undefined
}

export const MapView = ({ picked, ...rest }: MapViewProps) => <AnswerMap {...rest} answer={picked} />

/** A map that shows a form answer: a point, or a complete or partial outline. */
export function AnswerMap({ area, marks, answer, ...rest }: Omit<MapViewProps, 'picked'> & { answer: unknown }) {
  const t = useT()
  const { data, isLoading, isError } = useOperation(getMap, { params: { code: area ?? '' } }, { enabled: area !== undefined })
  const scene = useMemo(() => buildScene(data, marks), [data, marks])
  const chosen = useMemo(() => extractSpots(answer), [answer])
  if (scene.near.length + scene.around.length + chosen.length > 0) return <Canvas key={area} {...rest} scene={scene} chosen={chosen} />
  if (isLoading) return <div className="map-view" data-state="loading" />
  return <p className="quiet">{t(isError ? 'shared.map.away' : 'shared.map.none')}</p>
}
