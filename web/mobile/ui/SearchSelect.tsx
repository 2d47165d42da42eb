/** Search-and-select field. After a selection it shows the name and a button to change it. */
import { useT } from '../../shared/i18n.ts'
import { Field } from './Field.tsx'

interface SearchSelectProps {
  label: string
  hint?: string | undefined
  error?: string | undefined
  /** The name of the selected item. */
  chosen: string | undefined
  /** Called when the user wants to select a different item. */
  onOther: () => void
  typed: string
  onType: (typed: string) => void
  /** Shown when the search finds nothing. */
  emptyText?: string | undefined
  /** Search results; undefined until they have loaded. */
  finds: readonly { key: string; name: string; note: string; onChoose: () => void }[] | undefined
}

export function SearchSelect({ label, hint, error, chosen, onOther, typed, onType, emptyText, finds }: SearchSelectProps) {
  const t = useT()
  if (chosen !== undefined) {
    return (
      <div className="field">
        <p className="label">{label}</p>
        <p className="apart">
          <b>{chosen}</b>
          <button type="button" className="text" onClick={onOther}>
            {t('mobile.floating.area.other')}
          </button>
        </p>
      </div>
    )
  }
  return (
    <>
      <Field label={label} hint={hint} error={error}>
        {(attributes) => (
          <input
            {...attributes}
            type="search"
            autoComplete="off"
            maxLength={40}
            value={typed}
            onChange={(event) => onType(event.target.value)}
          />
        )}
      </Field>
      {finds !== undefined && (
        <ul className="rows floating-finds" aria-label={t('mobile.floating.area.found')}>
          {finds.map(({ key, name, note, onChoose }) => (
            <li key={key}>
              <button type="button" className="row-button" onClick={onChoose}>
                <span>
                  {name}
                  <small>{note}</small>
                </span>
              </button>
            </li>
          ))}
          {finds.length === 0 && (
            <li>
              <p className="note" role="status">
                {emptyText ?? t('mobile.floating.area.none')}
              </p>
            </li>
          )}
        </ul>
      )}
    </>
  )
}
