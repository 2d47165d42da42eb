/** Short names of areas, and pinyin for the names of areas and people. */
import { type PlaceNameForm, translatePlaceName } from '#contract/directory/placeNames'
import { ethnicGroupPattern } from '#contract/directory/placeTerms'
import { loadPinyin, type LocalizedText } from '#platform'

const autonomousAreaPattern = new RegExp(`^(.+?)(?:(?:${ethnicGroupPattern})族)+(?:自治)?(州|县|乡)$`)

/** Name endings of subdistrict offices and village committees, longest first, with the everyday ending that replaces each. */
const committeeEndings: readonly [ending: RegExp, place: string][] = [
  [/街道办事处$/, '街道'],
  [/社区(?:居民委员会|居委会|村民委员会|村委会)$/, '社区'],
  [/(?:居民委员会|居委会)$/, '社区'],
  [/村?(?:村民委员会|村委会)$/, '村'],
]

/**
 * The everyday name of an area: 金平苗族瑶族傣族自治县 → 金平县, 红河哈尼族彝族自治州 → 红河州, 金水河村民委员会 → 金水河村.
 * Other names stay as they are.
 */
export function shortName(name: string): string {
  const parts = autonomousAreaPattern.exec(name)
  if (parts !== null) return `${parts[1]}${parts[2]}`
  for (const [ending, place] of committeeEndings) {
    const stem = name.replace(ending, '')
    if (stem !== name && stem !== '') return stem.endsWith('村') && place === '社区' ? stem : `${stem}${place}`
  }
  return name
}

/** Returns the name of an area, an office or a party organisation in both languages: 金平县 is Jinping County, or Jinping for short. */
export const placeLabel = (name: string, form?: PlaceNameForm): LocalizedText => ({
  zh: name,
  en: translatePlaceName(name, loadPinyin().pinyin, form),
})

/** Returns the short label of each name in one chart. Names that would read the same in English keep their Chinese in brackets. */
export function distinctPlaceLabels(names: readonly string[]): Map<string, LocalizedText> {
  const labels = [...new Set(names)].map((name) => placeLabel(name, 'short'))
  const byEnglish = Map.groupBy(labels, ({ en }) => en)
  return new Map(labels.map(({ zh, en }) => [zh, { zh, en: byEnglish.get(en)?.length === 1 ? en : `${en} (${zh})` }]))
}

/** Returns lower-case pinyin without tones or spaces, and the initials: 金平 → jinping, jp. */
export const toPinyin = (name: string): PinyinForms => convertToPinyin(name, 'off')

/** Like `toPinyin`, but uses the special readings of surnames: 曾志强 → zengzhiqiang, 单晓梅 → shanxiaomei. */
export const personNameToPinyin = (name: string): PinyinForms => convertToPinyin(name, 'head')

interface PinyinForms {
  pinyin: string
  initials: string
}

function convertToPinyin(name: string, surname: 'off' | 'head'): PinyinForms {
  const { pinyin } = loadPinyin()
  const syllables = pinyin(name, { toneType: 'none', type: 'array', nonZh: 'consecutive', v: true, surname }).map((s) =>
    s.toLowerCase().replaceAll(/[^a-z0-9]/g, ''),
  )
  return { pinyin: syllables.join(''), initials: syllables.map((s) => s.slice(0, 1)).join('') }
}

/** Cached because converting a name takes about 0.05 ms and the same people are listed repeatedly. */
const pinyinCache = new Map<string, string>()
const maxCachedNames = 50_000

function sortKeyOf(name: string): string {
  const cached = pinyinCache.get(name)
  if (cached !== undefined) return cached
  if (pinyinCache.size >= maxCachedNames) pinyinCache.clear()
  const key = personNameToPinyin(name).pinyin
  pinyinCache.set(name, key)
  return key
}

/** Compares people by the pinyin of their names, the order used in all lists and PDFs. Names with the same pinyin compare as equal. */
export function byName(one: { name: string }, other: { name: string }): number {
  const [a, b] = [sortKeyOf(one.name), sortKeyOf(other.name)]
  return a === b ? 0 : a < b ? -1 : 1
}

/** Removes the kind of area from a short name: 铜厂乡 → 铜厂. At least two characters stay. */
export const stemOf = (name: string): string => name.replace(/(?<=..)(街道|社区|[州市县区镇乡村])$/, '')
