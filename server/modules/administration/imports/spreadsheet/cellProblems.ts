/** Findings about a cell that hold for every kind of import. */
import type { RowProblem } from '#contract/administration/imports'
import type { Words } from '#contract/vocabulary'
import { rowError } from './cells.ts'
import { type Annotation, missingResult } from './workbook.ts'

const errorValue = /^#(N\/A|NULL!|DIV\/0!|VALUE!|REF!|NAME\?|NUM!|SPILL!|CALC!|ERR!|#{3,})$/

/** Returns the error of a cell whose text is not what its author entered or saw. */
export function findCellError(key: string, text: string): RowProblem | undefined {
  if (text === missingResult)
    return rowError(
      key,
      '该单元格的公式没有保存计算结果。请用 Excel 或 WPS 打开并保存后重新上传，或直接填写内容。',
      'The formula in this cell was saved without its result. Open and save the file in Excel or WPS, or enter the value.',
    )
  if (errorValue.test(text))
    return rowError(key, `该单元格是错误值 ${text}，请填写正确的内容。`, `The cell holds the error ${text}. Enter the value.`)
  // WPS stores a picture inside a cell as this formula.
  if (text.startsWith('=DISPIMG('))
    return rowError(key, '该单元格是图片，无法导入。请改填文字。', 'The cell holds a picture, which cannot be imported. Enter text.')
  if (/\uFFFD|锟斤拷/.test(text))
    return rowError(key, '该单元格有乱码，请改为正确的文字。', 'The cell has a broken character. Enter the right text.')
  return undefined
}

const annotationWarnings: Readonly<Record<Annotation['kind'], Words>> = {
  struck: {
    zh: '文件中此处有删除线，仍按原文导入。已作废的请修改或跳过该行。',
    en: 'This is struck out in the file, but is imported. If it is void, correct or skip the row.',
  },
  partlyStruck: { zh: '带删除线的文字未导入，请核对。', en: 'The struck-out words are left out. Check the rest.' },
  comment: { zh: '文件中此处有批注，批注未导入，请核对。', en: 'The comment on this cell is not imported. Check it in the file.' },
  picture: {
    zh: '文件中此处有图片或文本框，未导入，请核对。',
    en: 'The picture or text box at this cell is not imported. Check it in the file.',
  },
}

/** Builds one warning for each kind of annotation in the imported columns of a row. @param columns by column, a field key or null */
export function listAnnotationWarnings(annotations: readonly Annotation[], columns: readonly (string | null)[]): RowProblem[] {
  const imported = annotations.filter(({ column }) => columns[column])
  return [...Map.groupBy(imported, ({ kind }) => kind)].map(([kind, cells]) => {
    const [field = null, other] = new Set(cells.map(({ column }) => columns[column]))
    return { severity: 'warning', field: other === undefined ? field : null, message: annotationWarnings[kind] }
  })
}
