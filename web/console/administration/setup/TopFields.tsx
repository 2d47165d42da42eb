/** The first step: the served area, the top organisation and the go-live day. */
import { Cascader, Form, Input, Radio, Select } from 'antd'
import { useMemo } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { sectors } from '#contract/directory/organisations'
import { type getSetupOptions, topKinds } from '#contract/administration/setup'
import { useT } from '../../../shared/i18n.ts'
import { DayField } from '../../ui/field/DayField.tsx'

export type Area = ReturnsOf<typeof getSetupOptions>['areas'][number]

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

/** `DayField` with the props that an antd form gives its control. */
export function DayInput({
  value = null,
  onChange,
  id = '',
}: {
  value?: string | null
  onChange?: (day: string | null) => void
  id?: string
}) {
  return <DayField id={id} value={value} onDay={(day) => onChange?.(day)} />
}

export function TopFields({ areas, onArea }: { areas: readonly Area[]; onArea: (area: Area) => void }) {
  const t = useT()
  const options = useMemo(() => optionsOf(areas), [areas])
  const kind = Form.useWatch<string>('kind')
  const required = { required: true, whitespace: true }
  return (
    <>
      <Form.Item name="areaPath" label={t('setup.top.area')} extra={t('setup.top.areaHint')} rules={[{ required: true, type: 'array' }]}>
        <Cascader
          options={options}
          changeOnSelect
          showSearch
          allowClear={false}
          placeholder={t('setup.top.areaPlaceholder')}
          onChange={(path) => {
            const area = areas.find(({ code }) => code === path.at(-1))
            if (area !== undefined) onArea(area)
          }}
        />
      </Form.Item>
      <Form.Item name="kind" label={t('setup.top.kind')} required>
        <Radio.Group options={topKinds.map((value) => ({ value, label: t(`setup.top.kinds.${value}`) }))} />
      </Form.Item>
      {kind !== 'LOCAL_COMMITTEE' && (
        <Form.Item name="sector" label={t('setup.top.sector')} required>
          <Select options={sectors.map((value) => ({ value, label: t(sectors.words[value]) }))} />
        </Form.Item>
      )}
      <Form.Item name="nameFull" label={t('setup.top.nameFull')} rules={[{ ...required, max: 80 }]}>
        <Input />
      </Form.Item>
      <div className="wizard-pair">
        <Form.Item name="shortName" label={t('setup.top.shortName')} rules={[{ ...required, max: 40 }]}>
          <Input />
        </Form.Item>
        <Form.Item name="goLiveOn" label={t('setup.top.goLiveOn')} extra={t('setup.top.goLiveHint')} rules={[{ required: true }]}>
          <DayInput />
        </Form.Item>
      </div>
    </>
  )
}
