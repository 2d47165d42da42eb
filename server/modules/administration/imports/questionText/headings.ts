/** Recognises headings and page headers by their text alone. */
import { countBlanks, endsSentence, isClosedKey, parseTypeHeading } from './syntax.ts'

const chapterPattern =
  /^(?:第 ?[\d一二三四五六七八九十百]{1,4} ?(?:[章节讲篇编课套]|部分|单元)|(?:专题|模块|单元|Chapter|Unit|Part) ?[\d一二三四五六七八九十]{1,3})(?:[^。？?；，]{0,34}|\s[^。？?；]{0,32}[^。？?；，])$/i
const outlinePattern = /^[(（]?[一二三四五六七八九十]{1,3}[、.．)）]\s*\S{2}/
const pageHeaderPattern =
  /(?:\s|[部局室委会校处])(?:编印|印制|监制|宣)$|^[(（【]?(?:内部资料|版权所有)(?:[\s，,)）】]|$)|^(?:打印时间[:：] ?)?\d{4}[-/]\d\d?[-/]\d\d?,? +\d\d?:\d\d(?::\d\d)?$/

const removeDecoration = (text: string) =>
  text.length > 120 ? text : text.replaceAll(/^[-=*~—─━★☆]{2,}\s*|\s*[-=*~—─━★☆]{2,}$/g, '').replace(/^【([^【】]*)】$/, '$1')

/** Checks for a reference such as 第一章第三条, which starts like a heading. */
export const isCitation = (text: string): boolean => /^第.{1,4}[章节] ?(?:第.{1,12}[条款]|的|之?规定)/.test(text)

/** Checks for an imprint, a confidentiality notice or the time of printing. */
export const isPageHeader = (text: string): boolean => text.length <= 30 && pageHeaderPattern.test(text) && countBlanks(text) === 0

/** Checks for a few words without punctuation, which may be a heading as well as a part of a sentence. */
export const isFragment = (text: string): boolean =>
  /^(?![①-⑳])[^，,。；;？?]{4,20}$/.test(text) &&
  /\p{sc=Han}{3}/u.test(text) &&
  !endsSentence(text) &&
  countBlanks(text) === 0 &&
  !isClosedKey(text)

/** Returns a heading such as `== 第四章 消防 ==` without its decoration. */
export function parseChapter(text: string): string | undefined {
  const title = removeDecoration(text)
  return chapterPattern.test(title) && !isCitation(title) && countBlanks(title) === 0 ? title.slice(0, 40) : undefined
}

/**
 * Returns the topic that a line between two questions names, as 二、防火 and 【防汛】 do.
 * @param isHeading the line has a heading style, and so needs no number or decoration
 */
export function parseTopic(text: string, isHeading = false): string | undefined {
  const title = removeDecoration(text)
  if (title.length > 40 || parseTypeHeading(title) !== undefined) return undefined
  const isMarked = isHeading || title !== text || outlinePattern.test(title)
  const isOther =
    /[。？?；]|(?<![问专主])题|试卷|(?:测验|测试|练习|作业)$|答案|解析|[简论试]述|分[割隔页]/.test(title) ||
    isPageHeader(title) ||
    countBlanks(title) > 0
  return parseChapter(text) ?? (isMarked && !isOther && !isClosedKey(title) && /\p{L}{2}/u.test(title) ? title : undefined)
}
