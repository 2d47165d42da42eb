/** The first step: the served area, the top organisation and the go-live day. */
import { Cascader, Radio } from 'antd'
import { useMemo } from 'react'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { sectors } from '#contract/directory/organisations'
import { type getSetupOptions, type initialise, topKinds } from '#contract/administration/setup'
import { localizedTextOf, useT } from '../../../shared/i18n.ts'
import type { FormState, Questions } from '../../../shared/questions.ts'

export type Area = ReturnsOf<typeof getSetupOptions>['areas'][number]

export interface TopValues extends Omit<BodyOf<typeof initialise>['organisation'], 'areaCode'> {
  areaPath: string[]
  goLiveOn: string
  displayName: string
}

interface Option {
  value: string
  label: string
  children?: Option[]
}

function optionsOf(areas: readonly Area[]): Option[] {
  const options = new Map<string | null, Option>([[null, { value: '', label: '' }]])
  for (const { code, name, parentCode } of areas) {
    const [option, parent] = [{ value: code, label: name }, options.get(parentCode)]
    options.set(code, option)
    if (parent !== undefined) parent.children = [...(parent.children ?? []), option]
  }
  return options.get(null)?.children ?? []
}

const suggestedFields = ['nameFull', 'shortName', 'displayName'] as const

/** Returns the usual name of an area's local committee or platform, or '' without an area. */
function suggestName(field: (typeof suggestedFields)[number], area: Area | undefined): string {
  if (area === undefined) return ''
  return localizedTextOf(`setup.suggestedNames.${field}`).zh.replace('{{area}}', field === 'nameFull' ? area.name : area.shortName)
}

/** Returns the step's fields. Choosing an area fills in the names that the user has not typed. */
export function useTopFields(areas: readonly Area[], { value, change }: FormState<TopValues>): Questions<TopValues> {
  const t = useT()
  const options = useMemo(() => optionsOf(areas), [areas])
  const areaAt = (path: string[]) => areas.find(({ code }) => code === path.at(-1))

  function chooseArea(areaPath: string[]): void {
    const untouched = suggestedFields.filter((field) => ['', suggestName(field, areaAt(value.areaPath))].includes(value[field]))
    change({ areaPath, ...Object.fromEntries(untouched.map((field) => [field, suggestName(field, areaAt(areaPath))])) })
  }

  return {
    areaPath: {
      type: 'own',
      label: t('setup.top.area'),
      hint: t('setup.top.areaHint'),
      wide: true,
      field: (
        <Cascader
          options={options}
          changeOnSelect
          showSearch
          allowClear={false}
          placeholder={t('setup.top.areaPlaceholder')}
          value={value.areaPath}
          onChange={chooseArea}
        />
      ),
    },
    kind: {
      type: 'own',
      label: t('setup.top.kind'),
      wide: true,
      field: (
        <Radio.Group
          options={topKinds.map((kind) => ({ value: kind, label: t(`setup.top.kinds.${kind}`) }))}
          value={value.kind}
          onChange={({ target }) => change({ kind: target.value as TopValues['kind'] })}
        />
      ),
    },
    sector: value.kind !== 'LOCAL_COMMITTEE' && { type: 'one of', label: t('setup.top.sector'), options: sectors, wide: true },
    nameFull: { type: 'text', label: t('setup.top.nameFull'), longest: 80, wide: true },
    shortName: { type: 'text', label: t('setup.top.shortName'), longest: 40 },
    goLiveOn: { type: 'day', label: t('setup.top.goLiveOn'), hint: t('setup.top.goLiveHint'), needed: true },
  }
}
