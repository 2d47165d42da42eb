/** 共建共驻: the lists of needs, resources and projects, with the agreements and residents' comments. */
import type { ReactElement } from 'react'
import { listRegisters } from '#contract/directory/registers'
import { useT } from '../../../shared/i18n.ts'
import '../../../shared/public-services/partnerships/translations.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { WorkAreaPage } from '../../core/cases/WorkAreaPage.tsx'
import { pageTitle } from '../../ui/navigation.ts'
import { usePermission } from '../../ui/permissions.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { PartnershipList } from './PartnershipList.tsx'
import { ResourceList } from './ResourceList.tsx'

const lists = ['needs', 'resources', 'projects', 'agreements', 'comments'] as const

/** Tasks and notifications link to a procedure with `?kind=`. */
const listOfKind = new Map([
  ['co-building', 'agreements'],
  ['project-say', 'comments'],
])

export function PartnershipsPage(): ReactElement {
  const t = useT()
  const address = useUrlState()
  const organisationId = useSession().post?.organisationId ?? ''
  const isParty = usePermission()('read:organisation')
  const registers = useOperation(listRegisters, {})
  // 基础台账 redirects here with `?register=resources`.
  const requested = address.get('list') ?? address.get('register') ?? listOfKind.get(address.get('kind') ?? '')
  const list = lists.find((each) => each === requested) ?? 'needs'
  const links = lists
    .filter((key) => isParty || key !== 'comments')
    .map((key) => ({ key, href: `/projects?list=${key}`, name: t(`partnerships.lists.${key}`), current: key === list }))
  return (
    <>
      <TabLinks isBar label={t(pageTitle('projects'))} links={links} />
      <QueryBoundary request={registers}>
        {({ items }) => {
          const register = items.find(({ code }) => code === 'resources')
          if (register === undefined) return null
          if (list === 'comments') return <WorkAreaPage only="project-say" />
          if (list === 'resources') return <ResourceList organisationId={organisationId} register={register} />
          return <PartnershipList key={list} organisationId={organisationId} list={list} register={register} />
        }}
      </QueryBoundary>
    </>
  )
}
