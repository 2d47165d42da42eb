/** Reads units of measure, such as 万元, from the headings and notes of a form. Texts are in NFKC. */

export interface Measure {
  /** As written. */
  text: string
  factor: number
  /** Empty for a bare 万. */
  noun: string
}

const factors: Record<string, number> = { 千万: 1e7, 百万: 1e6, 十万: 1e5, 亿: 1e8, 万: 1e4, 千: 1e3, 百: 100 }
const multiple = `(?:${Object.keys(factors).join('|')})`
const noun = '(?:元|人次|场次|件次|人|名|个?百分点|个|件|次|场|户|笔|学时|小时|天|%)'
const synonyms: Record<string, string> = { 名: '人', 场: '次', 场次: '次', 件次: '件', 小时: '学时', 百分点: '%', 个百分点: '%' }
const measurePattern = new RegExp(`^(?:(?:金额|资金|党费|人数)[为:]?)?(?:人民币)?((${multiple})?(${noun})?)(?:人民币)?$`)
const multiplied = new RegExp(`(?<![每\\d十百千])${multiple}${noun}(?![及以])`)
const trailing = new RegExp(`(?:/|单位:)(${multiple}?${noun})$|(${multiplied.source}|%)$`)

/** Returns one spelling for the nouns that count the same thing, such as 人 and 名. */
export const standardNoun = (text: string): string => synonyms[text] ?? text

function readList(list: string): (Measure | undefined)[] {
  return list.split(/[、,;/()。]/).flatMap((item) => {
    if (item === '') return []
    const [, text, times = '', counted = ''] = measurePattern.exec(item) ?? []
    return [text ? { text, factor: factors[times] ?? 1, noun: standardNoun(counted) } : undefined]
  })
}

/** Reads a text that consists only of units, such as 单位:人、万元. */
export function readMeasures(text: string): Measure[] {
  const list = readList(text.replace(/^\(?(?:金额|计量|货币)?单位:?/, ''))
  return list.every((each) => each !== undefined) ? list : []
}

/** Splits a heading such as 党费(万元) or 党费/万元 into its units and the rest. */
export function splitMeasures(heading: string): { rest: string; measures: Measure[] } {
  const measures = heading.startsWith('党费') ? [] : readMeasures(heading)
  if (measures.length > 0) return { rest: '', measures }
  const take = (all: string, text: string) => (measures.length < measures.push(...readMeasures(text)) ? '' : all)
  const rest = heading.replaceAll(/[([【]([^()]{1,30})[)\]】]/g, take).replace(trailing, (all) => take(all, all))
  return { rest, measures }
}

/** Each is tried on the whole text, because a match without a unit must not hide another pattern's match. */
const declarations = [
  /单位(?:均|统一)?[为是]?[:(]?([^:]{1,30})(?=$|[,;。)])/g,
  /[以按]([^以按]{1,5}?)(?:为单位|计|填)/g,
  /\(([^()]{1,20})\)/g,
  /^(.{1,8})$/g,
]

/** Reads the units that a title or a note declares for the whole form. */
export function readDeclaredMeasures(note: string): Measure[] {
  // A space separates units or fields, unless it spreads out a word, as in 单 位:万 元.
  const text = note
    .replaceAll(/[[【]/g, '(')
    .replaceAll(/[\]】]/g, ')')
    .replaceAll(/(?<=[单位:万千亿百])\s+/g, '')
    .replaceAll(/\s+/g, ',')
  const lists = declarations.flatMap((pattern) => [...text.matchAll(pattern)])
  const found = lists.flatMap(([, list = '']) => readList(list.replaceAll(/["“”]/g, '')).filter((each) => each !== undefined))
  return [...new Map(found.map((each) => [each.text, each])).values()]
}

/** Finds a unit such as 万元 anywhere in a text. */
export const findMentionedMeasure = (text: string): Measure | undefined => readMeasures(multiplied.exec(text)?.[0] ?? '')[0]

/** Returns the units of a list that apply to a figure in `unit`. */
export function measuresFor(unit: string, measures: readonly Measure[]): Measure[] {
  const nouns = unit === '%' ? ['%'] : [standardNoun(unit), unit === '人次' ? '人' : '', '']
  return nouns.map((wanted) => measures.filter((each) => each.noun === wanted)).find((found) => found.length > 0) ?? []
}

/** Checks that a heading's noun can count a figure in `unit`. Offices use 个, 件 and 次 loosely, but never for money. */
export function canCount(counted: string, unit: string): boolean {
  const wanted = standardNoun(unit)
  const groups = [
    ['个', '件', '次'],
    ['个', '人', '人次'],
  ]
  return counted === '' || counted === wanted || groups.some((group) => group.includes(counted) && group.includes(wanted))
}
