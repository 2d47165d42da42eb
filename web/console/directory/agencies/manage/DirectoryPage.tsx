/** 机构管理: the agencies of the served area, their staff, and where their cases go. */
import { Alert, Button } from 'antd'
import { getServedArea, getServiceReadiness, listDirectory } from '#contract/directory/directory'
import type { ReturnsOf } from '#contract/operation'
import { agencyKinds } from '#contract/roles'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { dynamicKey, useT } from '../../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { newIdFor } from '../../../../shared/form/draft.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { useFilters } from '../../../ui/list/filters.tsx'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'
import { statusCell } from '../../../ui/list/renderCell.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { usePermission } from '../../../ui/permissions.ts'
import { AgencyForm } from './AgencyForm.tsx'
import { AreaChangeForm } from './AreaChangeForm.tsx'
import { AreaForm } from './AreaForm.tsx'
import { BoundsForm } from './BoundsForm.tsx'
import './translations.ts'

type Row = ReturnsOf<typeof listDirectory>['items'][number]

const views = ['staffed', 'unstaffed', 'waiting'] as const

export function DirectoryPage() {
  const t = useT()
  const organisationId = useSession().post?.organisationId ?? ''
  const params = { organisationId }
  const may = usePermission()
  const columns = useColumns()
  const filters = useFilters({
    q: { type: 'text', label: t('directory.search') },
    kind: {
      type: 'one of',
      label: t('directory.kind'),
      none: t('directory.anyKind'),
      options: agencyKinds,
      nameOf: (kind: string) => t(dynamicKey(`directory.kinds.${kind}`)),
    },
    view: {
      type: 'one of',
      label: t('directory.staff'),
      none: t('directory.anyStaff'),
      options: views,
      nameOf: (view: string) => t(dynamicKey(`directory.views.${view}`)),
    },
  })
  const agencies = usePagedOperation(listDirectory, { params, query: { ...filters.chosen, limit: 50 } })
  const readiness = useOperation(getServiceReadiness, { params }).data
  const area = useOperation(getServedArea, {}).data?.area ?? null
  const isUnready = readiness !== undefined && !(readiness.reportsHaveReceiver && readiness.applicationsHaveReceiver)
  return (
    <ListPage
      label={t(pageTitle('directory'))}
      above={isUnready && <Alert type="warning" showIcon title={t('directory.noReceiver')} />}
      filters={filters}
      totals={readiness && t('directory.totals', { all: readiness.agencies, staffed: readiness.staffedAgencies })}
      request={agencies}
      empty={t('directory.empty')}
      columns={columns}
      idOf={({ id }) => id}
      adds={{ words: t('directory.add'), newId: () => newIdFor('agency') }}
      renderActions={(open) => (
        <>
          <Button onClick={() => open('areas', 'yes')}>{t('directory.areas.title')}</Button>
          {may('change:organisation') && <Button onClick={() => open('areaChange', 'yes')}>{t('directory.areaChange.title')}</Button>}
          <Button onClick={() => open('bounds', 'yes')}>{t('directory.bounds.title')}</Button>
          <ImportButton kind="agencies" organisationId={organisationId} />
          <ImportButton kind="staff" organisationId={organisationId} />
        </>
      )}
      panes={{
        agency: (id, open) => ({
          title: t('directory.edit'),
          body: <StoredAgency organisationId={organisationId} id={id} onClose={() => open()} />,
        }),
        new: (id, open) =>
          area !== null && {
            title: t('directory.add'),
            body: <AgencyForm organisationId={organisationId} id={id} area={area} onClose={() => open()} />,
          },
        areas: (_id, open) =>
          area !== null && {
            title: t('directory.areas.title'),
            body: <AreaForm organisationId={organisationId} servedCode={area.code} onClose={() => open()} />,
          },
        areaChange: (_id, open) =>
          area !== null && {
            title: t('directory.areaChange.title'),
            body: <AreaChangeForm organisationId={organisationId} servedCode={area.code} onClose={() => open()} />,
          },
        bounds: (_id, open) =>
          area !== null && {
            title: t('directory.bounds.title'),
            body: <BoundsForm organisationId={organisationId} area={area} onClose={() => open()} />,
          },
      }}
    />
  )
}

function StoredAgency({ organisationId, id, onClose }: { organisationId: string; id: string; onClose: () => void }) {
  const t = useT()
  const found = useOperation(listDirectory, { params: { organisationId }, query: { id } })
  return (
    <QueryBoundary request={found}>
      {({ items: [agency] }) =>
        agency === undefined ? (
          <p>{t('directory.empty')}</p>
        ) : (
          <AgencyForm
            organisationId={organisationId}
            id={id}
            area={{ code: agency.areaCode, name: agency.areaName }}
            agency={agency}
            onClose={onClose}
          />
        )
      }
    </QueryBoundary>
  )
}

function useColumns(): ListColumn<Row>[] {
  const t = useT()
  return [
    { key: 'name', title: t('directory.name'), isBold: true, cell: ({ name }) => name },
    { key: 'kind', title: t('directory.kind'), cell: ({ kind }) => t(`directory.kinds.${kind}`), hideWhenNarrow: true },
    { key: 'area', title: t('directory.area'), cell: ({ areaName }) => placeName(areaName), hideWhenNarrow: true },
    { key: 'phone', title: t('directory.phone'), cell: ({ phone }) => phone || '—', hideWhenNarrow: true },
    {
      key: 'staff',
      title: t('directory.staff'),
      cell: ({ staff }) => {
        const heads = staff.filter(({ isHead }) => isHead).length
        return staff.length === 0 ? t('directory.views.unstaffed') : t('directory.staffCount', { heads, officers: staff.length - heads })
      },
      exportAs: {
        [t('lists.headCount')]: ({ staff }) => staff.filter(({ isHead }) => isHead).length,
        [t('lists.officerCount')]: ({ staff }) => staff.filter(({ isHead }) => !isHead).length,
      },
    },
    {
      key: 'receiver',
      title: t('directory.receiver'),
      ...statusCell(({ id, receiver }) => {
        if (receiver === null) return ['bad', t('directory.nobody')]
        return receiver.id === id ? ['ok', t('directory.itself')] : ['wait', t('directory.standIn', { name: receiver.name })]
      }),
    },
  ]
}
