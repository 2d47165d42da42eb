/** PDF drawing primitives: text with font fallback, lines and QR codes. The caller supplies the positions. */
import type { QRCode } from 'qrcode'
import { loadQrcode } from '#platform'
import { type Fonts, openFont } from './fonts.ts'
import { breakLines, type Line, type Measure, type Run, widthOf } from './lineBreaking.ts'

export const textColour = '#000000'
const hairlineWidth = 0.5

const widthCache = new Map<string, number>()
/** Matches a CJK character outside the Basic Multilingual Plane, which the main font may lack. */
const rareCharacter = /([\u{20000}-\u{3ffff}])/u

export class Pen {
  readonly #doc: PDFKit.PDFDocument
  readonly #fonts: Fonts
  readonly #slices = new Set<string>()

  constructor(doc: PDFKit.PDFDocument, fonts: Fonts) {
    this.#doc = doc
    this.#fonts = fonts
    doc.registerFont('regular', openFont(fonts.regular))
    doc.registerFont('bold', openFont(fonts.bold))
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
      let emWidth = widthCache.get(key)
      if (emWidth === undefined) {
        emWidth = this.#doc.font(this.#face(character, bold)).fontSize(100).widthOfString(character) / 100
        widthCache.set(key, emWidth)
      }
      return emWidth * size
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
    for (const { text, bold, x: offset } of line.pieces) {
      let at = x + offset
      for (const part of text.split(rareCharacter).filter(Boolean)) {
        const face = this.#face(part, bold)
        // Centre the text vertically. Noto Serif SC has an ascent of 1.151 em and a descent of 0.286 em.
        const where = [at, y + lead / 2 + size * 0.4325] as const
        const options = { lineBreak: false, characterSpacing: line.spacing, baseline: 'alphabetic' } as const
        // Fallback fonts have one weight, so simulate bold with a stroke.
        const fauxBold = bold && face !== 'bold' ? { fill: true, stroke: true } : {}
        this.#doc
          .lineWidth(size / 40)
          .font(face)
          .fontSize(size)
        this.#doc.text(part, ...where, { ...options, ...fauxBold })
        at += widthOf(part, bold, measure) + line.spacing * Array.from(part).length
      }
    }
  }

  rule(x1: number, y1: number, x2: number, y2: number): void {
    this.#doc.lineWidth(hairlineWidth).moveTo(x1, y1).lineTo(x2, y2).stroke(textColour)
  }

  rectangle(x: number, y: number, width: number, height: number): void {
    this.#doc.lineWidth(hairlineWidth).rect(x, y, width, height).stroke(textColour)
  }

  code(url: string, x: number, y: number, side: number): void {
    this.squares(loadQrcode().create(url, { errorCorrectionLevel: 'M' }).modules, x, y, side)
    this.#doc.link(x, y, side, side, url)
  }

  /** Draws a QR code as vector squares, so that it prints sharply at any size. */
  squares(modules: QRCode['modules'], x: number, y: number, side: number): void {
    const unit = side / modules.size
    for (let row = 0; row < modules.size; row += 1) {
      for (let column = 0; column < modules.size; column += 1) {
        if (modules.get(row, column) !== 0) this.#doc.rect(x + column * unit, y + row * unit, unit + 0.05, unit + 0.05)
      }
    }
    this.#doc.fill(textColour)
  }
}
