import { placeName } from '../../shared/directory/areas/placeName.ts'
import { dynamicKey, useT } from '../../shared/i18n.ts'
import { ScreenLink } from '../steer/ScreenLink.tsx'
import { formatCount, formatGatherings, formatPercent, shadeOf, shareOf } from '../../shared/portal/overview/figures.ts'
import type { Counted, Figure, Measures, Overview } from '../../shared/portal/overview/figures.ts'
import type { TilePosition } from '../../shared/directory/maps/tileLayout.ts'

interface TileProps {
  child: Overview['children'][number]
  /** Position on the map. Without one, tiles are laid out in reading order. */
  place: TilePosition | undefined
  figure: Figure
  moved: boolean
}

/** Tile for one organisation: its name, the selected figure and a supporting count. */
export function Tile({ child, place, figure, moved }: TileProps) {
  const t = useT()
  const { measures } = child
  const name = place === undefined ? placeName(child.shortName, 'short') : t(dynamicKey(`screen.place.${place.code}`))
  return (
    <ScreenLink
      to={`/o/${child.organisationId}`}
      way={child.organisationId}
      className={`tile shade-${shadeOf(figure, child) ?? 'none'}${moved ? ' moved' : ''}`}
      style={place && { gridRow: place.row, gridColumn: `${place.column} / span 2` }}
      data-area={child.areaCode}
      title={placeName(child.name)}
    >
      <span className="tile-name">{name}</span>
      {measures.branches > 0 && (
        <span className="tile-figure">
          <b>{formatHeadline(figure, child)}</b>
          {figure !== 'gatherings' && formatHeadline(figure, child) !== '—' && '%'}
        </span>
      )}
      <span className="tile-note">
        {moved ? t('screen.tile.moved') : child.ended ? t('screen.tile.ended') : formatNote(figure, measures, t)}
      </span>
    </ScreenLink>
  )
}

function formatNote(figure: Figure, measures: Measures, t: ReturnType<typeof useT>): string {
  if (measures.branches === 0) return t('screen.tile.none')
  if (figure !== 'gatherings' && measures.gatherings === 0) return t('screen.tile.noGatherings')
  if (figure === 'attendance') return t('screen.tile.present', { count: formatCount(measures.present) })
  if (figure === 'gatherings') return t('screen.tile.branches', { count: formatCount(measures.branches) })
  return t('screen.tile.gatherings', { count: formatCount(measures.gatherings) })
}

function formatHeadline(figure: Figure, { measures, rates }: Counted): string {
  if (figure === 'gatherings') return formatGatherings(measures.gatherings)
  const share = shareOf(figure, rates)
  return share === null ? '—' : formatPercent(share.value)
}
