/** A form field for a point or an outline. The user taps the map, or types coordinates, which works without a map. */
import { type ReactNode, useState } from 'react'
import { type CoordinateSystem, coordinateSystems } from '#contract/directory/maps'
import { convertCoordinates, formatCoordinates, parseCoordinates, isEmpty, extractSpots } from '#procedures'
import { useT } from '../../i18n.ts'
import { AnswerMap } from './MapView.tsx'
import './sharedTranslations.ts'

export interface GeometryFieldProps {
  type: 'spot' | 'outline'
  value: unknown
  onChange: (value: unknown) => void
}

/**
 * Other props go to the text area and link it to its label.
 * @param children extra buttons; they can `enter` coordinates as if typed, in the chosen system
 */
export function GeometryField({
  type,
  area,
  value,
  onChange,
  children,
  ...rest
}: GeometryFieldProps & { area: string | undefined; children?: (enter: (text: string) => void) => ReactNode }) {
  const t = useT()
  const [typed, setTyped] = useState<{ text: string; system: CoordinateSystem }>({ text: '', system: 'CGCS2000' })
  const corners = extractSpots(value)
  const parse = (input: typeof typed) => convertCoordinates(parseCoordinates(type, input.text), input.system)
  // Keep the user's raw text while it still parses to the current value. A point from the map is in CGCS2000.
  const shown: typeof typed =
    formatCoordinates(parse(typed)) === formatCoordinates(value) ? typed : { text: formatCoordinates(value), system: 'CGCS2000' }
  function enter(change: Partial<typeof typed>) {
    setTyped({ ...shown, ...change })
    onChange(parse({ ...shown, ...change }))
  }
  return (
    <div className="map-field">
      <AnswerMap
        label={t('shared.map.title')}
        area={area}
        answer={value}
        onPick={(spot) => onChange(type === 'spot' ? spot : [...corners, spot])}
      />
      <textarea {...rest} rows={type === 'spot' ? 1 : 3} value={shown.text} onChange={({ target }) => enter({ text: target.value })} />
      <select
        aria-label={t('shared.map.system')}
        value={shown.system}
        onChange={({ target }) => enter({ system: target.value as CoordinateSystem })}
      >
        {coordinateSystems.map((system) => (
          <option key={system} value={system}>
            {t(coordinateSystems.words[system])}
          </option>
        ))}
      </select>
      <p className="quiet">{t(`shared.map.how.${type}`)}</p>
      <div className="buttons">
        {type === 'outline' && (
          <button type="button" className="chip" disabled={corners.length === 0} onClick={() => onChange(corners.slice(0, -1))}>
            {t('shared.map.undo')}
          </button>
        )}
        <button type="button" className="chip" disabled={isEmpty(value)} onClick={() => onChange('')}>
          {t('shared.map.clear')}
        </button>
        {children?.((text) => enter({ text }))}
      </div>
    </div>
  )
}
