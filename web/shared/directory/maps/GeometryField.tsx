/** A form field for a point or an outline. The user taps the map, or types coordinates, which works without a map. */
import { type ReactNode, useState } from 'react'
import { formatCoordinates, parseCoordinates, isEmpty, extractSpots } from '#procedures'
import { useT } from '../../i18n.ts'
import { AnswerMap } from './MapView.tsx'

export interface GeometryFieldProps {
  type: 'spot' | 'outline'
  value: unknown
  onChange: (value: unknown) => void
}

/**
 * Other props go to the text area and link it to its label.
 * @param children extra buttons
 */
export function GeometryField({
  type,
  area,
  value,
  onChange,
  children,
  ...rest
}: GeometryFieldProps & { area: string | undefined; children?: ReactNode }) {
  const t = useT()
  const [typed, setTyped] = useState('')
  const corners = extractSpots(value)
  // Keep the user's raw text while it still parses to the current value.
  const text = formatCoordinates(parseCoordinates(type, typed)) === formatCoordinates(value) ? typed : formatCoordinates(value)
  return (
    <div className="map-field">
      <AnswerMap
        label={t('shared.map.title')}
        area={area}
        answer={value}
        onPick={(spot) => onChange(type === 'spot' ? spot : [...corners, spot])}
      />
      <textarea
        {...rest}
        rows={type === 'spot' ? 1 : 3}
        value={text}
        onChange={({ target }) => {
          setTyped(target.value)
          onChange(parseCoordinates(type, target.value))
        }}
      />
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
        {children}
      </div>
    </div>
  )
}
