/** Finds the title of an official document, which may stand below a letterhead and run over several lines. */

const letterhead = /文件$|[〔[【（(]\d{4}[〕\]】）)]第?\d+号|^附件[\d一二三四五六七八九十]*[:：]?$/
const documentType = /(通[知报告]|[公报]告|公示|意见|决定|请示|批复|函|纪要|方案|办法|规定|细则|制度|计划|总结|讲话|表)([（(].*[）)])?$/
const maxLetterheadLength = 40

/** Whether the text has 关于, which opens the subject in an official title. */
export const namesSubject = (text: string): boolean => text.includes('关于')

/**
 * @param lines the first paragraphs that have text; `standsOut` is true for a centred one or a heading
 * @returns the indexes of the title's lines, or none
 */
export function findTitleLines(lines: readonly { text: string; standsOut: boolean }[]): number[] {
  let found: number[] = []
  let followsText = false
  for (const [index, line] of lines.entries()) {
    const text = line.text.replaceAll(/\s/g, '')
    if (text.length <= maxLetterheadLength && letterhead.test(text) && !/[。，]|关于|学习|传达/.test(text))
      [found, followsText] = [[], false]
    else if (!line.standsOut && (found.length > 0 || text.length > maxLetterheadLength)) break
    else if (!line.standsOut) followsText = true
    else if (!followsText) {
      found.push(index)
      if (documentType.test(text)) return found
    }
  }
  return found.slice(0, 1)
}
