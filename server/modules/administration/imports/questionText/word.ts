/** Turns a Word file into lines of text. A table with one question per row stays a table. */
import type { Words } from '#contract/vocabulary'
import { type DocxBlock, type DocxDocument, type DocxInline, type DocxParagraph, type DocxTable, inlineText } from '#docx'
import { cleanText, type Sheet, WorkbookBuilder } from '../spreadsheet/workbook.ts'
import { isQuestionHeader } from './columns.ts'
import { excerpt } from './doubts.ts'
import { pictureMark, type TextLine } from './question.ts'
import { isClosedKey } from './syntax.ts'

function textOf(inline: DocxInline, index: number, content: readonly DocxInline[]): string {
  if (inline.type !== 'text') return inline.type === 'notice' && inline.kind === 'number' ? '' : pictureMark
  const isUnderlinedText = (other: DocxInline | undefined) => other?.type === 'text' && other.underline && other.text.trim() !== ''
  // Underlined spaces are a blank, unless they pad an answer.
  const isBlank = inline.underline && /^[^\S\n]+$/.test(inline.text) && ![content[index - 1], content[index + 1]].some(isUnderlinedText)
  return isBlank ? '____' : inlineText(inline)
}

function listEmphasized({ content }: DocxParagraph, style: 'any' | 'underline'): string[] {
  const runs = content.filter((inline) => inline.type === 'text').filter(({ strike }) => !strike)
  // Grey is the body colour of text that was pasted from the web.
  const marked = runs.map(({ text, bold, underline, highlight, color = '000000' }) =>
    underline || (style === 'any' && (bold || highlight || !/^(..)\1\1$/.test(color))) ? text : '\n',
  )
  return marked
    .join('')
    .split('\n')
    .flatMap((text) => text.trim() || [])
}

function paragraphText({ number, content }: DocxParagraph): string {
  const text = content.map(textOf).join('').replaceAll(/_{5,}/g, '____')
  return number === undefined || number.isBullet ? text : `${number.text.replace(/^(?:\d+|[A-J])$/, '$&.')} ${text}`
}

const plainText = (blocks: readonly DocxBlock[]): string =>
  cleanText(
    blocks
      .map((block) => (block.type === 'paragraph' ? paragraphText(block) : plainText(block.rows.flat().flatMap((cell) => cell.blocks))))
      .join('\n'),
  )

const listStruck = (block: DocxBlock): string[] =>
  block.type === 'table'
    ? block.rows.flat().flatMap((cell) => cell.blocks.flatMap(listStruck))
    : block.content.flatMap((inline) => (inline.type === 'text' && inline.strike ? inline.text : []))

const unusedNames = {
  header: { zh: '页眉', en: 'Page headers' },
  footer: { zh: '页脚', en: 'Page footers' },
  comment: { zh: '批注', en: 'Comments' },
  hidden: { zh: '隐藏文字', en: 'Hidden passages' },
  deleted: { zh: '已删除或划去的文字', en: 'Deleted or struck-out passages' },
}

function describeUnused({ blocks, unused }: DocxDocument): Words[] {
  const all = [...unused, ...blocks.flatMap(listStruck).map((text) => ({ kind: 'deleted' as const, text }))]
  return [...Map.groupBy(all, ({ kind }) => kind)].map(([kind, items]) => {
    const texts = items
      .slice(0, 10)
      .map(({ text }) => `“${excerpt(cleanText(text))}”`)
      .join(' ')
    const { zh, en } = unusedNames[kind]
    return { zh: `${zh}（${items.length}处）未导入：${texts}`, en: `${en} (${items.length}) are not imported: ${texts}` }
  })
}

function addTable(builder: WorkbookBuilder, name: string, { rows }: DocxTable): void {
  const sheet = builder.addSheet(name)
  for (const [index, cells] of rows.entries())
    for (const { column, colspan, rowspan, blocks } of cells) {
      builder.setCell(sheet, index + 1, column, plainText(blocks))
      if (colspan * rowspan > 1) sheet.merges.push({ top: index + 1, bottom: index + rowspan, left: column, right: column + colspan - 1 })
    }
}

/** Lines are counted by paragraph, because a file does not say where Word wraps them. */
export function readWord(document: DocxDocument): { lines: TextLine[]; tables: Sheet[]; notices: Words[] } {
  const lines: TextLine[] = []
  const builder = new WorkbookBuilder()
  let tableCount = 0
  const add = (text: string, blocks: readonly DocxBlock[]) => {
    const [emphasized = [], underlined = []] = (['any', 'underline'] as const).map((style) =>
      blocks.flatMap((block) => (block.type === 'paragraph' ? listEmphasized(block, style) : [])).slice(0, 50),
    )
    for (const part of text.split('\n'))
      lines.push({
        line: lines.length + 1,
        text: cleanText(part),
        isHeading: part === text && blocks.every((block) => block.type === 'paragraph' && block.headingLevel !== undefined),
        emphasized: emphasized.filter((each) => part.includes(each)),
        underlined: underlined.filter((each) => part.includes(each)),
      })
  }
  const read = (block: DocxBlock): void => {
    if (block.type === 'paragraph') return add(paragraphText(block), [block])
    const rows = block.rows.map((cells) => cells.map(({ blocks }) => plainText(blocks)))
    if (rows.slice(0, 3).some(isQuestionHeader)) return addTable(builder, `表格${++tableCount}`, block)
    for (const [index, cells] of rows.entries()) {
      const blocks = block.rows[index]?.flatMap((cell) => cell.blocks) ?? []
      if (cells.length === 1) blocks.forEach(read)
      else add(joinCells(cells), blocks)
    }
  }
  document.blocks.forEach(read)
  return { lines, tables: builder.finish().sheets, notices: describeUnused(document) }
}

/** Writes a row of a table as a line of text, with the labels that its layout implies. */
export function joinCells(cells: readonly string[]): string {
  const texts = cells.filter((text) => text !== '')
  const [first = '', last = ''] = [texts[0], texts.at(-1)]
  if (texts.length === 2 && /^(?:题目|题干|题型|(?:正确|参考)?答案|解析|[A-J])$/.test(first)) return `${first}：${last}`
  const endsWithKey = isClosedKey(last) && texts.filter(isClosedKey).length === 1 && texts.some((text) => text.length > 6)
  return endsWithKey ? `${texts.slice(0, -1).join('\t')} 答案：${last}` : cells.join('\t')
}
