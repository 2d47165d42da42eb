/** Parses national roster fields from spreadsheet cells into stored values, and formats them for display. */
import { educations, ethnicities } from '#contract/codes'
import { genders, memberships, stages } from '#contract/directory/members'
import { type NationalItem, nationalItems } from '#contract/membership/national'
import { type Vocabulary, vocabulary } from '#contract/vocabulary'
import { type LocalizedText, validationError } from '#platform'
import { parseDateText, toHalfWidth } from '#procedures'
import { checkIdentityNumber, isDay, maskIdentity, maskPhone } from '#rules'

/** Normalized values: codes, dates as YYYY-MM-DD, and '' for an empty cell. */
export type RosterValues = Record<NationalItem, string>

export interface SheetRow {
  line: number
  /** The fields that have a column. A value that cannot be parsed keeps its original text, and `unread` lists its field. */
  values: Partial<RosterValues>
  unread: NationalItem[]
}

const yesNo = vocabulary({ yes: { zh: '是', en: 'Yes' }, no: { zh: '否', en: 'No' } })

const vocabularies: Partial<Record<NationalItem, Vocabulary>> = {
  gender: genders,
  ethnicity: ethnicities,
  education: educations,
  stage: stages,
  membership: memberships,
  isLost: yesNo,
  isAway: yesNo,
}

/** Everyday synonyms, and the names of ethnic groups in older lists. */
const synonyms: Partial<Record<NationalItem, Readonly<Record<string, string>>>> = {
  gender: { 男性: '1', 女性: '2' },
  ethnicity: { 崩龙: '46', 毛难: '36', 僮: '08', 佧佤: '21' },
  education: {
    博士: '11',
    硕士: '14',
    研究生: '14',
    大学: '21',
    本科: '21',
    大专: '31',
    专科: '31',
    中专: '41',
    职高: '44',
    技校: '47',
    高中: '61',
    文盲: '90',
  },
  stage: { 正式: 'FULL', 中共党员: 'FULL', 预备: 'PROBATIONARY', 中共预备党员: 'PROBATIONARY' },
  isLost: { 1: 'yes', 0: 'no' },
  isAway: { 1: 'yes', 0: 'no' },
}

export const dateItems: ReadonlySet<NationalItem> = new Set(['bornOn', 'joinedOn', 'fullMemberOn', 'lostContactSince'] as const)

/** Parses a code or its label. For example, 彝族, 彝, 07, 7 and “07 彝族” give the same code. */
function parseCode(item: NationalItem, codes: Vocabulary, text: string): string | undefined {
  const [, digits = '', word = ''] = /^(\d*)[-.、:|]?(.*)$/.exec(toHalfWidth(text)) ?? []
  const normalize = (label: string) => label.replace(/(族|毕业)$/, '').toLowerCase()
  const others = new Map(Object.entries(synonyms[item] ?? {}))
  if (word !== '')
    return (
      codes.find((code) =>
        [codes.words[code]?.zh, codes.words[code]?.en].some((label = '') => normalize(toHalfWidth(label)) === normalize(word)),
      ) ?? others.get(normalize(word))
    )
  // The second digit of an education code says whether the education was completed.
  if (item === 'education' && /^[1-9]\d$/.test(digits)) return digits
  return [digits, `0${digits}`].find((code) => codes.includes(code)) ?? others.get(digits)
}

/** Placeholders that users type for a missing date or phone number. */
const emptyPlaceholder = /^(无|暂无|没有|n\/a|[-—–/\\]+)$/i

/** Parses one cell. Returns undefined if the text is not valid for the field. */
export function parseCell(item: NationalItem, text: string): string | undefined {
  if (text === '') return ''
  const codes = vocabularies[item]
  if (codes !== undefined) return parseCode(item, codes, text)
  if ((dateItems.has(item) || item === 'phone' || item === 'landline') && emptyPlaceholder.test(toHalfWidth(text))) return ''
  // Excel drops the leading zero of an area code.
  if (item === 'landline') return /^(?![48]00)(10\d{8}|[2-9]\d{9,10})$/.test(text) ? `0${text}` : text
  if (dateItems.has(item)) return [parseDateText(text)].find(isDay)
  if (item === 'identityNumber') return toHalfWidth(text).replace(/^'/, '').toUpperCase()
  if (item === 'phone') return /^(?:\+?86)?(1\d\d[\d*]{4}\d{4})$/.exec(toHalfWidth(text).replaceAll('-', ''))?.[1]
  // Two-character names are often padded with spaces to align with three-character names.
  return item === 'name' ? text.normalize('NFC').replaceAll(/(?<=\p{Script=Han})\s+(?=\p{Script=Han})/gu, '') : text
}

/** Parses the rows of an uploaded spreadsheet. @throws DomainError INVALID if the name or identity number column is missing */
export function parseRosterSheet({
  items,
  rows,
}: {
  items: readonly NationalItem[]
  rows: readonly { line: number; cells: string }[]
}): SheetRow[] {
  if (!items.includes('name') || !items.includes('identityNumber'))
    throw validationError(
      'INVALID',
      'body.items',
      '表格须包含“姓名”和“公民身份号码”两列',
      'the sheet needs columns for name and identity number',
    )
  return rows.map(({ line, cells }) => {
    const texts = cells.split('\t').map((text) => text.trim())
    const read = items.map((item, n) => ({ item, text: texts[n] ?? '', value: parseCell(item, texts[n] ?? '') }))
    return {
      line,
      values: Object.fromEntries(read.map(({ item, text, value }) => [item, value ?? text])),
      unread: read.flatMap(({ item, value }) => (value === undefined ? [item] : [])),
    }
  })
}

/**
 * Returns the reason why an identity number cannot be used for a new member. Numbers ending in 000 are rejected: Excel keeps only 15
 * digits, and one in eleven such damaged numbers still passes the checksum.
 */
export function findIdentityNumberProblem(number: string): LocalizedText | undefined {
  if (/E\+?\d+$|^\d{15}000$/.test(number))
    return {
      zh: '身份证号后三位已被Excel改写。请将该列设为“文本”后重新录入；号码确以000结尾的，请在“党员”中登记。',
      en: 'Excel altered the last three digits of the identity number. Format the column as text and re-enter it. If it does end in 000, register the member manually.',
    }
  if (number.includes('*'))
    return { zh: '身份证号不完整，请填写完整的18位。', en: 'The identity number is masked; enter all 18 characters.' }
  const verdict = checkIdentityNumber(number)
  return verdict.ok ? undefined : verdict.reason
}

/** Formats a value for display: codes become labels, and identity and mobile numbers are masked. */
export function formatItemValue(item: NationalItem, value: string): LocalizedText {
  const codes = vocabularies[item]
  if (codes?.includes(value) === true) return codes.words[value] ?? { zh: value, en: value }
  const text = item === 'identityNumber' && !value.includes('E+') ? maskIdentity(value) : item === 'phone' ? maskPhone(value) : value
  return { zh: text, en: text }
}

export const formatItemNames = (items: readonly NationalItem[]): LocalizedText => ({
  zh: items.map((item) => nationalItems.words[item].zh).join('、'),
  en: items.map((item) => nationalItems.words[item].en).join(', '),
})
