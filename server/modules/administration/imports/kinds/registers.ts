/** Imports the entries of one register. Its columns are the register's fields, as in its export. */
import type { RowProblem } from '#contract/administration/imports'
import { educationLevels } from '#contract/codes'
import { coordinateSystems } from '#contract/directory/maps'
import { type Context, sql, validationError } from '#platform'
import {
  parseCellAnswer,
  type CompiledCondition,
  answerToCell,
  convertCoordinates,
  type Field,
  getColumnHeader,
  nameField,
  noEndDatePattern,
  type Register,
  toHalfWidth,
  unitHeader,
  untilHeader,
  versionHeader,
} from '#procedures'
import { findRegister } from '#procedures/definitions'
import { putRegisterRows, type RegisterRow, registerToKeep, undoRegisterRows } from '#modules/directory/registers'
import type { ImportDefinition, ImportField, ImportRun, ParsedRow, RowResult, SourceRow } from '../definition.ts'
import { dateError, isBlank, parseDate, parseMobile, parseYesNo, poorerValueWarning, rowError, rowWarning } from '../spreadsheet/cells.ts'
import type { TitleField } from '../spreadsheet/tables.ts'
import { listEducationWarnings, parseEducation } from '../spreadsheet/education.ts'
import { organisationInTitle } from './rosterFormatValues.ts'

/** The keys of the columns that every register has. No field of a register begins with an underscore. */
const [unitKey, untilKey, versionKey] = ['_unit', '_until', '_version']

const unit: TitleField = {
  key: unitKey,
  heading: { zh: unitHeader, en: 'Belongs to' },
  synonyms: ['所属组织', '所属党组织', '所属支部', '所在党支部', '所属机构', '所在单位', '单位名称'],
  hint: { zh: '本单位或下级单位的名称；不填为本单位', en: 'This organisation or one below it; this one when empty' },
  fromTitle: organisationInTitle,
}

const commonFields: readonly ImportField[] = [
  unit,
  {
    key: untilKey,
    heading: { zh: untilHeader, en: 'Used until' },
    synonyms: ['停用日期', '有效期至', '截止日期'],
    hint: { zh: '长期使用的不填', en: 'Empty when there is no last day' },
  },
  {
    key: versionKey,
    heading: { zh: versionHeader, en: 'Version' },
    hint: {
      zh: '导出的表格自带，用于防止覆盖他人的修改；新增的不填',
      en: 'Comes with an export and protects later changes; empty for new entries',
    },
  },
]

/** Offered for registers with a point or an outline. Exports have no such column, because they are in CGCS2000. */
const systemField = {
  key: '_coordinateSystem',
  heading: { zh: '坐标系', en: 'Coordinate system' },
  options: ['CGCS2000', 'WGS-84', 'GCJ-02', 'BD-09'],
  hint: {
    zh: '高德、腾讯填 GCJ-02，百度填 BD-09；不填为 CGCS2000',
    en: 'GCJ-02 for Amap and Tencent, BD-09 for Baidu; CGCS2000 when empty',
  },
} satisfies ImportField

const hasCoordinates = ({ type }: Field<CompiledCondition>): boolean => type === 'spot' || type === 'outline'

function parseCoordinateSystem(text: string, problems: RowProblem[]) {
  const name = toHalfWidth(text).toUpperCase().replaceAll('-', '')
  const system = ['', 'WGS84'].includes(name) ? 'CGCS2000' : coordinateSystems.find((one) => one === name)
  const names = systemField.options.join(', ')
  if (system === undefined)
    problems.push(rowError(systemField.key, `无法识别“${text}”，请填写 ${names}。`, `"${text}" is not recognised. Enter ${names}.`))
  return system
}

/** The headings that lists of people usually have. */
const headingSynonyms: Readonly<Record<string, readonly string[]>> = {
  出生年份: ['出生年月', '出生日期'],
  单位及职务: ['工作单位'],
  联系电话: ['手机号', '手机号码', '联系方式'],
  学历: ['最高学历'],
}

/** Short forms of options, by the option's name. */
const optionSynonyms: Readonly<Record<string, readonly string[]>> = {
  州市级: ['州级', '市级', '地市级'],
  县级: ['县区级', '区级'],
  农业农村: ['农业', '农林'],
  医疗卫生: ['卫生', '医疗', '卫生健康'],
  文化旅游: ['文旅', '文化', '旅游'],
  工业和建筑: ['工业', '建筑'],
}

function toImportField([key, field]: [string, Field<CompiledCondition>]): ImportField {
  const label = field.short ?? field.words
  const heading = { ...label, zh: getColumnHeader(field) }
  const options = field.type === 'yes/no' ? ['是', '否'] : Object.values(field.options ?? {}).map(({ zh }) => zh)
  return {
    key,
    heading,
    synonyms: [label.zh, field.words.zh, field.words.en, heading.zh.replace(/日期$/, '时间'), ...(headingSynonyms[heading.zh] ?? [])],
    required: field.optional !== true,
    ...(field.type === 'some of' ? { hint: { zh: `可多选，用顿号分隔：${options.join('、')}`, en: `Any of: ${options.join('、')}` } } : {}),
    ...(field.type === 'one of' || field.type === 'yes/no' ? { options } : {}),
    ...(field.telephone === true ? { sensitive: true } : { asShown: field.type === 'text' }),
  }
}

/** Parses a full date. Registers store whole days, so a month alone is an error. */
function parseDay(key: string, text: string, problems: RowProblem[]): string {
  const date = parseDate(text)
  if (date === undefined) problems.push(dateError(key, text))
  else if (date.length === 7)
    problems.push(rowError(key, `“${text}”只有年月，请填写到日。`, `"${text}" gives only the month. Add the day.`))
  return date ?? text
}

function parseAnswer(key: string, field: Field<CompiledCondition>, text: string, problems: RowProblem[]): unknown {
  if (field.type === 'number' && field.optional === true && /^[-—/]+$/.test(text)) return undefined
  if (field.type === 'day') return isBlank(text) ? undefined : parseDay(key, text, problems)
  if (field.type === 'year') return parseDate(text)?.slice(0, 4) ?? toHalfWidth(text).replace(/年$/, '')
  if (field.telephone === true) return isBlank(text) ? undefined : (parseMobile(text) ?? parseCellAnswer(field, text))
  const [synonym] = Object.entries(field.options ?? {}).find(([, { zh }]) => optionSynonyms[zh]?.includes(text)) ?? []
  if (field.type === 'one of' && synonym !== undefined) return synonym
  // Files say 本科 or 硕士. The first digit of the full code is the level.
  const level = key === 'education' ? educationLevels.find((code) => code === parseEducation(text)?.[0]) : undefined
  const answer = level ?? (field.type === 'yes/no' ? parseYesNo(text) : parseCellAnswer(field, text))
  const refuse = (zh: string, en: string) =>
    problems.push(rowError(key, `无法识别“${text}”，请填写${zh}。`, `"${text}" is not recognised. Enter ${en}.`))
  const { type, options = {} } = field
  if (type === 'yes/no' && answer === undefined) refuse('“是”或“否”', '是 or 否')
  else if ((type === 'number' || type === 'money') && typeof answer !== 'number') refuse('数字，不带单位', 'a number without a unit')
  else if ((type === 'one of' || type === 'some of') && [answer].flat().some((code) => !Object.hasOwn(options, String(code)))) {
    const names = Object.values(options).map(({ zh }) => zh)
    refuse(names.join('、'), names.join(', '))
  }
  return answer
}

function parse({ fields }: Register<CompiledCondition>, { cells }: SourceRow): ParsedRow<RegisterRow> {
  const problems: RowProblem[] = []
  const display = { ...cells }
  // In an exported row, which has a version, an emptied cell clears the value. In other files the value may just be unknown.
  const isExported = Boolean(cells[versionKey])
  const asks = Object.keys(fields).filter((key) => (isExported ? key in cells : Boolean(cells[key])))
  const answers: Record<string, unknown> = {}
  const system = parseCoordinateSystem(cells[systemField.key] ?? '', problems)
  for (const [key, field] of Object.entries(fields)) {
    const text = cells[key] ?? ''
    const before = problems.length
    const answer = text === '' ? undefined : parseAnswer(key, field, text, problems)
    if (text === '' && key === nameField({ fields })) problems.push(rowError(key, `请填写${getColumnHeader(field)}。`, 'Enter the name.'))
    if (answer === undefined || problems.length > before) continue
    if (key === 'education') problems.push(...listEducationWarnings(key, text))
    answers[key] = hasCoordinates(field) ? convertCoordinates(answer, system) : answer
    display[key] = field.type === 'day' ? (answer as string) : hasCoordinates(field) ? text : String(answerToCell(field, answer))
  }
  const row: RegisterRow = { answers, asks, unit: cells[unitKey] ?? '' }
  const [until, version = ''] = [cells[untilKey], cells[versionKey]]
  if (until !== undefined && (isExported || until !== '')) {
    row.until = noEndDatePattern.test(until) ? null : parseDay(untilKey, until, problems)
    display[untilKey] = row.until ?? ''
  }
  if (/^\d{1,9}$/.test(version)) row.version = Number(version)
  else if (version !== '')
    problems.push(rowError(versionKey, '版本应为导出时的数字，请恢复或清空。', 'Restore the exported version number, or clear it.'))
  return { value: problems.every(({ severity }) => severity !== 'error') ? row : undefined, display, problems }
}

const duplicateHint = { zh: '不是同一条记录的，请在名称后加上编号。', en: 'If it is another entry, add a number to its name.' }

const outcomes = { added: 'added', changed: 'changed', same: 'unchanged', newer: 'failed', wrong: 'failed' } as const

async function putRows(ctx: Context, { id, node, variant, services }: ImportRun, rows: readonly RegisterRow[], trial: boolean) {
  const results = await putRegisterRows(ctx, services, node, registerToKeep(ctx, node, variant ?? ''), id, {
    rows,
    trial,
    keepsRicher: true,
  })
  return results.map(({ verdict, why, entryId, richer = {} }, index): RowResult<string> => {
    const problems =
      why === null
        ? []
        : verdict === 'newer'
          ? [rowError(versionKey, `${why.zh}。确需按表格覆盖的，请清空版本。`, `${why.en}. To overwrite it, clear the version.`)]
          : [(verdict === 'added' ? rowWarning : rowError)(null, why.zh, why.en)]
    if (verdict === 'changed' && rows[index]?.version === undefined)
      problems.push(
        rowWarning(null, `将覆盖本单位的同名记录。${duplicateHint.zh}`, `This overwrites the entry of that name. ${duplicateHint.en}`),
      )
    problems.push(...Object.keys(richer).map(poorerValueWarning))
    return { outcome: outcomes[verdict], problems, display: richer, ...(entryId === undefined ? {} : { undo: entryId }) }
  })
}

const changedSince = { zh: '该记录在导入后已被修改，未撤销。', en: 'The entry was changed after the import, so it stays.' }

const inUse = { zh: '该记录已用于业务办理，未撤销。', en: 'A case refers to the entry, so it stays.' }

/** Lists the entries that an import added and that a case is about. */
async function listUsedEntries(ctx: Context, importId: string, entryIds: readonly string[]): Promise<Set<string>> {
  const rows = await ctx.query(sql<{ id: string }>`
    select id from registers.entry e where id = any(${entryIds}::uuid[]) and batch_id = ${importId} and version = 0
      and exists (select from cases.case where about_id = e.id)`)
  return new Set(rows.map(({ id }) => id))
}

/** The undo data of a row is the id of its entry. */
export const registersImport: ImportDefinition<RegisterRow, string> = {
  format(variant) {
    const register = findRegister(variant ?? '')
    if (register === undefined)
      throw validationError('INVALID', 'query.variant', '请选择台账类型，如 equipment。', 'Choose a register, such as equipment.')
    const name = nameField(register)
    return {
      fields: [
        ...Object.entries(register.fields).map(toImportField),
        ...(Object.values(register.fields).some(hasCoordinates) ? [systemField] : []),
        ...commonFields,
      ],
      parse: (row) => parse(register, row),
      keyOf: (row) =>
        JSON.stringify([row.unit, row.answers[name], ...(register.namesakesBy === undefined ? [] : [row.answers[register.namesakesBy]])]),
      duplicateHint,
    }
  },
  authorize: (ctx, { node, variant }) => void registerToKeep(ctx, node, variant ?? ''),
  preview: async (ctx, run, rows) => (await putRows(ctx, run, rows, true)).map(({ undo: _undo, ...result }) => result),
  apply: (ctx, run, rows) => putRows(ctx, run, rows, false),
  async undo(ctx, { id, node, variant, services }, entryIds) {
    const used = await listUsedEntries(ctx, id, entryIds)
    const unused = entryIds.filter((entryId) => !used.has(entryId))
    const { undone } = await undoRegisterRows(ctx, services, node, registerToKeep(ctx, node, variant ?? ''), id, unused)
    return entryIds.map((entryId) => (undone.has(entryId) ? null : used.has(entryId) ? inUse : changedSince))
  },
}
