/**
 * Past cases (历史办件): cases closed before the platform was introduced, imported from a spreadsheet. They are a separate case kind, so
 * they produce no tasks, statistics, documents, ratings or saved trips. See ADR 0032.
 */
import { checkIdentityNumber, type LocalizedText } from '#rules'
import { type Answers, validateAnswer } from '../engine/form.ts'
import { type Form, type Procedure, say } from '../engine/procedure.ts'
import { getColumnHeader, toHalfWidth, type SheetRow, cellToText } from '../engine/spreadsheet.ts'
import { remedies } from '../remedies.ts'
import type { Item } from './item.ts'

/** The keys are also the names of the end states. */
const results = { DONE: say('办结', 'Done'), REFUSED: say('不予批准', 'Refused'), WITHDRAWN: say('撤回', 'Withdrawn') }

/** The columns of the import spreadsheet. */
export const pastCaseColumns = {
  former: { words: say('原办件编号', 'Former number'), type: 'text' },
  item: { words: say('事项', 'Item'), type: 'text' },
  name: { words: say('申请人', 'Applicant'), type: 'text' },
  identityNumber: { words: say('身份证号', 'Identity number'), type: 'text', optional: true },
  receivedOn: { words: say('收件日期', 'Received on'), type: 'day', lies: 'back' },
  closedOn: { words: say('办结日期', 'Closed on'), type: 'day', lies: 'back' },
  result: { words: say('办理结果', 'Result'), type: 'one of', options: results },
  place: { words: say('所在村或乡镇', 'Village or township'), type: 'text' },
} as const satisfies Form<never>

export type PastCaseRow = Record<keyof typeof pastCaseColumns, string>

/** A validation error in a row. `column` is the column header. */
export interface PastCaseError {
  column: string
  says: LocalizedText
}

export const pastCaseError = (key: keyof PastCaseRow, zh: string, en: string): PastCaseError => ({
  column: getColumnHeader(pastCaseColumns[key]),
  says: say(zh, en),
})

/** Normalises a former case number for storage and search: half-width, upper case, without spaces. */
export const normalizeFormerNumber = (input: string): string => toHalfWidth(input).toUpperCase()

/** Equals the maximum length of a search query. */
const maxCellLength = 60

/** Matches values damaged by Excel, such as 5.3253E+17, #N/A and #REF!. */
const damagedCellPattern = /^(\d\.\d+E\+\d+|#N\/A|#[A-Z/0]+[!?])$/

/**
 * Parses a row and runs the checks that need no database.
 * @param today YYYY-MM-DD
 */
export function parsePastCaseRow(answers: Answers, today: string): { row: PastCaseRow; faults: PastCaseError[] } {
  const keys = Object.keys(pastCaseColumns) as (keyof PastCaseRow)[]
  const cells = Object.fromEntries(
    keys.map((key) => [
      key,
      typeof answers[key] === 'string' ? answers[key].trim() : typeof answers[key] === 'number' ? cellToText(answers[key]) : '',
    ]),
  ) as PastCaseRow
  const row = { ...cells, former: normalizeFormerNumber(cells.former), identityNumber: toHalfWidth(cells.identityNumber).toUpperCase() }
  const validateCell = (key: keyof PastCaseRow): LocalizedText | undefined => {
    const text = row[key]
    if (text === '') return key === 'identityNumber' ? undefined : say('不能为空', 'Required')
    if (damagedCellPattern.test(text))
      return say(
        '单元格格式异常，请在 Excel 中将该列设为“文本”后按原件重新填写',
        'Excel altered this value. Format the column as Text and re-enter it from the source',
      )
    if (key !== 'item' && text.length > maxCellLength) return say(`最多${maxCellLength}个字`, `At most ${maxCellLength} characters`)
    if (key === 'result' && !Object.hasOwn(results, text)) return say('请填写办结、不予批准或撤回', 'Enter Done, Refused or Withdrawn')
    const verdict = key === 'identityNumber' ? checkIdentityNumber(text) : undefined
    return verdict?.ok === false ? verdict.reason : validateAnswer(key, pastCaseColumns[key], row, { today })
  }
  const faults = keys.flatMap((key) => [validateCell(key) ?? []].flat().map(({ zh, en }) => pastCaseError(key, zh, en)))
  if (row.closedOn < row.receivedOn && (validateCell('receivedOn') ?? validateCell('closedOn')) === undefined)
    faults.push(pastCaseError('closedOn', '不能早于收件日期，请核对', 'Cannot be before the date received'))
  return { row, faults }
}

/** Returns a list of errors for each row. A row has an error if an earlier row has the same former number. */
export function findDuplicateFormerNumbers(rows: readonly Pick<SheetRow, 'line' | 'answers'>[]): PastCaseError[][] {
  const first = new Map<string, number>()
  return rows.map(({ line, answers: { former } }) => {
    const number = typeof former === 'string' ? normalizeFormerNumber(former) : ''
    const before = first.get(number)
    if (before === undefined && number !== '') first.set(number, line)
    if (before === undefined) return []
    return [
      pastCaseError(
        'former',
        `与第${before}行重复，如为同一办件请删除本行`,
        `Duplicates row ${before}. Delete this row if it is the same case`,
      ),
    ]
  })
}

/** Returns the procedure code for an item's past cases, such as `past.old-age-allowance`. */
export const pastProcedureCodeOf = (itemCode: string): string => `past.${itemCode}`

export const buildPastCaseProcedure = ({ code, version, name }: Pick<Item, 'code' | 'version' | 'name'>): Procedure => ({
  code: pastProcedureCodeOf(code),
  version,
  words: name,
  about: say('平台启用前的历史办件，仅供查询。', 'Imported historical case, for reference only.'),
  basis: 'SVC-CASE',
  agencies: true,
  sides: { office: { may: 'handle:case', whose: 'sheet' } },
  forms: {
    received: {
      former: { ...pastCaseColumns.former, listed: true },
      applicant: { words: pastCaseColumns.name.words, type: 'person' },
      place: pastCaseColumns.place,
    },
    closed: { result: pastCaseColumns.result },
    brought: { sheet: { words: say('导入来源', 'Imported from'), type: 'entry', brought: true } },
  },
  voiding: { remedy: remedies.imported },
  opens: { by: 'office', form: 'received', state: 'RECEIVED', words: say('收件（导入数据）', 'Received (imported)') },
  states: {
    RECEIVED: { words: say('已收件', 'Received') },
    CLOSED: { words: say('已结束', 'Closed') },
    DONE: { words: say('历史办件：办结', 'Past case: done'), end: 'done' },
    REFUSED: { words: say('历史办件：不予批准', 'Past case: refused'), end: 'refused' },
    WITHDRAWN: { words: say('历史办件：撤回', 'Past case: withdrawn'), end: 'withdrawn' },
  },
  steps: {
    close: {
      words: say('办结（导入数据）', 'Closed (imported)'),
      from: 'RECEIVED',
      by: 'office',
      to: 'CLOSED',
      form: 'closed',
      anytime: true,
    },
    bringIn: {
      words: say('导入（非本平台办理）', 'Imported (handled outside this platform)'),
      from: 'CLOSED',
      by: 'office',
      to: [{ when: 'answers.result == "DONE"', to: 'DONE' }, { when: 'answers.result == "REFUSED"', to: 'REFUSED' }, { to: 'WITHDRAWN' }],
      form: 'brought',
      anytime: true,
    },
  },
  whole: [],
})
