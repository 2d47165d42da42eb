/** Searches services by Chinese characters, pinyin or initials. Shared by the server, the phone and offline counters. */
import type { LocalizedText } from '#rules'

/** Removes width, case, spaces and punctuation, unless the text has nothing else. */
const normalize = (text: string) =>
  text
    .normalize('NFKC')
    .replaceAll(/[\s\p{P}]/gu, '')
    .toLowerCase() || text.trim()

/** What people type for the formal terms of the service guides. */
const everydayWords = Object.entries({ 丢失: '丢了', 损毁: '坏了', 就医: '看病', 子女: '孩子', 儿童: '孩子', 新生儿: '孩子' })

/** Short names that are no part of a service's name. Without them, 低保 finds only 低保边缘家庭认定. Imports accept them too. */
export const serviceShortNames: readonly [code: string, name: string, shortNames: readonly string[], pinyin: string][] = [
  ['minimum-living', '最低生活保障', ['低保', '城乡低保'], 'dibao db'],
  ['destitute-support', '特困人员救助供养', ['五保', '特困供养'], 'wubao'],
  ['resident-health-insurance', '城乡居民医保参保登记', ['新农合'], 'xinnonghe'],
]

const shortNameKeys = new Map(serviceShortNames.map(([, name, shortNames, pinyin]) => [name, [...shortNames, ...pinyin.split(' ')]]))

const toEverydayWords = (text: string): string =>
  everydayWords.reduce((result, [formal, everyday]) => result.replaceAll(formal, everyday), text)

export interface SearchKeys {
  names: readonly string[]
  about: string
}

/**
 * Builds the search keys of one item. Cache the result when there are thousands of items.
 * @param spelt the name in pinyin and as initials, separated by spaces
 */
export const buildSearchKeys = (name: LocalizedText, about?: LocalizedText, spelt = ''): SearchKeys => ({
  names: [name.zh, name.en, ...spelt.split(' '), ...(shortNameKeys.get(name.zh) ?? [])].map(normalize),
  about: normalize(`${name.zh}|${name.en}|${about?.zh ?? ''}|${about?.en ?? ''}|${toEverydayWords(about?.zh ?? '')}`),
})

/**
 * Returns matches ranked by: name equals the query, name starts with it, name contains every word, description contains every word. Ties keep their order.
 */
export function searchByKeys<T>(items: readonly T[], query: string, getKeys: (item: T) => SearchKeys): T[] {
  const [normalizedQuery, words] = [normalize(query), query.split(/[\s，、]+/).map(normalize)]
  const [exactMatches, prefixMatches, nameMatches, descriptionMatches]: [T[], T[], T[], T[]] = [[], [], [], []]
  for (const item of items) {
    const { names, about } = getKeys(item)
    if (normalizedQuery !== '' && names.includes(normalizedQuery)) exactMatches.push(item)
    else if (names.some((name) => name.startsWith(normalizedQuery))) prefixMatches.push(item)
    else if (words.every((word) => names.some((name) => name.includes(word)))) nameMatches.push(item)
    else if (words.every((word) => about.includes(word))) descriptionMatches.push(item)
  }
  return [...exactMatches, ...prefixMatches, ...nameMatches, ...descriptionMatches]
}
