/**
 * Selects an area of this province (by Chinese characters, pinyin or initials) or another province. It gives a code and a name, never a
 * person's location.
 */
import { CaretDownOutlined } from '@ant-design/icons'
import { Select } from 'antd'
import { type ReactNode, useState } from 'react'
import { getArea, listChildAreas, searchAreas } from '#contract/directory/areas'
import { dynamicKey, useLanguage, useT } from '../../../shared/i18n.ts'
import { isInProvince, useRegion } from '../../../shared/installation.ts'
import { otherProvinces } from '../../../shared/provinces.ts'
import { useOperation } from '../../../shared/query.ts'
import './translations.ts'

export interface Area {
  /** Twelve digits within this province, six for another province. */
  code: string
  name: string
}

interface AreaFieldProps {
  code: string | null
  /** The area's name, if the caller already has it. */
  name?: string
  onArea: (area: Area | null) => void
  placeholder?: string
  /** Only the served area is offered. */
  onlyHere?: boolean
  id?: string
  'aria-label'?: string
  'aria-invalid'?: boolean
  'aria-describedby'?: string | undefined
}

export function AreaField({ code, name, onArea, placeholder, onlyHere = false, ...rest }: AreaFieldProps) {
  const t = useT()
  const [q, setQ] = useState('')
  const searchText = q.trim()
  const language = useLanguage()
  const region = useRegion()
  const served = onlyHere && region?.served?.code.endsWith('0000000000') === false ? region.served : undefined
  const found = useOperation(
    searchAreas,
    { query: { q: searchText, within: served?.code, limit: 20 } },
    { keep: true, enabled: searchText !== '' },
  )
  const below = useOperation(listChildAreas, { params: { code: served?.code ?? '' } }, { enabled: served !== undefined })
  const selectedArea = useOperation(
    getArea,
    { params: { code: (code ?? '').padEnd(12, '0') } },
    { enabled: isInProvince(code ?? '') && !name },
  )
  const outside = (onlyHere ? [] : otherProvinces())
    .map((value) => ({ value, label: t(dynamicKey(`console.floating.province.${value.slice(0, 2)}`)), above: '' }))
    .filter(({ label }) => label.toLowerCase().includes(searchText.toLowerCase()))
  const first = served === undefined ? region?.divisions.map((area) => ({ ...area, trail: [] })) : below.data?.items
  const areas: { code: string; name: string; trail: { name: string }[] }[] = (searchText === '' ? first : found.data?.items) ?? []
  const province = region && (language === 'zh' ? region.province.name : t(dynamicKey(`console.floating.province.${region.province.code}`)))
  const inside = areas.map((area) => ({
    value: area.code,
    label: area.name,
    above: area.trail
      .map((each) => each.name)
      .slice(1)
      .join(' › '),
  }))
  const selectedLabel = name || selectedArea.data?.name || outside.find(({ value }) => value === code)?.label || code
  return (
    <Select
      {...rest}
      className="area-field"
      showSearch={{ filterOption: false, onSearch: setQ }}
      allowClear
      suffixIcon={<CaretDownOutlined aria-hidden />}
      // Pass the label with the value, because the current search results may not include the selected area.
      labelInValue
      value={code === null ? null : { value: code, label: selectedLabel }}
      placeholder={placeholder ?? t('console.floating.areaPlaceholder')}
      notFoundContent={found.error?.message ?? t('console.floating.areaNone')}
      options={[
        { label: served?.shortName ?? province, options: inside },
        { label: t('console.floating.outside'), options: outside },
      ].filter((option) => !('options' in option) || option.options.length > 0)}
      optionRender={renderOption}
      onChange={(next: { value: string; label: ReactNode } | undefined) => {
        const option = [...inside, ...outside].find(({ value }) => value === next?.value)
        onArea(option === undefined ? null : { code: option.value, name: option.label })
      }}
    />
  )
}

/** Renders an area's name with its parent areas. */
const renderOption = (option: { label?: ReactNode; data: object }) => (
  <span className="organisation-option">
    {option.label}
    <small>{(option.data as { above?: string }).above}</small>
  </span>
)
