import { useLayoutEffect, useRef } from 'react'
import { useT } from '../i18n.ts'
import './conflictTable.css'
import './translations.ts'

export interface ConflictRow {
  key: string
  name: string
  /** Null if the user has not changed the field. */
  mine: string | null
  theirs: string
}

interface ConflictTableProps {
  /** The fields that differ, each with its label and both values as display text. */
  fields: readonly ConflictRow[]
  onKeepMine: () => void
  onTake: () => void
}

/** Scrolls to the page's conflict, for a save button that waits for its resolution. */
export const focusConflict = (): void => document.querySelector<HTMLElement>('.conflict')?.focus()

/** Shows an edit conflict side by side, on the phone and the console. Nothing is overwritten until the user has chosen and saved again. */
export function ConflictTable({ fields, onKeepMine, onTake }: ConflictTableProps) {
  const t = useT()
  const section = useRef<HTMLElement>(null)
  useLayoutEffect(() => section.current?.focus(), [])
  const mustChoose = fields.some(({ mine }) => mine !== null)
  return (
    <section className="conflict" role="alert" tabIndex={-1} ref={section}>
      {/* Only this part scrolls, so that the buttons stay visible. The keyboard needs the tab stop to scroll it. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <div className="conflict-changes" tabIndex={0}>
        <p>
          <b>{t('formFields.conflict.title')}</b>{' '}
          {t(`formFields.conflict.${mustChoose ? 'choose' : fields.length > 0 ? 'separate' : 'same'}`)}
        </p>
        {fields.length > 0 && (
          <table aria-label={t('formFields.conflict.title')}>
            <thead>
              <tr>
                <th scope="col">{t('formFields.conflict.field')}</th>
                <th scope="col">{t('formFields.conflict.mine')}</th>
                <th scope="col">{t('formFields.conflict.theirs')}</th>
              </tr>
            </thead>
            <tbody>
              {fields.map(({ key, name, mine, theirs }) => (
                <tr key={key}>
                  <th scope="row">{name}</th>
                  <td data-label={t('formFields.conflict.mine')}>
                    {mine === null ? <span className="quiet">{t('formFields.conflict.untouched')}</span> : mine || '—'}
                  </td>
                  <td data-label={t('formFields.conflict.theirs')}>{theirs || '—'}</td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
      <div className="conflict-choices">
        <button type="button" className="button outline" onClick={onKeepMine}>
          {t(`formFields.conflict.${mustChoose ? 'keepMine' : 'merge'}`)}
        </button>
        {mustChoose && (
          <button type="button" className="button outline" onClick={onTake}>
            {t('formFields.conflict.take')}
          </button>
        )}
      </div>
    </section>
  )
}
