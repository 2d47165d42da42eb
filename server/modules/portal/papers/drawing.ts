/** PDF drawing primitives: text with font fallback, lines and QR codes. The caller supplies the positions. */
import { create } from 'qrcode'
import type { Fonts } from './fonts.ts'
import { breakLines, type Line, type Measure, type Run, widthOf } from './lineBreaking.ts'

export const ink = '#000000'
const hair = 0.5

const widths = new Map<string, number>()
/** Matches a CJK character outside the Basic Multilingual Plane, which the main font may lack. */
const rare = /([\u{20000}-\u{3ffff}])/u

export class Pen {
  readonly #doc: PDFKit.PDFDocument
  readonly #fonts: Fonts
  readonly #slices = new Set<string>()

  constructor(doc: PDFKit.PDFDocument, fonts: Fonts) {
    this.#doc = doc
    this.#fonts = fonts
    doc.registerFont('regular', fonts.regular)
    doc.registerFont('bold', fonts.bold)
  }

  lines(runs: readonly Run[], size: number, width: number, indent = 0): Line[] {
    return breakLines(
      runs.map((run) => ({ ...run, text: this.#fonts.spelt(run.text) })),
      width,
      this.measure(size),
      indent,
    )
  }

  measure(size: number): Measure {
    return (character, bold) => {
      const key = `${bold ? 'b' : 'r'}${character}`
      let wide = widths.get(key)
      if (wide === undefined) {
        wide = this.#doc.font(this.#face(character, bold)).fontSize(100).widthOfString(character) / 100
        widths.set(key, wide)
      }
      return wide * size
    }
  }

  /** Name of the font that has this character. */
  #face(character: string, bold: boolean): string {
    const slice = this.#fonts.sliceWith(character)
    if (slice === undefined) return bold ? 'bold' : 'regular'
    if (!this.#slices.has(slice.name)) this.#doc.registerFont(slice.name, slice.font())
    this.#slices.add(slice.name)
    return slice.name
  }

  draw(line: Line, x: number, size: number, lead: number, y: number): void {
    const measure = this.measure(size)
    for (const { text, bold, x: begins } of line.pieces) {
      let at = x + begins
      for (const part of text.split(rare).filter(Boolean)) {
        const face = this.#face(part, bold)
        // Centre the text vertically. Noto Serif SC has an ascent of 1.151 em and a descent of 0.286 em.
        const where = [at, y + lead / 2 + size * 0.4325] as const
        const options = { lineBreak: false, characterSpacing: line.spacing, baseline: 'alphabetic' } as const
        // Fallback fonts have one weight, so simulate bold with a stroke.
        const edge = bold && face !== 'bold' ? { fill: true, stroke: true } : {}
        this.#doc
          .lineWidth(size / 40)
          .font(face)
          .fontSize(size)
        this.#doc.text(part, ...where, { ...options, ...edge })
        at += widthOf(part, bold, measure) + line.spacing * Array.from(part).length
      }
    }
  }

  rule(x1: number, y1: number, x2: number, y2: number): void {
    this.#doc.lineWidth(hair).moveTo(x1, y1).lineTo(x2, y2).stroke(ink)
  }

  rectangle(x: number, y: number, width: number, height: number): void {
    this.#doc.lineWidth(hair).rect(x, y, width, height).stroke(ink)
  }

  code(url: string, x: number, y: number, side: number): void {
    this.squares(create(url, { errorCorrectionLevel: 'M' }).modules, x, y, side)
    this.#doc.link(x, y, side, side, url)
  }

  /** Draws a QR code as vector squares, so that it prints sharply at any size. */
  squares(modules: ReturnType<typeof create>['modules'], x: number, y: number, side: number): void {
    const unit = side / modules.size
    for (let row = 0; row < modules.size; row += 1) {
      for (let column = 0; column < modules.size; column += 1) {
        if (modules.get(row, column) !== 0) this.#doc.rect(x + column * unit, y + row * unit, unit + 0.05, unit + 0.05)
      }
    }
    this.#doc.fill(ink)
  }
}
