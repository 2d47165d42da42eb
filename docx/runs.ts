/** Reads the content of one paragraph, with tracked changes accepted. */
import { scriptText } from '#contract/media/scriptText'
import type { Context } from './context.ts'
import { readDrawing } from './drawings.ts'
import { readEquation } from './equations.ts'
import { computeField, findFieldLink, readText } from './fields.ts'
import { DocxError, type DocxFormat, type DocxInline, type DocxText, type DocxUnused } from './model.ts'
import type { RunStyle } from './styles.ts'
import { blackOut } from './text.ts'
import { contentOf, findChild, isTrue, rawText, type XmlElement } from './xml.ts'

const maxFieldDepth = 50
/** In half points. */
const minExponentRise = 5
const characters = new Map(Object.entries({ tab: '\t', ptab: '\t', br: '\n', cr: '\n', noBreakHyphen: '-' }))
const formatKeys = ['bold', 'italic', 'underline', 'strike', 'script', 'color', 'highlight', 'href'] as const
const canJoin = (a: DocxText, b: DocxText) => !a.ruby && !b.ruby && formatKeys.every((key) => a[key] === b[key])

export class RunReader {
  readonly content: DocxInline[] = []
  readonly textBoxes: XmlElement[] = []
  readonly #context: Context
  readonly #styles: readonly XmlElement[]
  #lastUnused: DocxUnused | undefined
  #baseline = Infinity

  constructor(context: Context, paragraphStyles: readonly XmlElement[]) {
    this.#context = context
    this.#styles = paragraphStyles
  }

  /** Enters unknown elements too, so that no wrapper (content control, smart tag, insertion) hides its text. */
  read(element: XmlElement, outer: DocxFormat = {}): void {
    const { name, attributes } = element
    if (name.endsWith('Pr') || name === 'moveFrom') return
    if (name === 'del') return this.#skip('deleted', rawText(element))
    if (name === 'oMath') return this.#addEquation(element)
    if (name === 'r') {
      const style = this.#context.styles.ofRun(element, this.#styles, this.#context.fill)
      this.#detectExponent(findChild(element, 't')?.text, style)
      for (const child of element.children) this.#readRunChild(child, { ...style, format: { ...style.format, ...outer } })
      return
    }
    const field = name === 'fldSimple' ? { instruction: attributes['instr'] ?? '', isSeparated: false, hasResult: false } : undefined
    const href = name === 'hyperlink' ? this.#context.part.relationships.get(attributes['id'] ?? '')?.target : field && findFieldLink(field)
    const anchor = attributes['anchor'] ? `#${attributes['anchor']}` : ''
    for (const [index, child] of contentOf(element).entries()) {
      if (name === 'oMathPara' && element.children[index - 1]?.name === 'oMath') this.#add(readText('\n'))
      this.read(child, href === undefined ? outer : { ...outer, href: href + anchor })
    }
    if (field && rawText(element) === '' && !findChild(element, 'r', 'drawing')) this.#add(computeField(field))
  }

  /** Files that were converted from PDF raise an exponent by its position instead of marking it. */
  #detectExponent(text: string | undefined, { position, format }: RunStyle): void {
    if (text === undefined) return
    if (position > 0 && position - this.#baseline >= minExponentRise && /^[\d+−-]{1,3} ?$/.test(text)) format.script ??= 'superscript'
    else this.#baseline = position
  }

  #addEquation(element: XmlElement): void {
    const last = this.content.at(-1)
    // A digit before a fraction must not join its numerator.
    if (last?.type === 'text' && /\d/.test(last.text.slice(-1)) && findChild(element, 'f')) this.#add(readText(' '))
    this.#add([readEquation(element)])
  }

  #readRunChild(element: XmlElement, style: RunStyle): void {
    const { name, attributes, text } = element
    const character = characters.get(name)
    if (character !== undefined) return this.#add(readText(character), style)
    switch (name) {
      case 'rPr':
        return
      case 't':
        return this.#add(readText((style.isUpperCase ? text.toUpperCase() : text).replaceAll(/[\r\n]+/g, ' '), style.font), style)
      case 'instrText':
        return this.#context.fields.some((field) => !field.isSeparated) ? this.#add(readText(text), style) : undefined
      case 'sym':
        return this.#add(readText(String.fromCharCode(Number.parseInt(attributes['char'] ?? '', 16) || 0xf0ff), attributes['font']), style)
      case 'fldChar':
        return this.#readFieldMark(element, style)
      case 'ruby':
        return this.#readRuby(element, style)
      case 'footnoteReference':
      case 'endnoteReference':
        return this.#readNoteReference(element, style)
      case 'drawing':
      case 'pict':
      case 'object':
      case 'contentPart':
        return this.#readDrawing(element, style)
      default:
        for (const child of contentOf(element)) this.#readRunChild(child, style)
    }
  }

  #readNoteReference({ name, attributes }: XmlElement, style: RunStyle): void {
    if (style.isHidden) return
    const kind = name === 'footnoteReference' ? 'footnote' : 'endnote'
    const text = this.#context.citeNote(kind, attributes['id'] ?? '', isTrue(attributes['customMarkFollows']))
    this.#add([{ type: 'text', text, script: 'superscript' }], style)
  }

  #readRuby(element: XmlElement, style: RunStyle): void {
    const base = new RunReader({ ...this.#context, fields: [] }, this.#styles)
    for (const child of findChild(element, 'rubyBase')?.children ?? []) base.read(child)
    const [last, ruby] = [base.content.at(-1), rawText(findChild(element, 'rt')).trim()]
    if (last?.type === 'text' && ruby !== '') last.ruby = ruby
    this.#add(base.content, style)
  }

  #readDrawing(element: XmlElement, style: RunStyle): void {
    if (style.isHidden) return this.#skip('hidden', rawText(element))
    const { archive, part } = this.#context
    const drawing = readDrawing(element, (id = '') => archive.get(part.relationships.get(id)?.target ?? ''))
    this.#add(drawing.content)
    this.#skip('hidden', drawing.hiddenText)
    for (const textBox of drawing.textBoxes) this.textBoxes.push(textBox)
  }

  #readFieldMark(element: XmlElement, style: RunStyle): void {
    const { fields } = this.#context
    const [type, field] = [element.attributes['fldCharType'], fields.at(-1)]
    if (type === 'begin') fields.push({ instruction: '', isSeparated: false, hasResult: false, form: findChild(element, 'ffData') })
    if (fields.length > maxFieldDepth) throw new DocxError('damaged')
    if (field && type === 'separate') field.isSeparated = true
    if (field && type === 'end') {
      fields.pop()
      if (!field.hasResult) this.#add(computeField(field), style)
    }
  }

  #add(inlines: DocxInline[], { format = {}, isHidden = false, isRedacted = false }: Partial<RunStyle> = {}): void {
    const { fields, hasBackground } = this.#context
    const unfinished = fields.filter((field) => !field.isSeparated).at(-1)
    const isWhiteOnWhite = format.color === 'FFFFFF' && !format.highlight && (isRedacted || !hasBackground)
    for (const inline of inlines) {
      const text = inline.type === 'text' ? inline.text : undefined
      if (text === '') continue
      for (const field of fields) field.hasResult ||= field.isSeparated
      if (unfinished && text !== undefined)
        unfinished.instruction += format.script && /^[\d+-]+$/.test(text) ? scriptText(text, format.script) : text
      else if (isHidden || (isWhiteOnWhite && text?.trim())) this.#skip('hidden', text ?? '')
      else if (isRedacted && text !== undefined) this.#append({ type: 'text', text: blackOut(text) })
      else this.#append(inline.type === 'text' ? { ...format, ...inline } : inline)
    }
  }

  #append(inline: DocxInline): void {
    const last = this.content.at(-1)
    const href = this.#context.fields.map(findFieldLink).find((each) => each !== undefined)
    if (inline.type === 'text' && href !== undefined) inline.href = href
    this.#lastUnused = undefined
    if (inline.type === 'text' && last?.type === 'text' && canJoin(last, inline)) last.text += inline.text
    // A flow chart has dozens of arrows in one paragraph.
    else if (inline.type !== 'notice' || last?.type !== 'notice' || last.kind !== inline.kind) this.content.push(inline)
  }

  #skip(kind: DocxUnused['kind'], text: string): void {
    if (this.#lastUnused?.kind === kind) this.#lastUnused.text += text
    else if (text !== '') {
      this.#lastUnused = { kind, text }
      this.#context.unused.push(this.#lastUnused)
    }
  }
}
