/** Recognises a table of questions by its headings, or by its content if it has none. */
import { compact } from '../spreadsheet/cells.ts'
import { splitOptionCell } from './options.ts'
import { countBlanks, isClosedKey, parseTypeHeading } from './syntax.ts'

export const stemHeadings =
  '题干 题目 试题 题目内容 试题内容 问题 试题题干 题干内容 试题正文 题目名称 题目描述 题目标题 考题 question questiontext question_text stem prompt title 标题 content'.split(
    ' ',
  )
export const keyHeadings =
  '答案 正确答案 参考答案 标准答案 正确选项 试题答案 题目答案 answer correctanswer correct_answer correctoption correct_option rightanswer answerkey correct key ans'.split(
    ' ',
  )

/** Finds the column with one of these headings, ignoring a note such as （必填）. @returns -1 if there is none */
export const findColumn = (cells: readonly string[], headings: readonly string[]): number =>
  cells.findIndex((text) =>
    headings.includes(
      compact(text)
        .toLowerCase()
        .replaceAll(/\(.*|[*"]/g, ''),
    ),
  )

/** Checks for the header of a table with one question per row. `题目 1 2 3` heads a table of keys instead. */
export const isQuestionHeader = (cells: readonly string[]): boolean =>
  findColumn(cells, stemHeadings) >= 0 &&
  (findColumn(cells, keyHeadings) >= 0 || (cells.length > 2 && !cells.some((text) => /^\d+$/.test(text))))

/** Proposes a field for each column of a table without known headings. @returns undefined unless it has a column of keys */
export function guessColumns(rows: string[][]): (string | null)[] | undefined {
  const records = rows.filter((cells) => cells.filter((text) => text !== '').length > 1)
  const columns = Array.from({ length: Math.max(0, ...records.map(({ length }) => length)) }, (_, n) =>
    records.map((cells) => cells[n] ?? ''),
  )
  const shareOf = (column: number, fits: (text: string) => unknown) =>
    (columns[column] ?? []).filter((text) => fits(text)).length / records.length
  const findBest = (score: (column: number) => number) => {
    const scores = columns.map((_, column) => score(column))
    return scores.indexOf(Math.max(0.5, ...scores))
  }
  const type = findBest((column) => shareOf(column, parseTypeHeading))
  // The options 对 and 错 look like keys too, so letters count for more.
  const key = findBest((column) => shareOf(column, isClosedKey) + shareOf(column, (text) => /^[A-J]+$/.test(text)) / 10)
  const asking = findBest((column) => shareOf(column, (text) => countBlanks(text) > 0 || /[？?]/.test(text)))
  const stem =
    asking >= 0
      ? asking
      : columns.findIndex(
          (texts, n) =>
            n !== type && n !== key && shareOf(n, (text) => /\p{L}{2}/u.test(text)) > 0.8 && new Set(texts).size > 0.7 * texts.length,
        )
  if (columns.length === 2 && asking === 0 && /[？?(（_]/.test(records[0]?.[0] ?? '')) return ['stem', 'key']
  if (stem < 0 || key < 0) return undefined
  const after = [...columns.keys()].filter((column) => column > stem && column !== type && column !== key)
  const between = after.filter((column) => column < key)
  const candidates = between.length > 0 ? between : after
  const fields = new Map([
    [type, 'type'],
    [stem, 'stem'],
    [key, 'key'],
  ])
  const [first = -1] = candidates
  if (shareOf(first, splitOptionCell) > shareOf(first, Boolean) / 2) fields.set(first, 'options')
  else if (candidates.length > 1) {
    // Where no key column ends the options, a fifth column that is always filled is something else, such as an explanation.
    const isOption = (column: number, n: number) =>
      n < 4 ||
      between.length > 0 ||
      shareOf(key, (text) => text.includes(String.fromCodePoint(65 + n))) > 0 ||
      shareOf(column, Boolean) < 0.5
    for (const [n, column] of candidates.slice(0, 10).entries())
      if (isOption(column, n)) fields.set(column, `option${String.fromCodePoint(65 + n)}`)
  } else if (!isClosedKey(records[0]?.[key] ?? '')) return undefined
  return columns.map((_, column) => fields.get(column) ?? null)
}
