import type { ReactElement } from 'react'
import { Link } from 'wouter'
import type { ReturnsOf } from '#contract/operation'
import { listResources } from '#contract/public-services/partnerships'
import { newId } from '../../../shared/device.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { optionLabel } from '../../../shared/questions.ts'
import { EntryForm, EntryRecord } from '../../directory/registers/EntryRecord.tsx'
import type { Register } from '../../directory/registers/register.ts'
import '../../directory/registers/translations.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { usePermission } from '../../ui/permissions.ts'
import { resourceOptions } from './options.ts'

type Row = ReturnsOf<typeof listResources>['items'][number]

/** 资源清单: what the county's units offer. A unit maintains its own entries here. */
export function ResourceList({ organisationId, register }: { organisationId: string; register: Register }): ReactElement {
  const t = useT()
  const canManage = usePermission()('keep:register', organisationId)
  const [categories, slots] = [resourceOptions(register, 'kind'), resourceOptions(register, 'times')]
  const filters = useFilters({
    q: { type: 'text', label: t('partnerships.searchResources') },
    category: { type: 'one of', label: t('partnerships.category'), none: t('partnerships.allCategories'), ...categories },
    time: { type: 'one of', label: t('partnerships.time'), none: t('partnerships.allTimes'), ...slots },
  })
  const request = useList(listResources, { params: { organisationId }, query: filters.chosen })
  const columns = [
    { key: 'name', title: t('partnerships.resource'), cell: ({ name }: Row) => name, namesRow: true },
    { key: 'category', title: t('partnerships.category'), cell: ({ category }: Row) => optionLabel(categories, category) },
    {
      key: 'times',
      title: t('partnerships.time'),
      cell: ({ times }: Row) => times.map((time) => optionLabel(slots, time)).join(t('shared.confirmers.and')),
    },
    { key: 'unitName', title: t('partnerships.provider'), cell: ({ unitName }: Row) => placeName(unitName) },
  ]
  return (
    <ListPage
      label={t('partnerships.lists.resources')}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'partnerships.noMatch' : 'partnerships.empty')}
      columns={columns}
      idOf={({ id }) => id}
      renderActions={() => canManage && <Link href="/offers">{t('partnerships.register')}</Link>}
      adds={canManage && { words: t('partnerships.addResource'), newId }}
      panes={{
        entry(entryId) {
          const row = request.data?.items.find(({ id }) => id === entryId)
          const body =
            row?.isWithin === false ? (
              <DescriptionList facts={columns.map(({ title, cell }): [string, string] => [title, cell(row)])} />
            ) : (
              <EntryRecord organisationId={organisationId} register={register} entryId={entryId} />
            )
          return request.data && { title: t(register.words), body }
        },
        new: (entryId, open) => ({
          title: t('partnerships.addResource'),
          body: <EntryForm organisationId={organisationId} register={register} entryId={entryId} onDone={() => open('entry', entryId)} />,
        }),
      }}
    />
  )
}
