/**
 * Area picker. Searches the served area or the province by Chinese characters, pinyin or initials. When offline, it offers a list of
 * prefectures.
 */
import { useState } from 'react'
import { getArea, searchAreas } from '#contract/directory/areas'
import { useT } from '../../../shared/i18n.ts'
import { useRegion } from '../../../shared/installation.ts'
import { useOperation } from '../../../shared/query.ts'
import { Field } from '../../ui/Field.tsx'
import { SearchSelect } from '../../ui/SearchSelect.tsx'
import { NativeSelect } from '../../ui/NativeSelect.tsx'
import { divisionName, padAreaCode } from './areaCodes.ts'
import './translations.ts'

/** Users type more characters to narrow the results. */
const maxResults = 6

export interface SelectedArea {
  code: string
  name: string
}

interface AreaSearchProps {
  label: string
  hint?: string
  /** Disables the offline prefecture list, for callers that need a more precise area. */
  exact?: boolean
  /** Searches beyond the served area. */
  wholeProvince?: boolean
  error?: string | undefined
  place: SelectedArea | undefined
  onChange: (place: SelectedArea | undefined) => void
  /** Receives the search text, so that the caller can repeat the search when back online. */
  onSought?: ((searchText: string) => void) | undefined
}

/** Returns the area's name, which is empty until it has loaded. A prefilled or restored form has only the area's code. */
export function useAreaName(place: SelectedArea | undefined): string | undefined {
  const isUnnamed = place?.name === ''
  const { data } = useOperation(getArea, { params: { code: padAreaCode(place?.code ?? '') } }, { enabled: isUnnamed })
  return isUnnamed && data !== undefined ? formatAreaPath(data.name, data.trail) : place?.name
}

export function AreaSearch({ label, hint, exact = false, wholeProvince = false, error, place, onChange, onSought }: AreaSearchProps) {
  const t = useT()
  const [q, setQ] = useState('')
  const searchText = q.trim()
  const region = useRegion()
  const served = wholeProvince ? undefined : (region?.served ?? undefined)
  const offlineAreas = served === undefined || served.code.endsWith('0000000000') ? (region?.divisions ?? []) : [served]
  const choices = offlineAreas.map((area) => ({ value: area.code, name: divisionName(area) }))
  const request = useOperation(
    searchAreas,
    { query: { q: searchText, within: served?.code, limit: maxResults } },
    { enabled: searchText !== '', keep: true },
  )
  const chosen = useAreaName(place)
  const isOffline = request.error?.code === 'OFFLINE' && request.data === undefined
  return (
    <>
      <SearchSelect
        label={label}
        hint={isOffline && onSought ? t('mobile.floating.area.later') : (hint ?? t('mobile.floating.area.hint'))}
        error={error ?? (isOffline && exact && !onSought ? request.error?.message : undefined)}
        chosen={chosen}
        onOther={() => onChange(undefined)}
        emptyText={served && t('mobile.floating.area.notServed', { name: served.shortName })}
        typed={q}
        onType={(typed) => {
          setQ(typed)
          onSought?.(typed)
        }}
        finds={
          searchText === ''
            ? undefined
            : request.data?.items.map(({ code, name, trail }) => ({
                key: code,
                name,
                note: trail.map((above) => above.name).join(' › '),
                onChoose: () => {
                  setQ('')
                  onChange({ code, name: formatAreaPath(name, trail) })
                },
              }))
        }
      />
      {isOffline && !exact && chosen === undefined && (
        <Field label={t('mobile.floating.area.prefecture')} hint={t('mobile.floating.area.away')}>
          {(attributes) => (
            <NativeSelect
              {...attributes}
              none={t('mobile.floating.area.choose')}
              value=""
              options={choices}
              onChange={(code) => onChange({ code, name: choices.find(({ value }) => value === code)?.name ?? '' })}
            />
          )}
        </Field>
      )}
    </>
  )
}

/** Formats an area as 昆明市 › 官渡区. Omits the province, which is always the same. */
const formatAreaPath = (name: string, trail: readonly { name: string }[]) =>
  [...trail.slice(1).map((above) => above.name), ...(trail.at(-1)?.name === name ? [] : [name])].join(' › ')
