/** The released readings of the deprecated `putRosterSheet` and `putNationalRoster`. New spellings belong in the roster import. */
import type { NationalItem } from '#contract/membership/national'
import type { Vocabulary } from '#contract/vocabulary'
import { parseDateText, toHalfWidth } from '#procedures'
import { isDay } from '#rules'
import { dateItems, vocabularies } from './itemTypes.ts'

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
export function parseReleasedCell(item: NationalItem, text: string): string | undefined {
  if (text === '') return ''
  const codes = vocabularies[item]
  if (codes !== undefined) return parseCode(item, codes, text)
  if ((dateItems.has(item) || item === 'phone' || item === 'landline') && emptyPlaceholder.test(toHalfWidth(text))) return ''
  // Excel drops the leading zero of an area code.
  if (item === 'landline') return /^(?![48]00)(10\d{8}|[2-9]\d{9,10})$/.test(text) ? `0${text}` : text
  // Five digits are always Excel's day count here; the fraction tells the date reader so.
  if (dateItems.has(item)) return [parseDateText(/^\d{5}$/.test(toHalfWidth(text)) ? `${text}.0` : text)].find(isDay)
  if (item === 'identityNumber') return toHalfWidth(text).replace(/^'/, '').toUpperCase()
  if (item === 'phone') return /^(?:\+?86)?(1\d\d[\d*]{4}\d{4})$/.exec(toHalfWidth(text).replaceAll('-', ''))?.[1]
  // Two-character names are often padded with spaces to align with three-character names.
  return item === 'name' ? text.normalize('NFC').replaceAll(/(?<=\p{Script=Han})\s+(?=\p{Script=Han})/gu, '') : text
}
