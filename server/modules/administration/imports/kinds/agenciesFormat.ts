/** The columns of the kind `agencies`, and the checks of a row that need no database. */
import type { AgencyDetails } from '#modules/directory/agencies'
import { matters } from '#contract/directory/agencies'
import type { RowProblem } from '#contract/administration/imports'
import type { ImportField, ImportFormat } from '../definition.ts'
import { compact, isBlank, matchOption, rowError } from '../spreadsheet/cells.ts'
import { guessMatter } from './agenciesMatters.ts'
import { readOfficePhone } from './rosterFormatValues.ts'

/** Empty cells keep what is stored. */
export interface AgencyRow extends AgencyDetails {
  area: string
  formerName: string
}

export const areaField: ImportField = {
  key: 'area',
  heading: { zh: '所在地区', en: 'Area' },
  synonyms: ['地区', '行政区划', '区划代码', '行政区划代码', '所属地区', '所属乡镇', '所在乡镇', '乡镇', '乡镇（街道）', '所属区划'],
  hint: {
    zh: '县、乡镇或村的名称，或区划代码；机构名称中已写明的可不填',
    en: 'Name or code of the area; not needed when the agency’s name has it',
  },
}

export const matterNames = (keys: AgencyDetails['matters']) => keys.map((key) => matters.words[key].zh).join('；')

export const agenciesFormat: ImportFormat<AgencyRow> = {
  fields: [
    {
      key: 'name',
      heading: { zh: '机构名称', en: 'Name' },
      synonyms: ['名称', '单位名称', '部门名称', '站点名称', '单位', '机构'],
      required: true,
    },
    areaField,
    {
      key: 'formerName',
      heading: { zh: '原名称', en: 'Former name' },
      synonyms: ['原机构名称', '曾用名', '平台中的名称'],
      hint: { zh: '更名且无法自动对应时，填平台中现在的名称', en: 'For a renaming that is not recognised, the name on the platform now' },
    },
    {
      key: 'matters',
      heading: { zh: '承办领域', en: 'Matters' },
      synonyms: ['主管领域', '业务领域'],
      hint: { zh: '该机构承办的领域，如：民政；残联', en: 'Matters that it takes over, such as 民政；残联' },
    },
    { key: 'address', heading: { zh: '办公地址', en: 'Address' }, synonyms: ['地址', '办理地点', '办公地点', '详细地址'] },
    { key: 'phone', heading: { zh: '办公电话', en: 'Telephone' }, synonyms: ['电话', '联系电话', '咨询电话', '联系方式'] },
    { key: 'hours', heading: { zh: '办公时间', en: 'Opening hours' }, synonyms: ['工作时间', '办理时间', '服务时间', '开放时间'] },
  ],
  parse({ cells }) {
    const problems: RowProblem[] = []
    const read = (key: string, longest: number) => {
      const text = isBlank(cells[key] ?? '') ? '' : (cells[key] ?? '').replaceAll(/\s+/g, ' ')
      if (text.length > longest) problems.push(rowError(key, `不能超过${longest}个字，请精简。`, `Shorten it to ${longest} characters.`))
      return text
    }
    const name = read('name', 60).replaceAll(' ', '')
    if (name === '') problems.push(rowError('name', '请填写机构名称。', 'Enter the name of the agency.'))
    const typed = read('phone', 60)
    const phone = readOfficePhone('phone', typed, problems) ?? compact(typed).replace('转', '-')
    if (!/^(|\d[\d-]{1,18}\d)$/.test(phone))
      problems.push(
        rowError('phone', `“${typed}”格式不正确，请填写一个电话号码，如 0873-5221234。`, 'Enter one number, such as 0873-5221234.'),
      )
    const found = read('matters', 500)
      .split(/[;；,，]/)
      .flatMap((part) => (matchOption(part, matters) === undefined ? part.split(/[、 ]/) : [part]))
      .filter((part) => part !== '')
      .flatMap((part) => {
        const matter = matchOption(part, matters) ?? guessMatter(part)
        if (matter === undefined)
          problems.push(
            rowError(
              'matters',
              `无法识别“${part}”。请填写民政、人社、医保等领域，或留空。`,
              `“${part}” is not recognised. Enter a field such as 民政, or leave it empty.`,
            ),
          )
        return matter ?? []
      })
    const texts = {
      name,
      phone,
      area: compact(read('area', 100)),
      formerName: read('formerName', 60),
      address: read('address', 200),
      hours: read('hours', 200),
    }
    const value = { ...texts, matters: [...new Set(found)] }
    return {
      value: problems.some(({ severity }) => severity === 'error') ? undefined : value,
      display: { ...texts, matters: matterNames(value.matters) },
      problems,
    }
  },
  keyOf: ({ area, name }) => `${area} ${name}`,
}
