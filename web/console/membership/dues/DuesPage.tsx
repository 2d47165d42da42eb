import { Link } from 'wouter'
import { DuesLedgerPage } from '../../../shared/membership/dues/DuesLedgerPage.tsx'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { ImportButton, useMayImport } from '../../administration/imports/ImportButton.tsx'
import { pathTo } from '../../ui/urls.ts'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'

/** Shows the dues (党费) ledger. An organisation can read only its own ledger, not those of its subordinates. */
export function DuesPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const { post } = useSession()
  const mayImport = useMayImport()
  if (post !== null && post.organisationId !== organisation.id)
    return (
      <Empty text={t('dues.ownOnly')}>
        <Link href={pathTo(post.organisationId, 'dues')}>{post.organisationName}</Link>
      </Empty>
    )
  return (
    <div className="page">
      {mayImport('dues', organisation.id) && (
        <div>
          <ImportButton kind="dues" organisationId={organisation.id} />
        </div>
      )}
      <DuesLedgerPage organisationId={organisation.id} />
    </div>
  )
}
