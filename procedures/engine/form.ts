/** Form logic: which fields are visible, and validation with one message per error. Shared by the phone, console, PDFs and server. */
import { checkIdentityNumber, isDay, type LocalizedText } from '#rules'
import { type CompiledCondition, isConditionTrue, evaluateExpression } from './compiledCondition.ts'
import { isSimplePolygon, isOutline, metresBetween, isSpot, maxOutlineCorners } from './geometry.ts'
import { hasExactStringKeys, isPerson } from './person.ts'
import { type Attached, type Chosen, type Field, type Form, type Member, type Person, type Procedure, say } from './procedure.ts'

export type Answers = Readonly<Record<string, unknown>>

const maxLengths = { answer: 2000, article: 20_000 }

/** Calculates the age in full years on a day, from the birth date in the identity number. Source: GB 11643-1999. */
export function ageOn(identityNumber: string, day: string): number {
  const born = `${identityNumber.slice(6, 10)}-${identityNumber.slice(10, 12)}-${identityNumber.slice(12, 14)}`
  return Number(day.slice(0, 4)) - Number(born.slice(0, 4)) - (day.slice(5) < born.slice(5) ? 1 : 0)
}

/** Checks whether the system supplies the field's value, so that the user is not asked. */
export const isDerivedField = ({ ageOf, reckoned, brought }: Pick<Field<unknown>, 'ageOf' | 'reckoned' | 'brought'>): boolean =>
  (ageOf ?? reckoned ?? brought) !== undefined

/** Returns the fields to ask, given the answers so far. The answer to a hidden field is ignored in the conditions of later fields. */
export function getVisibleFields(form: Form<CompiledCondition>, answers: Answers): [key: string, field: Field<CompiledCondition>][] {
  const effectiveAnswers: Record<string, unknown> = { ...answers }
  return Object.entries(form).filter(([key, field]) => {
    if (isDerivedField(field)) return false
    const isAsked = field.when === undefined || isConditionTrue(field.when, effectiveAnswers)
    if (!isAsked) delete effectiveAnswers[key]
    return isAsked
  })
}

export const isChosen = (value: unknown): value is Chosen => hasExactStringKeys(value, 'entryId', 'name', 'organisationId')
/** Checks for a bilingual text. A module may supply one for a `brought` text field. */
export const isLocalizedText = (value: unknown): value is LocalizedText => hasExactStringKeys(value, 'zh', 'en')
export const isMember = (value: unknown): value is Member => hasExactStringKeys(value, 'memberId', 'name')

/** Returns the answers that refer to a member. */
export const getMemberAnswers = (answers: Answers): [field: string, member: Member][] =>
  Object.entries(answers).flatMap(([field, value]): [string, Member][] => (isMember(value) ? [[field, value]] : []))

const maxFileNameLength = 200
const isAttached = (value: unknown): value is Attached =>
  hasExactStringKeys(value, 'fileId', 'name', 'mediaType') && (value as Attached).name.length <= maxFileNameLength
/** Maximum number of files in one answer. */
export const attachmentLimits = { files: 9, pages: 100 }

/** Returns all files attached to the answers. */
export const getAttachedFiles = (answers: Answers): Attached[] =>
  Object.values(answers).flatMap((value) => (Array.isArray(value) ? (value as unknown[]).filter(isAttached) : []))

/** Returns the answers that refer to an existing record. */
export const getChosenRecords = (answers: Answers): [field: string, chosen: Chosen][] =>
  Object.entries(answers).flatMap(([field, value]): [string, Chosen][] => (isChosen(value) ? [[field, value]] : []))

/** Returns a case's title: the answer to the first `listed` text field of the opening form, or else the procedure's name. */
export function getCaseTitle(
  { forms, opens, words }: Pick<Procedure<CompiledCondition>, 'forms' | 'opens' | 'words'>,
  answers: Answers,
): string {
  const [key = ''] = Object.entries(forms[opens.form] ?? {}).find(([, { listed, type }]) => listed === true && type === 'text') ?? []
  return typeof answers[key] === 'string' ? answers[key] : words.zh
}

/** Merges form submissions, given oldest first, into the latest answer per field. A resubmitted form replaces all its earlier answers. */
export function mergeSubmissions(submissions: readonly { form: Form<unknown>; answers: Answers }[]): Answers {
  let merged: Answers = {}
  for (const { form, answers } of submissions)
    merged = { ...Object.fromEntries(Object.entries(merged).filter(([key]) => !Object.hasOwn(form, key))), ...answers }
  return merged
}

const removeSpaces = (text: string): string => text.replaceAll(/\s/g, '')

/** Returns only the non-empty answers to visible fields. Telephone numbers lose their spaces. */
export const pickVisibleAnswers = (form: Form<CompiledCondition>, answers: Answers): Record<string, unknown> =>
  Object.fromEntries(
    getVisibleFields(form, answers).flatMap(([key, { telephone }]): [string, unknown][] => {
      const value = answers[key]
      return isEmpty(value) ? [] : [[key, telephone === true && typeof value === 'string' ? removeSpaces(value) : value]]
    }),
  )

/**
 * Returns the answers to visible fields plus derived values.
 * @param day submission date, YYYY-MM-DD
 * @param brought values supplied by the platform
 */
export function withDerivedAnswers(form: Form<CompiledCondition>, answers: Answers, day: string, brought: Answers = {}): Answers {
  const all = { ...pickVisibleAnswers(form, answers), ...brought }
  for (const [key, { ageOf, reckoned }] of Object.entries(form)) {
    const person = ageOf === undefined ? undefined : all[ageOf]
    if (isPerson(person)) all[key] = ageOn(person.identityNumber, day)
    const number = reckoned === undefined ? undefined : evaluateExpression(reckoned, { answers: all })
    if (typeof number === 'number' && Number.isFinite(number)) all[key] = Math.round(number * 10) / 10
  }
  return all
}

export const isEmpty = (value: unknown): boolean =>
  value === undefined ||
  value === null ||
  (typeof value === 'string' && value.trim() === '') ||
  (Array.isArray(value) && value.length === 0)

/** Context of a submission. Without `today`, dates are not checked for being in the past or future. */
interface ValidationContext {
  /** YYYY-MM-DD. */
  today?: string | undefined
  /** True for office staff. They may record a request afterwards, so `notBefore` does not apply to them. */
  byOffice?: boolean
}

/** Validates one answer. Returns the error message, or undefined if it is valid. */
export function validateAnswer(
  key: string,
  field: Field<CompiledCondition>,
  answers: Answers,
  context: ValidationContext = {},
): LocalizedText | undefined {
  const { words, short = words, optional, must } = field
  const value = answers[key]
  if (isEmpty(value)) return optional === true ? undefined : say(`请填写：${short.zh}`, `Required: ${short.en}`)
  const fault = validateFormat(field, value) ?? validateDateTiming(field, value as string, context)
  return fault ?? (must !== undefined && evaluateExpression(must.hold, { answers }) === false ? must.says : undefined)
}

function validateDateTiming(
  { words, short = words, notBefore, lies }: Field<CompiledCondition>,
  day: string,
  { today, byOffice }: ValidationContext,
) {
  if (today === undefined) return undefined
  if ((lies === 'ahead' || (notBefore === 'today' && byOffice !== true)) && day < today)
    return say(`“${short.zh}”不能早于今天`, `“${short.en}” must be today or later`)
  if (lies === 'back' && day > today) return say(`“${short.zh}”不能晚于今天`, `“${short.en}” must be today or earlier`)
  return undefined
}

/** Returns the maximum length of a text field, in characters. */
export const getMaxTextLength = ({ long }: { long?: true | undefined }): number => maxLengths[long === true ? 'article' : 'answer']

function validateFormat(field: Field<CompiledCondition>, value: unknown): LocalizedText | undefined {
  const { words, short = words, type, long, telephone, options = {} } = field
  if (type === 'person') return isPerson(value) ? validatePerson(value) : say('请填写姓名和身份证号', 'Enter the name and ID number')
  if (type === 'files') {
    const maxFiles = attachmentLimits[field.pages === true ? 'pages' : 'files']
    const isValid = Array.isArray(value) && value.length <= maxFiles && value.every(isAttached)
    if (isValid && field.photos === true && !value.every(({ mediaType }) => mediaType.startsWith('image/')))
      return say('请上传图片', 'Upload pictures only')
    return isValid ? undefined : say(`最多${maxFiles}个文件，请重新上传`, `Upload no more than ${maxFiles} files`)
  }
  if (type === 'spot')
    return isSpot(value)
      ? undefined
      : say(
          '请在地图上选点，或输入经度、纬度，如 101.52, 25.05',
          'Select a point on the map or enter longitude and latitude, e.g. 101.52, 25.05',
        )
  if (type === 'outline') return validateOutline(value)
  if (type === 'own') return undefined
  if (type === 'table') return validateTable(field, value)
  if (type === 'entry') return isChosen(value) ? undefined : say('请从列表中选择', 'Choose from the list')
  if (type === 'member') return isMember(value) ? undefined : say('请从名单中选择', 'Choose from the list')
  if (type === 'number' || type === 'money') return validateNumber(field, value)
  if (type === 'yes/no') return typeof value === 'boolean' ? undefined : say('请选择“是”或“否”', 'Choose yes or no')
  if (type === 'some of' || type === 'one of') {
    const chosen = type === 'one of' ? [value] : Array.isArray(value) ? (value as unknown[]) : [undefined]
    const isValid = chosen.every((one) => typeof one === 'string' && Object.hasOwn(options, one))
    return isValid ? undefined : say('请从列表中选择', 'Choose from the list')
  }
  if (typeof value !== 'string') return say(`请填写“${short.zh}”`, `Fill in “${short.en}”`)
  if (type === 'day')
    return isDay(value) && value >= '1900' && value < '2200' ? undefined : say('请填写日期，如2026-03-31', 'Enter a date, e.g. 2026-03-31')
  if (type === 'year') return /^(19|20|21)\d\d$/.test(value) ? undefined : say('请填写年份，如2026', 'Enter a year, e.g. 2026')
  if (type === 'account')
    return /^\d{12,19}$/.test(value) ? undefined : say('账号应为12至19位数字', 'Account number must be 12 to 19 digits')
  if (telephone === true && !/^\d[\d-]{1,18}\d$/.test(removeSpaces(value)))
    return say('电话应为 3 至 20 位数字或短横线，如 0873-5221234', 'Phone number must be 3 to 20 digits or hyphens, e.g. 0873-5221234')
  const max = getMaxTextLength({ long })
  return value.length <= max ? undefined : say(`最多${max}个字`, `At most ${max} characters`)
}

/** Maximum number of rows in the answer to a table field. */
export const maxTableRows = 100

const isRowList = (value: unknown): value is Answers[] =>
  Array.isArray(value) && value.every((row) => typeof row === 'object' && row !== null && !Array.isArray(row))

function validateTable({ columns = {} }: Field<CompiledCondition>, rows: unknown): LocalizedText | undefined {
  if (!isRowList(rows) || rows.length > maxTableRows) return say(`最多${maxTableRows}行`, `At most ${maxTableRows} rows`)
  for (const [index, row] of rows.entries())
    for (const [key, column] of Object.entries(columns)) {
      const fault = validateAnswer(key, column, row)
      if (fault === undefined) continue
      const { zh, en } = column.words
      return isEmpty(row[key]) || fault.zh.includes(`“${zh}”`)
        ? say(`第${index + 1}行${fault.zh}`, `Row ${index + 1}. ${fault.en}`)
        : say(`第${index + 1}行“${zh}”：${fault.zh}`, `Row ${index + 1}, “${en}”: ${fault.en}`)
    }
  return undefined
}

const maxOutlineMetres = 50_000
/** Ten billion yuan, in 分. */
const maxMoney = 1e12

function validateNumber(field: Field<CompiledCondition>, value: unknown): LocalizedText | undefined {
  const { words, short = words, type, between, fractions } = field
  const isNumber = typeof value === 'number' && Number.isFinite(value) && value >= 0
  if (!isNumber || (type === 'money' && !Number.isInteger(value))) return say(`“${short.zh}”应为数字`, `“${short.en}” must be a number`)
  if (type === 'money' && value > maxMoney) return say('金额超出上限，请核对', 'Amount exceeds the limit')
  if (between === undefined) return undefined
  const [min, max] = between
  if (value >= min && value <= max && (fractions === true || Number.isInteger(value))) return undefined
  return fractions === true
    ? say(`请输入${min}至${max}之间的数字`, `Enter a number from ${min} to ${max}`)
    : say(`请输入${min}至${max}之间的整数`, `Enter a whole number from ${min} to ${max}`)
}

function validateOutline(value: unknown): LocalizedText | undefined {
  if (!isOutline(value))
    return say(
      `边界须有3至${maxOutlineCorners}个点，经度在前、纬度在后`,
      `The boundary needs 3 to ${maxOutlineCorners} points, longitude first`,
    )
  if (value.some((corner) => metresBetween(corner, value[0] ?? corner) > maxOutlineMetres))
    return say('网格跨度不能超过50公里', 'A grid cannot exceed 50 km across')
  return isSimplePolygon(value)
    ? undefined
    : say('边界须闭合且不能交叉，请按顺序选点', 'The boundary must enclose an area without crossing itself. Add points in order')
}

function validatePerson({ name, identityNumber, phone }: Person): LocalizedText | undefined {
  if (name.trim() === '' || name.length > 60) return say('请填写姓名', 'Enter the name')
  const verdict = checkIdentityNumber(identityNumber)
  if (!verdict.ok) return verdict.reason
  return phone === '' || /^1\d{10}$/.test(phone) ? undefined : say('请输入11位手机号（选填）', 'Enter an 11-digit mobile number (optional)')
}

/** Returns the JSON shape that an invalid answer should have, unless it has it. Text from a spreadsheet cell counts as well-formed. */
function findExpectedShape(type: Field<unknown>['type'], value: unknown): string | undefined {
  const isText = typeof value === 'string'
  const isFileList = Array.isArray(value) && value.every((file) => hasExactStringKeys(file, 'fileId', 'name', 'mediaType'))
  const shapes: Partial<Record<typeof type, [shape: string, isWellFormed: boolean]>> = {
    files: ['[{ fileId, name, mediaType }]', isFileList],
    person: ['{ name, identityNumber, phone }', isPerson(value)],
    entry: ['{ entryId, name, organisationId }', isChosen(value)],
    member: ['{ memberId, name }', isText && !/^[\da-f-]{36}$/.test(value)],
    spot: ['[longitude, latitude]', isText || Array.isArray(value)],
    outline: ['[[longitude, latitude], …]', isText || Array.isArray(value)],
    number: ['number', isText || typeof value === 'number'],
    money: ['number', isText || typeof value === 'number'],
    'yes/no': ['true | false', isText && !['true', 'false'].includes(value)],
    table: ['[{ column: answer }]', isRowList(value)],
    'some of': ['string[]', Array.isArray(value)],
  }
  const [shape, isWellFormed] = shapes[type] ?? ['string', isText]
  return isWellFormed ? undefined : shape
}

/** Gives API clients a more exact cause than `validateFormat`. It is separate so that the phone does not download these texts. */
function explainFormatError({ type, words, short = words }: Field<CompiledCondition>, value: unknown): LocalizedText | undefined {
  const shape = findExpectedShape(type, value)
  if (shape !== undefined) return say(`“${short.zh}”的数据格式应为 ${shape}`, `“${short.en}” must have the shape ${shape}`)
  if (type === 'files' && !(value as unknown[]).every(isAttached))
    return say(`文件名最多${maxFileNameLength}个字`, `A file name can have at most ${maxFileNameLength} characters`)
  if (typeof value !== 'number') return undefined
  if (value < 0) return say(`“${short.zh}”不能为负数`, `“${short.en}” cannot be negative`)
  if (type === 'money' && !Number.isInteger(value))
    return say(`“${short.zh}”应为以分为单位的整数`, `“${short.en}” must be a whole number of fen`)
  return undefined
}

/**
 * Returns the first validation error in a form and its field.
 * @param before answers to earlier forms
 */
export function findViolation(
  form: Form<CompiledCondition>,
  answers: Answers,
  context: ValidationContext = {},
  before: Answers = {},
): { key: string; sentence: LocalizedText } | undefined {
  const earlier = Object.fromEntries(Object.entries(before).filter(([key]) => !Object.hasOwn(form, key)))
  const unknown = Object.keys(answers).find((key) => !Object.hasOwn(form, key))
  if (unknown !== undefined) return { key: unknown, sentence: say(`表单中无“${unknown}”字段`, `Unknown form field “${unknown}”`) }
  // Check types first, because conditions assume well-formed answers.
  for (const [key, field] of Object.entries(form)) {
    const sentence = isEmpty(answers[key]) ? undefined : validateFormat(field, answers[key])
    if (sentence !== undefined) return { key, sentence: explainFormatError(field, answers[key]) ?? sentence }
  }
  for (const [key, field] of getVisibleFields(form, answers)) {
    const sentence = validateAnswer(key, field, { ...earlier, ...answers }, context)
    if (sentence !== undefined) return { key, sentence }
  }
  return undefined
}
