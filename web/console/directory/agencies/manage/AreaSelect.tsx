import { Select, type SelectProps } from 'antd'
import { useState } from 'react'
import { searchAreas } from '#contract/directory/areas'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import './translations.ts'

/** Finds an area by its name or pinyin. @param within code of the area to search in */
export function AreaSelect({ within, ...props }: { within: string } & SelectProps<{ value: string; label: string }>) {
  const t = useT()
  const [search, setSearch] = useState('')
  const q = search.trim().slice(0, 40)
  const found = useOperation(searchAreas, { query: { q, within } }, { keep: true, enabled: q !== '' }).data?.items ?? []
  return (
    <Select
      {...props}
      labelInValue
      showSearch={{ filterOption: false, onSearch: setSearch }}
      options={found.map(({ code, shortName, trail, nameVersion }) => ({
        value: code,
        nameVersion,
        label: `${trail.at(-1)?.name ?? ''} ${shortName}`.trim(),
      }))}
      notFoundContent={t('directory.areaHint')}
    />
  )
}
