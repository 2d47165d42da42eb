/** 数据目录: the tables of the database, with owner, sensitivity and columns. */
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { type CatalogueTable, listCatalogue, sensitivities } from '#contract/data/analytics'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { DataTable } from '../../ui/list/DataTable.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'

const tones = { SENSITIVE: 'late', PERSONAL: 'wait', INTERNAL: 'calm' } as const

export function CataloguePage(): ReactElement {
  const t = useT()
  const request = useOperation(listCatalogue, {}, { staleTime: Infinity })
  const filters = useFilters({
    sensitivity: {
      type: 'one of',
      label: t('analytics.catalogue.sensitivity'),
      none: t('analytics.catalogue.anySensitivity'),
      options: sensitivities,
    },
  })
  const items = request.data?.items.filter(({ sensitivity }) => (filters.chosen.sensitivity ?? sensitivity) === sensitivity)
  return (
    <ListPage
      label={t('analytics.catalogue.title')}
      filters={filters}
      request={{ ...request, data: items && { items } }}
      empty={t('analytics.catalogue.empty')}
      idOf={({ table }) => table}
      columns={[
        { key: 'name', title: t('analytics.catalogue.name'), isBold: true, cell: ({ label }) => t(label) },
        { key: 'table', title: t('analytics.catalogue.tables'), hideWhenNarrow: true, cell: ({ table }) => table },
        { key: 'owner', title: t('analytics.catalogue.owner'), cell: ({ owner }) => t(owner) },
        {
          key: 'sensitivity',
          title: t('analytics.catalogue.sensitivity'),
          cell: ({ sensitivity }) => t(sensitivities.words[sensitivity]),
          tone: ({ sensitivity }) => tones[sensitivity],
        },
        { key: 'columns', title: t('analytics.catalogue.columns'), number: true, cell: ({ columns }) => columns.length },
      ]}
      panes={{
        table(name) {
          const table = items?.find((each) => each.table === name)
          return table && { title: t(table.label), wide: true, body: <TablePane table={table} /> }
        },
      }}
    />
  )
}

function TablePane({ table: { table, owner, sensitivity, description, subjects, columns } }: { table: CatalogueTable }): ReactElement {
  const t = useT()
  const links = subjects.map(({ key, label }) => (
    <Link key={key} href={`/metrics?subject=${key}`}>
      {t(label)}{' '}
    </Link>
  ))
  return (
    <div className="stack">
      <DescriptionList
        facts={[
          [t('analytics.catalogue.tables'), table],
          [t('analytics.catalogue.owner'), t(owner)],
          [t('analytics.catalogue.sensitivity'), t(sensitivities.words[sensitivity])],
          [t('analytics.catalogue.description'), description],
          links.length > 0 && [t('analytics.subject'), links],
        ]}
      />
      <DataTable
        embedded
        label={t('analytics.catalogue.columns')}
        rows={columns}
        idOf={({ name }) => name}
        columns={[
          { key: 'name', title: t('analytics.catalogue.columns'), cell: ({ name }) => name },
          {
            key: 'type',
            title: t('analytics.catalogue.type'),
            cell: ({ type, isEncrypted }) => (isEncrypted ? t('analytics.catalogue.encrypted') : type),
          },
          {
            key: 'required',
            title: t('analytics.catalogue.required'),
            cell: ({ isRequired }) => t(isRequired ? 'console.yes' : 'console.no'),
          },
          { key: 'description', title: t('analytics.catalogue.description'), cell: (column) => column.description },
        ]}
      />
    </div>
  )
}
