/** The tree of 党组织名录, and the details of the selected organisation. */
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { getOrganisation, organisationKinds, sectors } from '#contract/directory/organisations'
import { measures } from '#contract/portal/measures'
import { getOverview } from '#contract/portal/overview'
import { useT } from '../../../shared/i18n.ts'
import { formatCount } from '../../../shared/portal/overview/figures.ts'
import { useOperation } from '../../../shared/query.ts'
import { Findings } from '../../directory/organisations/organisation/Findings.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { TermSeats } from '../../directory/organisations/organisation/TermSeats.tsx'
import { type TreeOrganisation, TreeView } from '../../directory/organisations/tree/TreeView.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { pageTitle } from '../../ui/navigation.ts'
import { usePermission, usePermittedPages } from '../../ui/permissions.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { pathTo } from '../../ui/urls.ts'

interface OrganisationTreeTableProps {
  root: Organisation
  selectedId: string
  onChoose: (organisationId: string) => void
}

/** Shows each organisation's kind and counts. A level is loaded when it is expanded. */
export function OrganisationTreeTable(props: OrganisationTreeTableProps): ReactElement {
  const t = useT()
  return (
    <div className="tree-table">
      <div className="tree-title" aria-hidden>
        <span>{t('overview.list.name')}</span>
        <span>{t('overview.list.kind')}</span>
        <span>{t(measures.branches.words)}</span>
        <span>{t(measures.members.words)}</span>
      </div>
      <TreeView {...props} label={t(pageTitle('organisationList'))} Columns={Columns} />
    </div>
  )
}

/** Reads the overview's stored counts. Siblings share the request for their superior. A 党小组 has no counts. */
function useCounts({ id, parentId, kind }: TreeOrganisation, isRoot: boolean): Record<'branches' | 'members', string> {
  const enabled = usePermission()('read:overview') && kind !== 'GROUP'
  const { data } = useOperation(getOverview, { params: { organisationId: isRoot ? id : (parentId ?? id) } }, { enabled })
  const counts = (isRoot ? data : data?.children.find(({ organisationId }) => organisationId === id))?.measures
  return enabled && counts
    ? { branches: formatCount(counts.branches), members: formatCount(counts.members) }
    : { branches: '—', members: '—' }
}

function Columns({ organisation, isRoot }: { organisation: TreeOrganisation; isRoot: boolean }): ReactElement {
  const t = useT()
  const { branches, members } = useCounts(organisation, isRoot)
  return (
    <>
      <span>{t(organisationKinds.words[organisation.kind])}</span>
      <span>{branches}</span>
      <span>{members}</span>
    </>
  )
}

/** An organisation's main facts, committee and findings, with links to its pages. */
export function OrganisationPane({ organisationId }: { organisationId: string }): ReactElement {
  const request = useOperation(getOrganisation, { params: { organisationId }, query: {} })
  return <QueryBoundary request={request}>{(organisation) => <Details organisation={organisation} />}</QueryBoundary>
}

function Details({ organisation }: { organisation: Organisation }): ReactElement {
  const t = useT()
  const permitted = usePermittedPages()()
  const { branches, members } = useCounts(organisation, true)
  const pages = (['organisation', 'members', 'changes'] as const).filter((page) => permitted.includes(page))
  return (
    <>
      <h3>{organisation.nameFull}</h3>
      <div className="toolbar">
        {pages.map((page) => (
          <Link key={page} href={pathTo(organisation.id, page)} className="button outline">
            {t(`overview.tree.${page}`)}
          </Link>
        ))}
      </div>
      <DescriptionList
        facts={[
          [t('overview.list.kind'), t(organisationKinds.words[organisation.kind])],
          [t('overview.tree.sector'), t(sectors.words[organisation.sector])],
          [t('overview.list.superiors'), organisation.trail.at(-1)?.name],
          [t(measures.branches.words), branches],
          [t(measures.members.words), members],
        ]}
      />
      <TermSeats organisation={organisation} />
      <Findings findings={organisation.findings} />
    </>
  )
}
