/** Annual plan (年度计划): the year's calendar for a branch, or the theme-day kits and the annual plans that a committee offers. */
import type { ReactElement } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { isBranch, type Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { pageTitle } from '../../ui/navigation.ts'
import { usePermission } from '../../ui/permissions.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { pathTo, useUrlState } from '../../ui/urls.ts'
import { BranchYear } from './BranchYear.tsx'
import { Kits } from './Kits.tsx'
import { Offers } from './Offers.tsx'
import './year.css'

export function YearPage({ organisation }: { organisation: Organisation }): ReactElement {
  const t = useT()
  const may = usePermission()
  const address = useUrlState()
  if (isBranch(organisation)) return <BranchYear organisationId={organisation.id} />
  if (!may('publish:kit')) return <Kits organisationId={organisation.id} />
  const view = address.get('view') === 'offers' ? 'offers' : 'kits'
  const List = view === 'offers' ? Offers : Kits
  const links = (['kits', 'offers'] as const).map((key) => ({
    key,
    href: `${pathTo(organisation.id, 'year')}?view=${key}`,
    name: t(key === 'kits' ? 'console.kits.title' : 'console.offers.title'),
    current: key === view,
  }))
  return <List organisationId={organisation.id} above={<TabLinks isBar label={t(pageTitle('year'))} links={links} />} />
}
