/** How question banks write numbers, headings, labels, blanks and keys. Every pattern takes linear time. */
import { compact } from '../spreadsheet/cells.ts'

const typeNames =
  '单项选择|多项选择|不定项选择|不定项|单选|多选|选择|判断|是非|填空|简答|问答|论述|名词解释|案例分析|材料分析|辨析|计算|匹配|连线|排序'
const ordinal = String.raw`(?:[第(]?[一二三四五六七八九十\dIVX]{1,4}(?:部分|大题|[章节)])?[、.:]?)?`
const typeHeading = new RegExp(`^${ordinal}[【[(]?(${typeNames})(?:对错|正误)?(题)?(?:库|部分)?[】\\])]?($|[(:,。共每\\d].*)`)
const leadingType = new RegExp(`^(?:[(（【[](${typeNames})题?(?:[,， ]{1,2}[\\d.]{1,4} ?分)?[)）】\\]]|(${typeNames})题?[:：])`)
const trailingType = new RegExp(`[(（【[](${typeNames})题?[)）】\\]]$`)

/** Returns the type that a section heading such as 一、单选题（每题2分） names. */
export function parseTypeHeading(text: string): string | undefined {
  const heading = compact(text)
  const [, name, suffix, rest = ''] = typeHeading.exec(heading) ?? []
  if (name === undefined) return undefined
  // In 1.判断题：…… the type is the label of one question.
  const isInstruction = /^[第一二三四五六七八九十]/.test(heading) || /每小?[题空]|\d[题道]/.test(rest)
  const isBare = /^[:。]?$/.test(rest) || (!/^\d/.test(heading) && /^\([^()]+\):?$/.test(rest))
  if (/^\d+\.?[【[(]/.test(heading)) return undefined
  return isBare || (isInstruction && (suffix !== undefined || rest.startsWith('('))) ? `${name}题` : undefined
}

/** Takes a label such as 【多选题】 off either end of a stem. */
export function takeTypeLabel(text: string): { type: string | undefined; rest: string } {
  const match = leadingType.exec(text) ?? trailingType.exec(text)
  return match === null ? { type: undefined, rest: text } : { type: `${match[1] ?? match[2]}题`, rest: text.replace(match[0], '').trim() }
}

export interface ItemNumber {
  value: number
  /** `weak` may also be the start of a sentence, as in 2.5米 or 3个月. */
  style: 'plain' | 'bracket' | 'weak'
  rest: string
}

const numberStyles: readonly [ItemNumber['style'], RegExp][] = [
  ['plain', /^[【[]?(?:第 ?(\d{1,5}) ?题|(?:题目|问题|试题|Q|Question) ?(\d{1,5})(?=[\s.．、:：】\]]|$))[】\]]? ?[.．、:：]?/i],
  ['plain', /^(?:(\d{1,5}) ?(?:题 ?[.．、:：]|[.．](?!\d)、?|[.．](?=\d{4} ?年)|、|\t)|[【[](\d{1,5})[】\]][.．、]?)/],
  ['bracket', /^[(（]?(\d{1,3})[)）][.．、]?/],
  ['weak', /^(\d{1,5})[.．,，:：]?/],
]

/** Reads the number at the start of a question or of a point in a list. */
export function parseNumber(text: string): ItemNumber | undefined {
  const start = text.slice(0, 20).replaceAll(/[０-９]/g, (digit) => digit.normalize('NFKC'))
  for (const [style, pattern] of numberStyles) {
    const match = pattern.exec(start)
    if (match !== null) return { value: Number(match[1] ?? match[2]), style, rest: text.slice(match[0].length).trim() }
  }
  return undefined
}

const score = String.raw`[(（【[] ?(?:本题|分值[:：]?)?[\d.]{1,4} ?分 ?[)）】\]]`
/** In 应扣（3分） the points are part of the sentence. */
const scorePattern = new RegExp(`^${score}|(?<![为是扣记得加])${score}$`, 'g')

/** Removes the points that a question had in its paper, such as (1分). */
export const removeScore = (stem: string): string => stem.replaceAll(scorePattern, '').trim()

/** Removes a serial number such as `277.`, but not the start of `7、8月`, `第1题中` or a list of points. */
export function removeSerialNumber(stem: string): string {
  const number = parseNumber(stem)
  if (number?.style !== 'plain' || number.rest === '') return stem
  const isSentence = /^\d+、 ?(?!\d{4} ?年)\d|^(?:19|20)\d\d、\d|^第\d+题\p{L}/u.test(stem)
  return isSentence || (number.value === 1 && /\D2[.．、]\D/.test(stem)) ? stem : number.rest
}

const labelNames = {
  other: '(?:我的|你的|您的|学生|考生)答案|难易程度|难易度|难度|能力水平|分值|分数|得分',
  explanation: '(?:答案|试题|题目)?解析|答案解释|Explanation',
  key: '(?:正确|参考|标准|本题|试题)?答案(?:要点|[是为])?|正确选项|(?:Correct )?Answer',
  topic: '知识点|考点',
  type: '题型',
}
/** These are labels only at the start of a line. */
const leadingNames = { key: '答', explanation: '详解|依据|出处|[改更]正', stem: '题目|题干|问题|问|Question', options: '选项' }
export type Label = keyof typeof labelNames | keyof typeof leadingNames

const labelled = (names: string) => `(?:[【[〖](?:${names})[:：]?[】\\]〗] ?[:：]?|(?:${names}) ?[:：])`
const labels = [...Object.entries(labelNames), ...Object.entries(leadingNames)].map(
  ([label, names]) => [label as Label, new RegExp(`^${labelled(names)}`, 'i')] as const,
)
const keyWithoutColon = new RegExp(`^(?:${labelNames.key})`, 'i')
const innerLabel = new RegExp(
  `(?<=[？?。] ?)答[:：]|(?<=[)）] ?)[改更]正[:：]|[(（【[]?${labelled(`${labelNames.explanation}|${labelNames.key}`)}|(?<=^|\\s)${labelled(`${labelNames.other}|${labelNames.topic}`)}`,
  'gi',
)

/** Reads a label such as 答案： or 【解析】 at the start of a line. */
export function parseLabel(text: string): { label: Label; rest: string } | undefined {
  for (const [label, pattern] of labels) if (pattern.test(text)) return { label, rest: text.replace(pattern, '').trim() }
  const rest = text.replace(keyWithoutColon, '').trim()
  return keyWithoutColon.test(text) && isClosedKey(rest) ? { label: 'key', rest } : undefined
}

/** Cuts a line before each label, as in `D.丁 答案：A 解析：……`. */
export function splitAtLabels(text: string): string[] {
  const cuts = [...text.matchAll(innerLabel)].filter(({ index, 0: label }) => {
    const rest = text.slice(index + label.length, index + label.length + 20).trim()
    // In 请选出正确答案： the word is part of the sentence.
    return (
      index > 0 &&
      (!/^\p{L}{2}/u.test(text.slice(index - 1, index + 1)) ||
        (label.includes('解析')
          ? /[A-J对错确误]/.test(text.charAt(index - 1))
          : /^(?:[A-J]+(?![.．、\w])|[对错√×]$|正确$|错误$)/.test(rest)))
    )
  })
  return [0, ...cuts.map(({ index }) => index)].map((start, n) => {
    const part = text.slice(start, cuts[n]?.index).trim()
    const inner = /^[(（【[](.*)[)）】\]]。?$/.exec(part)?.[1]
    return inner !== undefined && parseLabel(inner) !== undefined ? inner : part
  })
}

/** Returns `A` for true, `B` for false. */
export function parseTruth(text: string): string | undefined {
  const word = compact(text).replaceAll(/[。.()【】]|\uFE0F/g, '')
  if (/^[√✓✔✅]?(对|对的|正确|是|√|✓|✔|✅|∨|v|t|true|y|yes)[√✓✔✅]?$/i.test(word)) return 'A'
  return /^[×✗✘❌]?(错|错的|错误|不对|不正确|否|×|✗|✘|✕|✖|❌|╳|x|f|false|n|no)[×✗✘❌]?$/i.test(word) ? 'B' : undefined
}

/** Returns the letters of a key such as `A、C` or `["a","c"]` as `AC`, or undefined for any other text. */
export function parseKeyLetters(text: string): string | undefined {
  const letters = compact(text).replaceAll(/[,、;|/.。()[\]【】"'和]/g, '')
  return /^[A-J]{1,10}$/i.test(letters) ? letters.toUpperCase().split('').toSorted().join('') : undefined
}

/** Checks for letters, true or false: keys that no further line continues. */
export const isClosedKey = (text: string): boolean => text.length < 40 && (parseKeyLetters(text) ?? parseTruth(text)) !== undefined

/** Checks whether two keys mean the same, however they are written. */
export const isSameKey = (one: string, other: string): boolean =>
  (parseTruth(one) ?? parseKeyLetters(one) ?? one) === (parseTruth(other) ?? parseKeyLetters(other) ?? other)

/** Counts `____` and empty brackets. */
export const countBlanks = (stem: string): number => stem.match(/[_＿]{2,}|[(（]\s*[)）]/g)?.length ?? 0

/** Counts the blanks of a fill-in, which are runs of spaces if it has no others. */
export const countFillInBlanks = (stem: string): number => countBlanks(stem) || (stem.match(/[^\S\n]{2,}|[\t\u3000]/g)?.length ?? 0)

/** Checks whether a text ends with punctuation that may close a sentence. */
export const endsSentence = (text: string): boolean => /[。．.？?！!：:；;)）_]$/.test(text.slice(-1))

/** Joins lines. A Chinese sentence that was wrapped gets no line break. */
export function joinLines(lines: readonly string[]): string {
  const parts = lines.filter((text) => text !== '')
  const joined = parts.map((text, n) => {
    const last = parts[n - 1]?.slice(-1)
    if (last === undefined) return text
    const isPoint = /^(?:[①-⑳]|第.空|第.{1,3}[章节] [^，。]*$|[(（]?[\dA-J一二三四五六七八九十]{1,2}[.．、)）](?![\d。？]))/.test(text)
    return !isPoint && !/[。？！：；?:;]/.test(last) && /[\p{sc=Han}，、。；（）]/u.test(last + text.charAt(0)) ? text : `\n${text}`
  })
  return joined.join('')
}
