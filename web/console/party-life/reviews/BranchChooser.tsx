/** Leads a committee down to a branch, where democratic reviews take place. */
import { useLocation } from 'wouter'
import { listChildOrganisations, organisationKinds } from '#contract/directory/organisations'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { pathTo } from '../../ui/urls.ts'

export function BranchChooser({ organisationId }: { organisationId: string }) {
  const t = useT()
  const [, navigate] = useLocation()
  const request = useOperation(listChildOrganisations, { params: { organisationId }, query: {} })
  return (
    <div className="page">
      <p className="toolbar quiet">{t('console.reviews.notHere')}</p>
      <QueryTable
        label={t('frame.branches.name')}
        request={request}
        empty={t('frame.branches.none')}
        columns={[
          { key: 'name', title: t('frame.branches.name'), cell: ({ shortName }) => <b>{placeName(shortName)}</b> },
          { key: 'kind', title: t('frame.branches.kind'), cell: ({ kind }) => t(organisationKinds.words[kind]) },
        ]}
        idOf={({ id }) => id}
        onOpen={({ id }) => navigate(pathTo(id, 'reviews'))}
      />
    </div>
  )
}
