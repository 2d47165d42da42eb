/** Turns the questions of a text into a sheet, so that they share the preview, corrections and undo of a spreadsheet. */
import type { Words } from '#contract/vocabulary'
import { limitExceeded, limits, type Sheet } from '../spreadsheet/workbook.ts'
import { excerpt, tooManyOptions } from './doubts.ts'
import { isGift, readGift } from './gift.ts'
import { readNumbered } from './numbered.ts'
import type { TextLine } from './question.ts'

const letters = 'ABCDEFGHIJ'.split('')
const maxLineLength = 20_000
const maxNotices = 100
const maxProblems = 5

function listLines(lines: readonly TextLine[], most: number): Words {
  const numbers = lines.slice(0, most).map(({ line }) => line)
  const [zh, en] = lines.length > most ? [`等${lines.length}行`, ` and ${lines.length - most} more`] : ['', '']
  return { zh: `第${numbers.join('、')}行${zh}`, en: `${lines.length > 1 ? 'Lines' : 'Line'} ${numbers.join(', ')}${en}` }
}

/** Equal lines, such as a page header, share one notice. */
function describeUnused(unused: readonly TextLine[]): Words[] {
  const sorted = unused.toSorted((a, b) => a.line - b.line)
  const groups = [...Map.groupBy(sorted, ({ text }) => (text.includes('页') ? text.replaceAll(/\d/g, '') : text)).values()]
  const notices = groups.slice(0, maxNotices).map((lines) => {
    const [{ zh, en }, text] = [listLines(lines, 5), excerpt(lines[0]?.text ?? '')]
    return { zh: `${zh}未识别为试题，未导入：${text}`, en: `${en}: not part of a question, and not imported: ${text}` }
  })
  if (groups.length <= maxNotices) return notices
  const { zh, en } = listLines(groups.slice(maxNotices).flat(), 200)
  return [...notices, { zh: `${zh}也未导入。`, en: `${en}: not imported either.` }]
}

/** Returns a header, then one row per question with the number of the line on which it starts. */
export function toQuestionSheet(name: string, source: readonly TextLine[]): Sheet {
  if (source.length > limits.rows) throw limitExceeded('rows')
  const long = source.filter(({ text }) => text.length > maxLineLength)
  const lines = source.map((line) => (line.text.length > maxLineLength ? { ...line, text: '' } : line))
  const texts = lines.map(({ text }) => text)
  const { questions, unused } = isGift(texts)
    ? { questions: readGift(texts), unused: lines.filter(({ text }) => text.startsWith('//')) }
    : readNumbered(lines)
  const used = letters.filter((_, n) => questions.some(({ options }) => options.length > n))
  const header = { line: 0, cells: ['题型', '题干', ...used.map((letter) => `选项${letter}`), '答案', '解析', '专题'] }
  const rows = questions.map(({ line, type, stem, options, key, explanation, topic, problems }) => ({
    line,
    cells: [type, stem, ...used.map((_, n) => options[n] ?? ''), key, explanation, topic],
    problems: [...(options.length > letters.length ? [tooManyOptions] : []), ...problems]
      .toSorted((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error'))
      .slice(0, maxProblems),
  }))
  const notices = describeUnused(unused)
  const { zh, en } = listLines(long, 5)
  if (long.length > 0)
    notices.unshift({
      zh: `${zh}超过${maxLineLength}字，未导入，请将每道题另起一行。`,
      en: `${en}: too long, and not imported. Start each question on a new line.`,
    })
  return { name, hidden: false, generated: true, merges: [], rows: [header, ...rows], notices }
}
