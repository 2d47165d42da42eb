import { useQueries } from '@tanstack/react-query'
import { TreeSelect } from 'antd'
import { type ReactElement, useState } from 'react'
import { listChildOrganisations, searchOrganisations } from '#contract/directory/organisations'
import { useT } from '../../../shared/i18n.ts'
import { queryOptionsFor, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'

interface NamedOrganisation {
  id: string
  name: string
}

interface TreeNode {
  value: string
  title: string
  isLeaf: boolean
  children?: TreeNode[]
}

interface OrganisationTreeSelectProps {
  value: readonly NamedOrganisation[]
  onChange: (chosen: NamedOrganisation[]) => void
  placeholder: string
  id?: string
}

/** Selects organisations below the user's own. Levels load as they are expanded, and typing searches all levels. */
export function OrganisationTreeSelect({ value, onChange, ...rest }: OrganisationTreeSelectProps): ReactElement {
  const t = useT()
  const ownId = useSession().post?.organisationId ?? ''
  const [expandedIds, setExpandedIds] = useState<string[]>([])
  const [q, setQ] = useState('')
  const parentIds = [ownId, ...expandedIds]
  const levels = useQueries({
    queries: parentIds.map((organisationId) => queryOptionsFor(listChildOrganisations, { params: { organisationId }, query: {} })),
  })
  const found = useOperation(searchOrganisations, { query: { q, limit: 20 } }, { enabled: q !== '', keep: true })
  const childrenOf = (parentId: string): TreeNode[] =>
    (levels[parentIds.indexOf(parentId)]?.data?.items ?? [])
      .filter(({ kind }) => kind !== 'GROUP')
      .map(({ id, shortName, children, kind }) => ({
        value: id,
        title: shortName,
        isLeaf: children === 0 || kind === 'BRANCH',
        children: childrenOf(id),
      }))
  const matches = (found.data?.items ?? [])
    .filter(({ kind }) => kind !== 'GROUP')
    .map(({ id, shortName, trail }): TreeNode => ({ value: id, title: trail ? `${shortName} (${trail})` : shortName, isLeaf: true }))
  return (
    <TreeSelect
      {...rest}
      treeCheckable
      treeCheckStrictly
      allowClear
      showCheckedStrategy={TreeSelect.SHOW_ALL}
      showSearch={{ filterTreeNode: false, searchValue: q, onSearch: setQ }}
      treeData={q === '' ? childrenOf(ownId) : matches}
      treeExpandedKeys={expandedIds}
      onTreeExpand={(keys) => setExpandedIds(keys.map(String))}
      // The queries above do the loading. Without this, a node has no arrow until it has children.
      loadData={() => Promise.resolve()}
      notFoundContent={(found.error ?? levels[0]?.error)?.message ?? t('console.organisationField.none')}
      value={value.map(({ id, name }) => ({ value: id, label: name }))}
      onChange={(chosen) => {
        onChange(chosen.map((each) => value.find(({ id }) => id === each.value) ?? { id: each.value, name: each.label }))
        setQ('')
      }}
    />
  )
}
