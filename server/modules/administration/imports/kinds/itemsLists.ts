/** Reads the cells of a service item that hold a list: documents, conditions and legal bases. */
import { compact, withArabicDigits } from '../spreadsheet/cells.ts'

/** The keys of the columns that hold a list. */
export const listKeys = ['papers', 'conditions', 'basis'] as const
export type ListKey = (typeof listKeys)[number]

const numeral = String.raw`(?:\d{1,2}|[一二三四五六七八九十]{1,3})`
const numbering = new RegExp(String.raw`[(（]${numeral}[)）][.、．]?|(?<!\d)${numeral}[.、．)）]|[①-⒛㈠-㈩●•■◆][.、．]?`, 'g')
const onlyNumeral = new RegExp(`^[(（]${numeral}[)）]$`)
const brackets = /[(（](?:[^(（)）]|[(（][^(（)）]{0,50}[)）]){0,200}[)）]|《[^《》]{0,200}》/g

/** Overwrites bracketed text, whose punctuation separates no entries. Offsets stay the same. */
const maskBrackets = (text: string) => text.replaceAll(brackets, (part) => (onlyNumeral.test(part) ? part : '_'.repeat(part.length)))

/** Splits after each separator outside brackets. */
function splitAfter(text: string, separators: RegExp): string[] {
  const starts = [0, ...Array.from(maskBrackets(text).matchAll(separators), ({ index }) => index + 1)]
  return starts.map((start, n) => text.slice(start, starts[n + 1])).filter((part) => part.trim() !== '')
}

/** Joins each part that continues the part before it. */
function joinParts(parts: readonly string[], continues: (before: string, part: string) => boolean): string[] {
  const joined: string[] = []
  for (const [n, part] of parts.entries()) joined.push(n > 0 && continues(parts[n - 1] ?? '', part) ? `${joined.pop()}${part}` : part)
  return joined
}

/**
 * Splits at numbering. A number after a word or before a digit must fit the sequence, because 2.5寸 may be a decimal.
 * @returns the text before the first number, then the text after each
 */
function splitAtNumbers(text: string): string[] {
  const marks = Array.from(maskBrackets(text).matchAll(numbering)).flatMap(({ 0: mark, index }) => {
    const [before, end] = [text.slice(Math.max(0, index - 2), index), index + mark.length]
    if (/(第|附件|附表)$/.test(before)) return []
    const plain = withArabicDigits(compact(mark))
    const isAfterWord = /[^\s。，,;；:：]$/.test(before)
    const isBeforeDigit = /^(\d+[.、．]\d|[一二三四]、[二三四五][级类等])/.test(text.slice(index, end + 2))
    const isCertain = /[①-⒛㈠-㈩●•■◆]/.test(mark) || !(isAfterWord || isBeforeDigit)
    const style = compact(mark)
      .replace(/\d+/, '1')
      .replace(/\p{Script=Han}+/u, '一')
    return { index, end, number: Number(plain.replaceAll(/\D/g, '')), style, isAfterWord, isBeforeDigit, isCertain }
  })
  if (!marks.some(({ isCertain }) => isCertain)) return [text]
  const accepted: typeof marks = []
  for (const [n, mark] of marks.entries()) {
    const [last, next] = [accepted.at(-1), marks[n + 1]]
    const isInSequence = mark.number === (last?.number ?? 0) + 1 && next?.number !== mark.number
    const fitsAfterWord = mark.style === last?.style && (!mark.isBeforeDigit || next?.number === mark.number + 1)
    if (mark.isCertain || (isInSequence && (!mark.isAfterWord || fitsAfterWord))) accepted.push(mark)
  }
  return [0, ...accepted.map(({ end }) => end)].map((start, n) => text.slice(start, accepted[n]?.index))
}

/** Trims the lines, and removes the line breaks inside brackets and after a linking word. */
const unwrap = (text: string) =>
  text
    .split('\n')
    .flatMap((line) => line.trim() || [])
    .join('\n')
    .replaceAll(brackets, (part) => part.replaceAll('\n', ''))
    .replaceAll(/(?<=[及或和])\n/g, '')

const paperRemark = /^\s*(原件|复印件|副本|电子版|纸质|一式|加盖|包括|[或及并且需须含由]|应当?提|各?[\d一二两三四五]+[份张页])/
const titleEnd = /(法典?|[条款项号)）]|条例|规[定则程范]|细则|决定|意见|通知|方案|清单)[、，,]$/

/** Splits a cell that has no stronger separator than commas. Clauses that depend on each other stay together. */
function splitAtCommas(text: string, key: ListKey): string[] {
  if (key === 'conditions') return /[的或但且除如若可因]|其中|[时后者][，,]|\d,\d/.test(text) ? [text] : splitAfter(text, /[，,]/g)
  return joinParts(splitAfter(text, /[、，]|(?<!\d),/g), (before, part) =>
    key === 'papers' ? /([的时]|第\d{1,3}).$/.test(before) || paperRemark.test(part) : !titleEnd.test(before) || /^\s*第/.test(part),
  )
}

/**
 * Splits at numbering, or else at line breaks and semicolons, or else at commas.
 * @returns `isDoubtful` if a line break or comma could also be read the other way
 */
export function splitList(cell: string, key: ListKey): { entries: string[]; isDoubtful: boolean } {
  const text = unwrap(cell)
  const [start = '', ...numbered] = splitAtNumbers(text).map((part) => part.trim())
  let parts = splitAfter(start, /[\n;；]/g)
  let isDoubtful = /[;；]./s.test(maskBrackets(start)) && /[^;；。]\n/.test(start)
  if (numbered.length > 0) {
    parts = [...parts, ...numbered.flatMap((part) => splitAfter(part, /(?<=[;；。])\n|\n(?=[^\n:：]{1,20}[:：])/g))]
    isDoubtful = start !== '' || numbered.some((part) => /[\n;；:：]./.test(maskBrackets(part)))
  } else if (parts.length === 1) {
    parts = splitAtCommas(start, key)
    isDoubtful = key !== 'basis' && parts.length > 1 && /[，,]/.test(maskBrackets(start))
  }
  const entries = parts.flatMap(
    (part) =>
      part
        .replaceAll('\n', '')
        .trim()
        .replace(/[。，,、;；]{1,3}$/, '')
        .trim() || [],
  )
  return { entries: [...new Set(entries)], isDoubtful }
}

const generalWords =
  /法律|法规|规章|政策|文件|规定|法定|条件|要求|标准|形式|材料|资料|相关|有关|相应|其[他它]|国家|上级|现行|符合|满足|具备|申请人?|受理|办理|提[供交]|所需|窗口|现场|部门|视?情况|齐全|真实|有效|执行|[按依参][照据]?|根据|[的及和等且]|\P{L}/gu

/** Checks whether an entry names nothing in particular, as 相关法律法规 and 符合法定条件 do. */
export const isVagueEntry = (entry: string): boolean => entry.replaceAll(generalWords, '') === ''

/** Checks whether a cell says that its list is empty: 无, 无需提交材料. */
export const saysNone = (text: string): boolean =>
  /^(无[需须]?|不需要?|免)(提[交供])?(任何)?(申请|特殊)?(材料|资料|条件|要求|限制)?。?$/.test(compact(text))

/** Removes the end that marks a list as incomplete: 等, 等材料, 及相关法规 or an ellipsis. */
export const withoutEtCetera = (text: string): string =>
  text.replace(/(?:(?<![平中高同相])等|[及和](?=相关|有关|其他)|…|\.{3})([^等]{0,12})$/, (end, rest: string) =>
    isVagueEntry(rest) ? '' : end,
  )

const article = String.raw`第[^条\s]{1,8}条(?:第[^条款项\s]{1,5}[款项]){0,2}`
const details = String.raw`\s{0,9}([(（][^)）《]{0,100}[)）])?\s{0,9}(${article}(?:[、，,和及]${article}){0,30})?`
const plainTitle = String.raw`\p{Script=Han}{1,60}(?:法典?|条例|规定|细则|规则|规程|规范|决定|意见|通知|方案|清单)`
const documentNumber = String.raw`\p{Script=Han}{1,20}(?:[〔\[【(（]\d{4}[〕\]】)）]|令)第?\d{1,4}号`
const boundary = String.raw`[\s;；。，,、:：①-⑳]`
const citation = new RegExp(
  `《([^《》]+)》${details}|(?<=^|${boundary}|[》)）])(${documentNumber}|${plainTitle})${details}(?=$|《|${boundary})`,
  'gu',
)

/** Extracts titles, document numbers and articles. @returns as `unused` the other text, which is mostly the wording of an article */
export function parseBasis(cell: string): { basis: string[]; unused: string[]; isDoubtful?: boolean } {
  if (!/《[^《》]+》/.test(cell)) {
    const { entries, isDoubtful } = splitList(cell, 'basis')
    return { basis: entries, unused: [], isDoubtful }
  }
  const text = splitAtNumbers(unwrap(cell)).join('\n')
  const [basis, unused] = [new Set<string>(), [] as string[]]
  let [end, isQuoting] = [0, false]
  const skip = (part: string) => {
    if (!/\p{L}{2}/u.test(part)) return
    unused.push(part.trim())
    isQuoting = true
  }
  for (const match of text.matchAll(citation)) {
    const isMarked = match[1] !== undefined
    const [title = '', note = '', articles = ''] = match.slice(isMarked ? 1 : 4)
    skip(text.slice(end, match.index))
    end = match.index + match[0].length
    // The wording of an article can end like a title: 遵守防疫规定.
    const isWording =
      /应当|不得|必须|符合|违反|[依按]照|^本(法|条例|办法)/.test(title) || (isQuoting && articles === '' && !title.endsWith('号'))
    if (!isMarked && isWording) {
      skip(match[0])
      continue
    }
    const number = note.includes('号') ? note : ''
    if (number === '') skip(note)
    basis.add(`${title} ${number}${articles}`.trim())
    isQuoting = false
  }
  skip(text.slice(end))
  return { basis: [...basis], unused }
}
