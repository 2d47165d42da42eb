import type { ReactElement } from 'react'
import { isBranch } from '#rules/branches'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { WorkAreaPage } from '../../core/cases/WorkAreaPage.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { TermList } from './TermList.tsx'
import './translations.ts'

/** 换届选举. A superior starts with the terms of its subordinates. A branch, and a link to a case, get the list of cases. */
export function ElectionsPage(): ReactElement {
  const t = useT()
  const { post } = useSession()
  const may = usePermission()
  const address = useUrlState()
  if (post === null || isBranch({ kind: post.organisationKind }) || !may('read:overview')) return <WorkAreaPage />
  const showsCases = ['kind', 'case', 'new', 'view', 'q', 'closed'].some((name) => address.get(name) !== undefined)
  return (
    <>
      <TabLinks
        isBar
        label={t('terms.tabs')}
        links={[
          { key: 'terms', href: '/elections', name: t('terms.title'), current: !showsCases },
          { key: 'cases', href: '/elections?kind=election', name: t('terms.cases'), current: showsCases },
        ]}
      />
      {showsCases ? <WorkAreaPage /> : <TermList organisationId={post.organisationId} />}
    </>
  )
}
