/**
 * Lays out the two pages of the 干部任免审批表 as boxes in reading order, for both Excel and PDF. The grid is fixed and the font shrinks to
 * fit. Text that does not fit at the smallest size is never truncated; it causes an error that names the field. Lengths are in points.
 */
import { breakLines } from '#modules/portal/papers'
import { domainError } from '#platform'
import { yearsOld } from '#rules'
import {
  type ApprovalForm,
  type CareerLine,
  formatDottedMonth,
  isMonth,
  formatCareerPeriod,
  type Relative,
  type Schooling,
} from './content.ts'

export interface Area {
  x: number
  y: number
  width: number
  height: number
}

export interface Box extends Area {
  text: string
  size: number
  align: 'left' | 'center' | 'right'
  bold?: boolean
}

export interface FormPage {
  boxes: Box[]
  /** The areas that have a border. */
  frames: Area[]
}

export const formSize = { width: 500, height: 756 } as const
export const photoArea: Area = { x: 400, y: 44, width: 100, height: 144 }
/** The space between text and its border. */
export const padding = 4
/** Line height as a multiple of the font size, enough for the tallest 宋体 font in use. */
export const lineHeight = 1.45
/** Font sizes, from 小四 down to 小六. */
const fontSizes = [12, 11, 10.5, 10, 9.5, 9, 8.5, 8, 7.5, 7, 6.5]

/** Returns a character's width in ems. A spreadsheet uses the locally installed 宋体, so this is the widest among those fonts. */
const widthOf = (character: string) => (/[ -?]/.test(character) ? 0.6 : /[a-ln-vx-z]/.test(character) ? 0.68 : 1.02)

const heightOf = (text: string, size: number, width: number) =>
  text.split('\n').flatMap((line) => breakLines([{ text: line }], width - 2 * padding, (character) => widthOf(character) * size)).length *
  size *
  lineHeight

const tooLongError = (field: string) =>
  domainError(
    'FORM_TOO_FULL',
    `“${field}”内容过长，超出任免审批表版面，请精简后重试。`,
    `“${field}” is too long for the form. Shorten it and try again.`,
  )

/** Replaces control characters, which are invalid in XML and cannot be printed. */
const printable = (text: string) =>
  text
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/(?!\n)[\p{Cc}\p{Cf}]/gu, ' ')
    .trim()

class Grid implements FormPage {
  readonly boxes: Box[] = []
  readonly frames: Area[] = []
  readonly printed: (text: string) => string

  constructor(toPrinted: (text: string) => string) {
    this.printed = (text) => toPrinted(printable(text))
  }

  /** Adds text without a border, in the largest size that fits. */
  write(field: string, content: string, area: Area, align: Box['align'], largest = 12): void {
    const text = this.printed(content)
    const size = fontSizes.find((one) => one <= largest && heightOf(text, one, area.width) <= area.height)
    if (size === undefined) throw tooLongError(field)
    this.boxes.push({ ...area, text, size, align })
  }

  cell(field: string, text: string, area: Area, align: Box['align'] = 'center'): void {
    this.frames.push(area)
    this.write(field, text, area, align)
  }

  label(text: string, area: Area): void {
    this.cell(text, text, area)
  }

  /** Adds a row of alternating labels and values between the given edges. */
  row(y: number, height: number, edges: number[], fields: [label: string, text: string][], align: Box['align'] = 'center'): void {
    const area = (i: number) => ({ x: edges[i] ?? 0, y, width: (edges[i + 1] ?? 0) - (edges[i] ?? 0), height })
    for (const [i, [label, text]] of fields.entries()) {
      this.label(label, area(2 * i))
      this.cell(label.replaceAll('\n', ''), text, area(2 * i + 1), align)
    }
  }
}

/**
 * Lays out both pages.
 * @param watermark the exporting user and time, printed in both footers
 * @param toPrinted converts a text to the form in which it will be printed
 * @throws FORM_TOO_FULL
 */
export function layOutForm(form: ApprovalForm, watermark: string, toPrinted = (text: string) => text): FormPage[] {
  const pages = [layOutFront(new Grid(toPrinted), form), layOutBack(new Grid(toPrinted), form)]
  for (const grid of pages) grid.write('水印', watermark, { x: 0, y: 736, width: formSize.width, height: 20 }, 'right', 8)
  return pages
}

/** Returns the age in whole years on the form's date. Counts by month, because the form has no day of birth. */
const ageOf = (bornIn: string, on: string) => (isMonth(bornIn) ? String(yearsOld(`${bornIn}-01`, on)) : '')

function layOutFront(grid: Grid, form: ApprovalForm): Grid {
  grid.boxes.push({ x: 0, y: 0, width: formSize.width, height: 44, text: '干部任免审批表', size: 22, align: 'center', bold: true })
  const edges = [0, 60, 130, 190, 260, 324, 400]
  const age = ageOf(form.bornIn, form.filledOn)
  grid.row(44, 36, edges, [
    ['姓名', form.name],
    ['性别', form.sex],
    ['出生年月\n（岁）', age === '' ? form.bornIn : `${formatDottedMonth(form.bornIn)}\n（${age}岁）`],
  ])
  grid.cell('照片', form.photo === undefined ? '照片' : '', photoArea)
  grid.row(80, 36, edges, [
    ['民族', form.ethnicity],
    ['籍贯', form.nativePlace],
    ['出生地', form.birthplace],
  ])
  grid.row(116, 36, edges, [
    ['入党\n时间', formatDottedMonth(form.joinedPartyIn)],
    ['参加工\n作时间', formatDottedMonth(form.beganWorkIn)],
    ['健康状况', form.health],
  ])
  grid.row(
    152,
    36,
    [0, 60, 190, 260, 400],
    [
      ['专业技\n术职务', form.professionalTitle],
      ['熟悉专业\n有何专长', form.speciality],
    ],
  )
  grid.label('学历\n学位', { x: 0, y: 188, width: 60, height: 80 })
  layOutSchooling(grid, 188, '全日制\n教育', form.fullTime)
  layOutSchooling(grid, 228, '在职\n教育', form.inService)
  grid.row(268, 36, [0, 130, 500], [['现任职务', form.holds]], 'left')
  grid.row(304, 30, [0, 130, 500], [['拟任职务', form.toHold]], 'left')
  grid.row(334, 30, [0, 130, 500], [['拟免职务', form.toLeave]], 'left')
  grid.label('简\n\n历', { x: 0, y: 364, width: 36, height: 372 })
  layOutCareer(grid, form.career, { x: 36, y: 364, width: 464, height: 372 })
  return grid
}

function layOutSchooling(grid: Grid, y: number, label: string, { education, degree, school, degreeSchool }: Schooling): void {
  const both = (...texts: string[]) => [...new Set(texts)].filter(Boolean).join('\n')
  grid.row(
    y,
    40,
    [60, 130, 260, 324, 500],
    [
      [label, both(education, degree)],
      ['毕业院校\n系及专业', both(school, degreeSchool)],
    ],
  )
}

/** Lays out all career lines in one font size. Each has its own boxes, so a long line wraps beside its period, even in a spreadsheet. */
function layOutCareer(grid: Grid, lines: readonly CareerLine[], area: Area): void {
  grid.frames.push(area)
  for (const size of fontSizes) {
    const periodWidth = Math.ceil(size * 10 + 2 * padding)
    const width = area.width - periodWidth
    const heights = lines.map(({ text }) => Math.ceil(heightOf(grid.printed(text), size, width) * 4) / 4)
    if (heights.reduce((sum, height) => sum + height, 2 * padding) > area.height) continue
    let y = area.y + padding
    for (const [i, line] of lines.entries()) {
      const height = heights[i] ?? 0
      // Align the period with the first line of its text.
      const first = Math.ceil(size * lineHeight * 4) / 4
      grid.boxes.push(
        { x: area.x, y, width: periodWidth, height: first, text: formatCareerPeriod(line), size, align: 'left' },
        { x: area.x + periodWidth, y, width, height, text: grid.printed(line.text), size, align: 'left' },
      )
      y += height
    }
    return
  }
  throw tooLongError('简历')
}

function layOutBack(grid: Grid, form: ApprovalForm): Grid {
  grid.row(0, 100, [0, 60, 500], [['奖惩\n情况', form.rewards]], 'left')
  grid.row(100, 56, [0, 60, 500], [['年度考\n核结果', form.assessments]], 'left')
  grid.row(156, 76, [0, 60, 500], [['任免\n理由', form.reason]], 'left')
  grid.label('家庭\n主要\n成员\n及\n重要\n社会\n关系', { x: 0, y: 232, width: 60, height: 288 })
  layOutRelatives(grid, form.kin, form.filledOn)
  layOutOpinion(grid, '呈报\n单位', form.submittedBy, { x: 0, y: 520, width: 500, height: 80 })
  layOutOpinion(grid, '审批\n机关\n意见', form.approval, { x: 0, y: 600, width: 260, height: 112 })
  layOutOpinion(grid, '行政\n机关\n任免\n意见', form.administration, { x: 260, y: 600, width: 240, height: 112 })
  grid.write('填表人', `填表人：${form.filledBy}`, { x: 0, y: 712, width: 500, height: 24 }, 'left')
  return grid
}

/** Lays out seven rows, as on the printed form. With more relatives, the rows shrink to share the same space. */
function layOutRelatives(grid: Grid, relatives: readonly Relative[], on: string): void {
  const field = '家庭主要成员及重要社会关系'
  const edges = [60, 110, 190, 230, 300, 500]
  const area = (i: number, y: number, height: number) => ({ x: edges[i] ?? 0, y, width: (edges[i + 1] ?? 0) - (edges[i] ?? 0), height })
  for (const [i, label] of ['称谓', '姓名', '年龄', '政治面貌', '工作单位及职务'].entries()) grid.label(label, area(i, 232, 28))
  const rows = Math.max(7, relatives.length)
  const top = (row: number) => 260 + Math.round((260 * row) / rows)
  for (let row = 0; row < rows; row += 1) {
    const { relation = '', name = '', bornIn = '', politics = '', work = '' } = relatives[row] ?? {}
    const age = /已故|已去世/.test(work) ? '' : ageOf(bornIn, on)
    for (const [i, text] of [relation, name, age, politics, work].entries())
      grid.cell(field, text, area(i, top(row), top(row + 1) - top(row)), i === 4 ? 'left' : 'center')
  }
}

/** Lays out a label and an opinion, with space below for the official stamp and date. */
function layOutOpinion(grid: Grid, label: string, text: string, { x, y, width, height }: Area): void {
  const right = { x: x + 60, y, width: width - 60, height }
  grid.label(label, { x, y, width: 60, height })
  grid.frames.push(right)
  grid.write(label.replaceAll('\n', ''), text, { ...right, height: height - 24 }, 'left')
  grid.write('盖章', '（盖章）　　年　　月　　日', { ...right, y: y + height - 24, height: 24 }, 'right', 10.5)
}
