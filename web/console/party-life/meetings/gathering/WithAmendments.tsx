import type { ReactNode } from 'react'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'

/** Amendments of these fields are shown next to the field itself. */
const inlineFields = ['title', 'place', 'minutes']

/**
 * Shows part of the record with its amendments: the old text struck through, the author, the time and the reason. Without `field`, shows
 * all amendments that are not shown inline.
 */
export function WithAmendments({ gathering, field, children }: { gathering: Gathering; field?: string; children?: ReactNode }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const amendments = gathering.amendments.filter((amendment) =>
    field === undefined ? !inlineFields.includes(amendment.field) : amendment.field === field,
  )
  if (amendments.length === 0) return <>{children}</>
  return (
    <div className="columns uneven">
      <div>{children}</div>
      <ul className="amendments follows" aria-label={t('console.amend.list')}>
        {amendments.map((amendment) => (
          <li key={amendment.id}>
            <p className="prose">
              {field === undefined && <b>{localize(amendment.words.what)} </b>}
              <del>{localize(amendment.words.old)}</del>
              <ins>{localize(amendment.words.new)}</ins>
            </p>
            <p className="quiet">
              {t('console.amend.by', { name: amendment.byName, at: formatDateTime(amendment.at, language), reason: amendment.reason })}
            </p>
          </li>
        ))}
      </ul>
    </div>
  )
}
