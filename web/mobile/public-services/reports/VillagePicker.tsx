/** Selects a village or community, by name search or by browsing the area levels. */
import { type ComponentProps, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { AreaGrid } from '../../../shared/directory/maps/AreaGrid.tsx'
import { AreaSearch, type SelectedArea } from '../../party-life/floating/AreaSearch.tsx'
import { BottomSheet } from '../../ui/BottomSheet.tsx'

export function VillagePicker({ place, onChange, onSought }: Pick<ComponentProps<typeof AreaSearch>, 'place' | 'onChange' | 'onSought'>) {
  const t = useT()
  const [isBrowsing, setBrowsing] = useState(false)
  const [tooWide, setTooWide] = useState(false)
  function choose(chosen: SelectedArea | undefined) {
    const isWide = chosen?.code.endsWith('000000') === true
    setTooWide(isWide)
    setBrowsing(false)
    onChange(
      isWide
        ? undefined
        : chosen && {
            ...chosen,
            name: chosen.name.split(' › ').slice(-2).join(' '),
          },
    )
  }
  return (
    <>
      <AreaSearch
        exact
        label={t('reports.where.area')}
        hint={t('reports.where.hint')}
        error={tooWide ? t('reports.where.tooWide') : undefined}
        place={place}
        onChange={choose}
        onSought={onSought}
      />
      {place === undefined && (
        <button type="button" className="text more" onClick={() => setBrowsing(true)}>
          {t('reports.where.tap')}
        </button>
      )}
      {isBrowsing && (
        <BottomSheet title={t('reports.where.area')} onClose={() => setBrowsing(false)}>
          <AreaGrid onArea={choose} />
        </BottomSheet>
      )}
    </>
  )
}
