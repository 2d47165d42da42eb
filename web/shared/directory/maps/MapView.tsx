/** The map of phone and console. It asks no address but the platform's; without a network it draws what it was given. */
import { useMemo } from 'react'
import { getMap } from '#contract/directory/maps'
import { type Spot, spotsIn } from '#procedures'
import { useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Canvas } from './Canvas.tsx'
import { type Mark, sceneOf } from './scene.ts'
import './map.css'

interface MapViewProps {
  label: string
  /** Twelve digits of a village, township or county: its grids, sites and base maps are fetched and drawn. */
  area?: string | undefined
  /** The most urgent first: in a crowd, of those that cover each other only the first is drawn. Those who cannot see the map need them in a list beside it. */
  marks?: readonly Mark[] | undefined
  onMark?: ((id: string) => void) | undefined
  picked?: Spot | undefined
  onPick?: ((spot: Spot) => void) | undefined
}

export const MapView = ({ picked, ...rest }: MapViewProps) => <AnswerMap {...rest} answer={picked} />

/** The same with any answer on it: a spot, or an outline, finished or not. */
export function AnswerMap({ area, marks, answer, ...rest }: Omit<MapViewProps, 'picked'> & { answer: unknown }) {
  const t = useT()
  const { data, isLoading, isError } = useOperation(getMap, { params: { code: area ?? '' } }, { enabled: area !== undefined })
  const scene = useMemo(() => sceneOf(data, marks), [data, marks])
  const chosen = useMemo(() => spotsIn(answer), [answer])
  if (scene.near.length + scene.around.length + chosen.length > 0) return <Canvas key={area} {...rest} scene={scene} chosen={chosen} />
  if (isLoading) return <div className="map-view" data-state="loading" />
  return <p className="quiet">{t(isError ? 'shared.map.away' : 'shared.map.none')}</p>
}
