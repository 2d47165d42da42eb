/** Reads paragraphs and tables in reading order. A text box follows the paragraph that it is anchored in. */
import type { Context } from './context.ts'
import type { DocxBlock, DocxCell, DocxParagraph } from './model.ts'
import { RunReader } from './runs.ts'
import { fillOf, findInherited, isShaded } from './styles.ts'
import { contentOf, findChild, isOn, rawText, toInteger, valueOf, type XmlElement } from './xml.ts'

/** Word's own limit is 63. */
const maxColumns = 100

/** Lists the nearest descendants with these names, through wrappers such as content controls. */
const unwrap = (parent: XmlElement, names: string[]): XmlElement[] =>
  contentOf(parent).flatMap((child) => (names.includes(child.name) ? [child] : unwrap(child, names)))

/** Reads a body, a cell, a text box or a note. Blank paragraphs are kept. */
export function readBlocks(parent: XmlElement, context: Context): DocxBlock[] {
  /** A paragraph whose mark is deleted or hidden, so that the next one continues it. */
  let unfinished: DocxParagraph | undefined
  return unwrap(parent, ['p', 'tbl', 'altChunk', 'oMathPara', 'oMath', 'r', 'del', 'moveFrom']).flatMap((element): DocxBlock[] => {
    if (element.name === 'altChunk') return [{ type: 'paragraph', content: [{ type: 'notice', kind: 'object' }] }]
    if (element.name === 'tbl') {
      unfinished = undefined
      return readTable(element, context)
    }
    const styles = context.styles.ofParagraph(element)
    const shading = findInherited([element, ...styles], 'pPr', 'shd')
    const hasBackground = context.hasBackground || isShaded(shading)
    const runs = new RunReader({ ...context, hasBackground, fill: fillOf(shading, context.fill) }, styles)
    runs.read(element)
    const properties = findChild(element, 'pPr')
    const hasMark =
      !['del', 'moveFrom'].some((name) => findChild(properties, 'rPr', name)) && !context.styles.ofRun(properties, styles).isHidden
    // Word does not number a paragraph that holds only a section break.
    const isShown = runs.content.length > 0 || (hasMark && !findChild(properties, 'sectPr'))
    const started = unfinished === undefined && isShown ? [startParagraph(element, styles, context)] : []
    const paragraph = unfinished ?? started[0]
    for (const inline of runs.content) paragraph?.content.push(inline)
    unfinished = hasMark ? undefined : paragraph
    return [
      ...started,
      ...runs.textBoxes.flatMap((box) => readBlocks(box, { ...context, fields: [], hasBackground: true, fill: undefined })),
    ]
  })
}

function startParagraph(element: XmlElement, styles: XmlElement[], { numbering }: Context): DocxParagraph {
  const property = (name: string) => valueOf(findInherited([element, ...styles], 'pPr', name))
  const name = (valueOf(styles[0], 'name') ?? valueOf(element, 'pPr', 'pStyle') ?? '').toLowerCase()
  const headingLevel = toInteger(/^heading ?([1-9])$/.exec(name)?.[1]) ?? (toInteger(property('outlineLvl')) ?? 9) + 1
  const align = property('jc')?.replace('end', 'right')
  const number = numbering.next(element, styles)
  return {
    type: 'paragraph',
    ...(typeof number === 'object' && { number }),
    ...(headingLevel <= 9 && { headingLevel }),
    ...((name === 'title' || name === 'quote') && { role: name }),
    ...((align === 'center' || align === 'right') && { align }),
    content: number === 'unknown' ? [{ type: 'notice', kind: 'number' }] : [],
  }
}

const continuesMerge = (cell: XmlElement, name: string) =>
  findChild(cell, 'tcPr', name) !== undefined && valueOf(cell, 'tcPr', name) !== 'restart'

function readTable(table: XmlElement, context: Context): DocxBlock[] {
  const rows: DocxCell[][] = []
  /** The cells that reach the previous row, by column. */
  let above = new Map<number, DocxCell>()
  for (const row of unwrap(table, ['tr'])) {
    const isDeleted = findChild(row, 'trPr', 'del') !== undefined
    if (
      isDeleted ||
      (isOn(findChild(row, 'trPr', 'hidden')) && unwrap(row, ['r']).every((run) => context.styles.ofRun(run, []).isHidden))
    ) {
      context.unused.push({ kind: isDeleted ? 'deleted' : 'hidden', text: rawText(row) })
      continue
    }
    const cells = readRow(row, above, { ...context, hasBackground: true })
    rows.push(cells.filter(({ rowspan }) => rowspan === 1))
    above = new Map(cells.map((cell) => [cell.column, cell]))
  }
  return rows.some((row) => row.length > 0) ? [{ type: 'table', rows }] : []
}

/** Returns the row's cells, including those from above that it extends. */
function readRow(row: XmlElement, above: ReadonlyMap<number, DocxCell>, context: Context): DocxCell[] {
  let column = toInteger(valueOf(row, 'trPr', 'gridBefore'), maxColumns) ?? 0
  const cells: DocxCell[] = column === 0 ? [] : [{ column: 0, colspan: column, rowspan: 1, blocks: [] }]
  for (const cell of unwrap(row, ['tc'])) {
    const colspan = Math.max(1, toInteger(valueOf(cell, 'tcPr', 'gridSpan'), maxColumns) ?? 1)
    const left = continuesMerge(cell, 'hMerge') ? cells.at(-1) : undefined
    const upper = continuesMerge(cell, 'vMerge') ? above.get(column) : undefined
    const fill = fillOf(findChild(cell, 'tcPr', 'shd'), context.fill)
    if (left ?? upper) context.unused.push({ kind: 'hidden', text: rawText(cell) })
    if (left) left.colspan = Math.max(left.colspan, column + colspan - left.column)
    else if (upper) {
      upper.rowspan++
      cells.push(upper)
    } else cells.push({ column, colspan, rowspan: 1, blocks: readBlocks(cell, { ...context, fill }) })
    column += colspan
  }
  return cells
}
