import type { ReactElement } from 'react'
import { organisationKinds, searchOrganisations } from '#contract/directory/organisations'
import type { ReturnsOf } from '#contract/operation'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { ImportButton, useMayImport } from '../../administration/imports/ImportButton.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { ExportListButton } from '../../ui/list/ExportListButton.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListToolbar } from '../../ui/list/ListPage.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { OrganisationPane, OrganisationTreeTable } from './OrganisationTreeTable.tsx'
import './translations.ts'

/** 党组织名录: an organisation and all below it as a tree, or as the list that the figures of organisations count. */
export function OrganisationListPage({ organisation }: { organisation: Organisation }): ReactElement {
  const t = useT()
  const mayImport = useMayImport()
  const address = useUrlState()
  const openId = address.get('open')
  const isFiltered = (address.get('q') ?? address.get('kind')) !== undefined
  const filters = useFilters({
    view: {
      type: 'one of',
      label: t('overview.tree.view'),
      options: ['tree', 'list'],
      nameOf: (each) => t(`overview.tree.${each as 'tree' | 'list'}`),
      usual: isFiltered ? 'list' : 'tree',
      spread: true,
      clears: ['q', 'kind'],
    },
    q: { type: 'text', label: t('frame.search'), clears: ['view'] },
    kind: {
      type: 'one of',
      label: t('overview.list.kind'),
      usual: 'ANY_BUT_GROUP',
      clears: ['view'],
      options: ['ANY_BUT_GROUP', 'ANY_BRANCH', ...organisationKinds],
      nameOf: (each) =>
        t(
          each === 'ANY_BUT_GROUP' || each === 'ANY_BRANCH'
            ? `overview.list.${each}`
            : organisationKinds.words[each as (typeof organisationKinds)[number]],
        ),
    },
  })
  const { view, ...query } = filters.chosen
  const request = usePagedOperation(searchOrganisations, { query: { ...query, under: organisation.id, limit: 100 } })
  const columns: ListColumn<ReturnsOf<typeof searchOrganisations>['items'][number]>[] = [
    { key: 'name', title: t('overview.list.name'), isBold: true, cell: ({ shortName }) => placeName(shortName) },
    { key: 'kind', title: t('overview.list.kind'), cell: ({ kind }) => t(organisationKinds.words[kind]) },
    { key: 'trail', title: t('overview.list.superiors'), cell: ({ trail }) => placeName(trail, 'short') },
  ]
  const list = (
    <>
      <ListToolbar
        request={request}
        filters={filters}
        acts={
          <>
            {mayImport('organisations', organisation.id) && <ImportButton kind="organisations" organisationId={organisation.id} />}
            <ExportListButton label={t('overview.list.name')} request={request} columns={columns} idOf={({ id }) => id} />
          </>
        }
      />
      {view === 'tree' ? (
        <OrganisationTreeTable root={organisation} selectedId={openId ?? ''} onChoose={(open) => address.set({ open })} />
      ) : (
        <QueryTable
          request={request}
          label={t('overview.list.name')}
          empty={t('overview.empty')}
          columns={columns}
          idOf={({ id }) => id}
          openId={openId}
          onOpen={({ id }) => address.set({ open: id })}
        />
      )}
    </>
  )
  const record =
    openId === undefined ? null : { key: openId, title: t('overview.tree.details'), body: <OrganisationPane organisationId={openId} /> }
  return <SplitView list={list} record={record} onClose={() => address.set({ open: undefined })} />
}
