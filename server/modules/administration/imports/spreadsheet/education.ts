/** Reads an education level as offices write it. */
import { educations } from '#contract/codes'
import { compact, parseCode } from './cells.ts'

/** The first that matches counts: 大学专科 is a junior college. Party school and in-service courses count at their level. 大学普通班 (1970 to 1976) counts as university. */
const educationLevels: readonly (readonly [RegExp, string])[] = [
  [/博士/, '11'],
  [/硕士|研究生/, '14'],
  [/中专|中等专|中师|中职/, '41'],
  [/大专|专科|高职/, '31'],
  [/本科|大学|大普|学士/, '21'],
  [/职高|职业高中/, '44'],
  [/技校|技工|中技/, '47'],
  [/高中/, '61'],
  [/初中/, '71'],
  [/小学|高小|初小/, '81'],
  [/文盲|未上学|不识字|私塾/, '90'],
]

/** Parses an education level. @returns a code of GB/T 4658 */
export function parseEducation(text: string): string | undefined {
  const plain = compact(text)
  // The second digit of a code says whether the course was finished.
  if (/^[1-9]\d$/.test(plain)) return plain
  const exact = parseCode(plain, educations, { 小学以下: '90' })
  // 初中及以下 and 高中/中专 name several levels, but 大学/学士 names one.
  if (exact !== undefined || /以[上下]/.test(plain)) return exact
  const [code, another] = new Set(
    plain.split(/[/或]/).flatMap((part) => educationLevels.find(([pattern]) => pattern.test(part))?.[1] ?? []),
  )
  return another === undefined ? code : undefined
}

/** Checks whether an education says that it was not full-time, as 党校大专 and 本科（函授） do. */
export const isInServiceEducation = (text: string): boolean =>
  /在职|党校|函授|自考|电大|夜大|成人|业余|网络教育|非全日制/.test(text) && !/(?<!非)全日制/.test(text)
