/** 历史办件: the link to the import of an office's closed cases, and the files that were imported. */
import { useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { PastImports } from './PastImports.tsx'
import './translations.ts'

export function PastPage() {
  const t = useT()
  const organisationId = useSession().post?.organisationId ?? ''
  return (
    <div className="page stack past">
      <p>{t('past.about')}</p>
      <div className="buttons">
        <ImportButton kind="past-cases" organisationId={organisationId} />
      </div>
      <PastImports organisationId={organisationId} />
    </div>
  )
}
