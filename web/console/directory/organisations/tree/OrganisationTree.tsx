import { Empty } from 'antd'
import { useState } from 'react'
import { useLocation } from 'wouter'
import { getOrganisation } from '#contract/directory/organisations'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { SearchField } from '../../../ui/field/SearchField.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { pathTo } from '../../../ui/urls.ts'
import { pageAt } from '../../../ui/navigation.ts'
import { ImportButton, useMayImport } from '../../../administration/imports/ImportButton.tsx'
import '../organisation/translations.ts'
import { TreeSearchResults } from './TreeSearchResults.tsx'
import { handleTreeKey, handleTreeClick } from './keys.ts'
import { TreeItem } from './TreeItem.tsx'

/**
 * Shows the organisations in the post's scope, loaded one level at a time. The selection comes from the URL, and the tree expands to show
 * it.
 */
export function OrganisationTree({ rootId, selectedId }: { rootId: string; selectedId: string }) {
  const t = useT()
  const mayImport = useMayImport()
  const [searchText, setSearchText] = useState('')
  const [open, setOpen] = useState<ReadonlySet<string>>(new Set([rootId]))
  const [path, navigate] = useLocation()
  const root = useOperation(getOrganisation, { params: { organisationId: rootId }, query: {} })
  const selected = useOperation(getOrganisation, { params: { organisationId: selectedId }, query: {} }, { enabled: selectedId !== '' })
  // `trail` lists the selection's ancestors. Expand them only when it changes, so that the user can collapse them again.
  const trail = selected.data?.trail
  const [expandedTrail, setExpandedTrail] = useState<typeof trail>()
  if (trail !== expandedTrail) {
    setExpandedTrail(trail)
    if (trail) setOpen(new Set([...open, ...trail.map(({ id }) => id).filter((id) => id !== selectedId)]))
  }

  const toggle = (id: string, shouldOpen?: boolean) =>
    setOpen((before) => {
      const next = new Set(before)
      if (shouldOpen ?? !next.has(id)) next.add(id)
      else next.delete(id)
      return next
    })
  const choose = (id: string) => navigate(pathTo(id, path.startsWith('/o/') ? pageAt(path) : 'organisation'))

  return (
    <>
      <div className="tree-search">
        <SearchField label={t('console.tree.search')} value={searchText} onSearch={setSearchText} maxLength={60} />
      </div>
      {searchText.trim() !== '' ? (
        <TreeSearchResults
          q={searchText}
          onChoose={(id) => {
            setSearchText('')
            choose(id)
          }}
        />
      ) : (
        <QueryBoundary request={root}>
          {(organisation) => (
            <ul
              role="tree"
              className="tree"
              aria-label={t('console.tree.title')}
              onKeyDown={(event) => handleTreeKey(event, open, toggle, choose)}
              onClick={(event) => handleTreeClick(event, toggle, choose)}
            >
              <TreeItem organisation={organisation} level={1} open={open} selectedId={selectedId} />
            </ul>
          )}
        </QueryBoundary>
      )}
      {root.data?.children === 0 && mayImport('organisations', rootId) && (
        <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={t('basics.empty')}>
          <ImportButton kind="organisations" organisationId={rootId} />
        </Empty>
      )}
    </>
  )
}
