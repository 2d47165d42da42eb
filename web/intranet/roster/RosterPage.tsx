/** Cadre roster (干部名册): cadres by unit and position, with the combined search, comparison and exports. */
import { Button, Checkbox, Pagination } from 'antd'
import { useState } from 'react'
import { listUnits } from '#contract/intranet/cadres'
import { levels } from '#contract/intranet/personnel'
import { rosterColumns, rosterLimits, rosterPurposes, type RosterRow, searchCadres } from '#contract/intranet/roster'
import type { ListColumn } from '../../console/ui/list/DataTable.tsx'
import { useFilters } from '../../console/ui/list/filters.tsx'
import { ListPage } from '../../console/ui/list/ListPage.tsx'
import { useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { optionsFrom } from '../../shared/questions.ts'
import { useSession } from '../../shared/session.tsx'
import { FileRecord } from '../files/FileRecord.tsx'
import { usePurpose } from '../rights/access.tsx'
import { Watermark } from '../rights/Watermark.tsx'
import { useSearch } from './criteria.ts'
import { Comparison, RosterExport, RosterOrder, type RosterPaneProps } from './panes.tsx'
import { SearchForm } from './SearchForm.tsx'
import '../files/files.css'
import './roster.css'

const pageSize = 50

export function RosterPage() {
  const { purpose, chooser } = usePurpose(rosterPurposes)
  const organisationId = useSession().post?.organisationId ?? ''
  return (
    <>
      <div className="dossier-purpose">{chooser}</div>
      {purpose !== undefined && <RosterList params={{ organisationId }} purpose={purpose} />}
    </>
  )
}

function RosterList(props: RosterPaneProps) {
  const { params, purpose } = props
  const t = useT()
  const units = useOperation(listUnits, { params }).data?.units ?? []
  const filters = useFilters({
    q: { type: 'text', label: t('cadreRoster.quickSearch') },
    unitId: {
      type: 'one of',
      label: t('dossier.unit'),
      none: t('dossier.anyUnit'),
      ...optionsFrom(units.map(({ id, name }) => [id, name])),
    },
    level: { type: 'one of', label: t('dossier.level'), none: t('dossier.anyLevel'), options: levels },
    on: { type: 'day', label: t('dossier.asOf') },
  })
  const { criteria, columns } = useSearch()
  const [selected, setSelected] = useState<readonly string[]>([])
  // Another search starts on its first page.
  const searchKey = JSON.stringify(criteria)
  const [paging, setPaging] = useState({ searchKey, page: 1 })
  const page = paging.searchKey === searchKey ? paging.page : 1
  const query = { ...criteria, purpose, columns: columns.join(','), offset: (page - 1) * pageSize, limit: pageSize }
  const request = useOperation(searchCadres, { params, query }, { keep: true })
  const { total = 0, watermark, items = [] } = request.data ?? {}
  const moreCount = Object.keys(criteria).filter((key) => !(key in filters.all)).length
  const tableColumns: ListColumn<RosterRow>[] = [
    {
      key: 'selected',
      title: t('cadreRoster.select'),
      cell: ({ id, name }) => (
        <Checkbox
          aria-label={t('cadreRoster.selectNamed', { name })}
          checked={selected.includes(id)}
          onClick={(event) => event.stopPropagation()}
          onChange={({ target }) => setSelected(target.checked ? [...selected, id] : selected.filter((each) => each !== id))}
        />
      ),
      exportAs: {},
    },
    { key: 'name', title: t('dossier.name'), isBold: true, cell: ({ name }) => name },
    ...columns.map((column, n) => ({
      key: column,
      title: t(rosterColumns.words[column]),
      hideWhenNarrow: n > 0,
      cell: ({ cells }: RosterRow) => cells[column] || '—',
    })),
  ]
  const hasOwnWatermark = ['cadre', 'compare'].some((name) => filters.address.get(name) !== undefined)
  return (
    <ListPage
      label={t('cadreRoster.title')}
      filters={filters}
      request={request}
      totals={request.data && t('cadreRoster.total', { count: total })}
      empty={t(Object.keys(criteria).length > 0 ? 'dossier.nobody' : 'cadreRoster.empty')}
      above={watermark !== undefined && !hasOwnWatermark && <Watermark text={watermark} />}
      idOf={({ id }) => id}
      columns={tableColumns}
      renderActions={(open) => (
        <>
          <Button {...(moreCount > 0 && { color: 'primary', variant: 'outlined' })} onClick={() => open('search', 'yes')}>
            {moreCount > 0 ? t('cadreRoster.searchCount', { count: moreCount }) : t('cadreRoster.search')}
          </Button>
          <Button
            disabled={selected.length < 2 || selected.length > rosterLimits.compared}
            title={t('cadreRoster.compareHint', rosterLimits)}
            onClick={() => open('compare', selected.join(','))}
          >
            {t('cadreRoster.compare')}
          </Button>
          {selected.length > 0 && <Button onClick={() => setSelected([])}>{t('cadreRoster.unselect', { count: selected.length })}</Button>}
          <Button onClick={() => open('order', 'yes')}>{t('cadreRoster.order')}</Button>
          <Button type="primary" onClick={() => open('export', 'yes')}>
            {t('cadreRoster.export')}
          </Button>
        </>
      )}
      panes={{
        cadre: (cadreId) => ({
          title: items.find(({ id }) => id === cadreId)?.name ?? t('dossier.title'),
          wide: true,
          body: <FileRecord file={{ ...params, cadreId }} purpose={purpose} />,
        }),
        search: () => ({ title: t('cadreRoster.search'), wide: true, body: <SearchForm {...params} /> }),
        compare: (ids) => ({ title: t('cadreRoster.compare'), wide: true, body: <Comparison {...props} ids={ids} /> }),
        export: () => ({ title: t('cadreRoster.export'), body: <RosterExport {...props} selected={selected} total={total} /> }),
        order: () => ({ title: t('cadreRoster.order'), body: <RosterOrder {...props} /> }),
      }}
    >
      <Pagination
        align="end"
        size="small"
        hideOnSinglePage
        showSizeChanger={false}
        current={page}
        pageSize={pageSize}
        total={total}
        onChange={(next) => setPaging({ searchKey, page: next })}
      />
    </ListPage>
  )
}
