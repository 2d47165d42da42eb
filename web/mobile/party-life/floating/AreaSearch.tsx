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
import { Finder } from '../../ui/Finder.tsx'
import { OneOf } from '../../ui/OneOf.tsx'
import { divisionName, wholeCode } from './places.ts'

/** Users type more characters to narrow the results. */
const mostFinds = 6

export interface Place {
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
  wrong?: string | undefined
  place: Place | undefined
  onChange: (place: Place | undefined) => void
  /** Receives the search text, so that the caller can repeat the search when back online. */
  onSought?: ((words: string) => void) | undefined
}

export function AreaSearch({ label, hint, exact = false, wholeProvince = false, wrong, place, onChange, onSought }: AreaSearchProps) {
  const t = useT()
  const [q, setQ] = useState('')
  const words = q.trim()
  const region = useRegion()
  const served = wholeProvince ? undefined : (region?.served ?? undefined)
  const offline = served === undefined || served.code.endsWith('0000000000') ? (region?.divisions ?? []) : [served]
  const choices = offline.map((area) => ({ value: area.code, name: divisionName(area) }))
  const request = useOperation(
    searchAreas,
    { query: { q: words, within: served?.code, limit: mostFinds } },
    { enabled: words !== '', keep: true },
  )
  // A form restored from a rejected command has only the area code, so look up the name.
  const unnamed = place?.name === ''
  const known = useOperation(getArea, { params: { code: wholeCode(place?.code ?? '') } }, { enabled: unnamed })
  const away = request.error?.code === 'OFFLINE' && request.data === undefined
  const chosen = place === undefined ? undefined : unnamed ? ((known.data && trailOf(known.data.name, known.data.trail)) ?? '') : place.name
  return (
    <>
      <Finder
        label={label}
        hint={away && onSought ? t('mobile.floating.area.later') : (hint ?? t('mobile.floating.area.hint'))}
        wrong={wrong ?? (away && exact && !onSought ? request.error?.message : undefined)}
        chosen={chosen}
        onOther={() => onChange(undefined)}
        emptyText={served && t('mobile.floating.area.notServed', { name: served.shortName })}
        typed={q}
        onType={(typed) => {
          setQ(typed)
          onSought?.(typed)
        }}
        finds={
          words === ''
            ? undefined
            : request.data?.items.map(({ code, name, trail }) => ({
                key: code,
                name,
                note: trail.map((above) => above.name).join(' › '),
                onChoose: () => {
                  setQ('')
                  onChange({ code, name: trailOf(name, trail) })
                },
              }))
        }
      />
      {away && !exact && chosen === undefined && (
        <Field label={t('mobile.floating.area.prefecture')} hint={t('mobile.floating.area.away')}>
          {(attributes) => (
            <OneOf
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
const trailOf = (name: string, trail: readonly { name: string }[]) =>
  [...trail.slice(1).map((above) => above.name), ...(trail.at(-1)?.name === name ? [] : [name])].join(' › ')
