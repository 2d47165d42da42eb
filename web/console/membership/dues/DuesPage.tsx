import { Link } from 'wouter'
import { DuesLedgerPage } from '../../../shared/membership/dues/DuesLedgerPage.tsx'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { ImportButton, useMayImport } from '../../administration/imports/ImportButton.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { pathTo, useUrlState } from '../../ui/urls.ts'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { DuesSummary } from './DuesSummary.tsx'
import './translations.ts'

/** 党费. An organisation reads only its own ledger. A committee also reads the totals of its subordinates. */
export function DuesPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const { post } = useSession()
  const mayImport = useMayImport()
  const maySum = usePermission()('change:organisation')
  const part = useUrlState().get('part')
  const isOwn = post?.organisationId === organisation.id
  const ownPath = pathTo(post?.organisationId ?? '', 'dues')
  if (!isOwn && !maySum)
    return (
      <Empty text={t('dues.ownOnly')}>
        <Link href={ownPath}>{post?.organisationName}</Link>
      </Empty>
    )
  const showsLedger = isOwn && (!maySum || part !== undefined)
  const importButton = mayImport('dues', organisation.id) && <ImportButton kind="dues" organisationId={organisation.id} />
  return (
    <>
      {maySum && post?.organisationKind !== 'GENERAL_BRANCH' && (
        <TabLinks
          isBar
          label={t('duesSummary.tabs')}
          links={[
            { key: 'summary', href: ownPath, name: t('duesSummary.title'), current: !showsLedger },
            { key: 'ledger', href: `${ownPath}?part=money`, name: t('duesSummary.ledger'), current: showsLedger },
          ]}
        />
      )}
      {showsLedger ? (
        <div className="page">
          {!maySum && importButton && <div>{importButton}</div>}
          <DuesLedgerPage organisationId={organisation.id} />
        </div>
      ) : (
        <DuesSummary organisation={organisation} actions={importButton} />
      )}
    </>
  )
}
