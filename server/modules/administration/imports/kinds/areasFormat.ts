/** The columns of the kind `areas`, as in the tables of 统计用区划代码, and the checks of a row that need no database. */
import type { RowProblem } from '#contract/administration/imports'
import type { ImportFormat } from '../definition.ts'
import { compact, isBlank, rowError } from '../spreadsheet/cells.ts'

export interface AreaRow {
  code: string
  name: string
  formerCode: string | null
}

/** Reads a code of any level. Some tables append the three digits of 城乡分类代码. */
const parseAreaCode = (text: string): string | undefined =>
  /^'?(\d{2}|\d{4}|\d{6}|\d{9}|\d{12}|\d{12}[12]\d\d)(?:\.0+)?$/.exec(compact(text))?.[1]?.slice(0, 12).padEnd(12, '0')

/** Official tables write some rare characters with private-use code points. */
const strayCharacter = /[^\p{L}\p{M}\p{N}\p{Co}()（）·•・.．、“”#○—－-]/u

const codeError = (field: string, text: string) =>
  rowError(
    field,
    `“${text}”不是区划代码。请把该列设为文本格式，填写12位数字（乡镇可填前9位）。`,
    `“${text}” is not an area code. Format the column as text and enter 12 digits, or 9 for a township.`,
  )

export const areasFormat: ImportFormat<AreaRow> = {
  fields: [
    {
      key: 'code',
      heading: { zh: '统计用区划代码', en: 'Code' },
      synonyms: ['区划代码', '行政区划代码', '代码', '区划编码', '行政区划编码', '新代码', '新区划代码', '变更后代码', '现代码'],
      required: true,
    },
    {
      key: 'name',
      heading: { zh: '名称', en: 'Name' },
      synonyms: ['区划名称', '行政区划名称', '统计用区划名称', '单位名称', '新名称', '新区划名称', '变更后名称', '现名称'],
      hint: { zh: '乡镇（街道）和村（社区）各占一行', en: 'One row for each township and each village' },
      required: true,
    },
    {
      key: 'formerCode',
      heading: { zh: '原代码', en: 'Former code' },
      synonyms: ['原区划代码', '原行政区划代码', '原统计用区划代码', '旧代码', '变更前代码'],
      hint: { zh: '代码和地名都已变更时填写', en: 'Needed only if both the code and the name have changed' },
    },
  ],
  parse({ cells: { code: codeText = '', name: nameText = '', formerCode: formerText = '' } }) {
    const code = parseAreaCode(codeText)
    const formerCode = isBlank(formerText) ? null : parseAreaCode(formerText)
    const name = nameText.replaceAll(/\s/g, '')
    const problems: RowProblem[] = []
    if (code === undefined) problems.push(codeError('code', codeText))
    if (formerCode === undefined) problems.push(codeError('formerCode', formerText))
    if (isBlank(name) || name.length > 40 || !/\p{Script=Han}/u.test(name))
      problems.push(rowError('name', '请填写中文名称，不超过40个字。', 'Enter a Chinese name of at most 40 characters.'))
    else if (strayCharacter.test(name))
      problems.push(
        rowError('name', '名称中有多余的符号或乱码，请只填写地名。', 'The name has stray symbols. Enter only the name of the place.'),
      )
    const value = code === undefined || formerCode === undefined || problems.length > 0 ? undefined : { code, name, formerCode }
    return { value, display: { code: code ?? codeText, name, formerCode: formerCode ?? formerText }, problems }
  },
  keyOf: ({ code }) => code,
}
