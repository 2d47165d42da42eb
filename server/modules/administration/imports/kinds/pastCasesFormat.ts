/** The columns of the kind `past-cases`, and the checks of a row that need no database. */
import type { RowProblem } from '#contract/administration/imports'
import { parseCellAnswer, getColumnHeader } from '#procedures'
import { pastCaseColumns, type PastCaseError, parsePastCaseRow, type PastCaseRow } from '#procedures/services'
import type { ImportField, ImportFormat, ParsedRow, SourceRow } from '../definition.ts'
import { compact, dateError, isBlank, normalizeName, parseDate, parseIdentityNumber, rowError } from '../spreadsheet/cells.ts'

const resultNames: Readonly<Record<string, { zh: string }>> = pastCaseColumns.result.options

const resultSynonyms = new Map([
  ...['已办结', '办结完成', '批准', '已批准', '同意', '通过', '审批通过', '准予办理'].map((name) => [name, 'DONE'] as const),
  ...['不批准', '未批准', '不同意', '不通过', '未通过', '不予办理'].map((name) => [name, 'REFUSED'] as const),
  ...['已撤回', '撤回申请', '申请人撤回'].map((name) => [name, 'WITHDRAWN'] as const),
])

const field = (key: keyof PastCaseRow, synonyms: string, more: Partial<ImportField> = {}): ImportField => ({
  key,
  heading: pastCaseColumns[key].words,
  synonyms: synonyms.split(' '),
  required: true,
  ...more,
})

const fields = [
  field('former', '办件编号 办件号 受理编号 业务编号 办件流水号 流水号 原编号 编号'),
  field('item', '事项名称 办理事项 申请事项 服务事项 业务名称 事项代码 事项编码', {
    hint: { zh: '事项目录中的名称或代码', en: 'Its name or code in the catalogue' },
  }),
  field('name', '申请人姓名 申请人名称 办事人 申办人 姓名'),
  field('identityNumber', '身份证号码 公民身份号码 公民身份证号 身份证 申请人身份证号 申请人身份证号码 证件号码', {
    required: false,
    sensitive: true,
  }),
  field('receivedOn', '收件时间 受理日期 受理时间 申请日期 申请时间'),
  field('closedOn', '办结时间 完成日期 完成时间 结案日期'),
  field('result', '办件结果 审批结果 办结结果 结果 办理状态 办件状态', { options: Object.values(resultNames).map(({ zh }) => zh) }),
  field('place', '所在村 所在村社区 所在社区 村社区 村委会 行政村 所在乡镇 所属乡镇 乡镇 所属区划 行政区划', {
    hint: {
      zh: '名称或12位区划代码；同名的村在前面加乡镇名',
      en: 'Name or 12-digit code; put the township before a village name that is not unique',
    },
  }),
]

const keysByHeading = new Map(Object.entries(pastCaseColumns).map(([key, column]) => [getColumnHeader(column), key]))
export const toProblem = ({ column, says }: PastCaseError) => rowError(keysByHeading.get(column) ?? null, says.zh, says.en)

function parse({ cells }: SourceRow, today: string): ParsedRow<PastCaseRow> {
  const { name = '', identityNumber = '', result = '' } = cells
  const problems: RowProblem[] = []
  const answers: Record<string, unknown> = {
    ...cells,
    name: normalizeName(name),
    identityNumber: '',
    result: resultSynonyms.get(compact(result)) ?? parseCellAnswer(pastCaseColumns.result, result),
  }
  if (!isBlank(identityNumber)) {
    const identity = parseIdentityNumber(identityNumber)
    answers['identityNumber'] = identity.ok ? identity.value : identityNumber
    if (!identity.ok) problems.push(rowError('identityNumber', identity.reason.zh, identity.reason.en))
  }
  for (const key of ['receivedOn', 'closedOn']) {
    const text = cells[key] ?? ''
    const date = parseDate(text)
    if (date?.length === 10) answers[key] = date
    else if (date !== undefined)
      problems.push(rowError(key, `“${text}”只有年月，请填写到日。`, `"${text}" gives only the month. Add the day.`))
    else if (text !== '') problems.push(dateError(key, text))
  }
  const { row, faults } = parsePastCaseRow(answers, today)
  const others = faults.map(toProblem).filter((fault) => problems.every((problem) => problem.field !== fault.field))
  problems.push(...others)
  return { value: problems.length === 0 ? row : undefined, display: { ...row, result: resultNames[row.result]?.zh ?? result }, problems }
}

export const pastCasesFormat: ImportFormat<PastCaseRow> = { fields, parse, keyOf: ({ former }) => former }
