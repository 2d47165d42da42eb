/** Resolves formatting through the document's defaults, its styles and their parents. */
import type { DocxFormat } from './model.ts'
import { childrenOf, findChild, isOn, isTrue, valueOf, type XmlElement } from './xml.ts'

const maxStyleDepth = 20

export interface RunStyle {
  format: DocxFormat
  isHidden: boolean
  /** The text has the colour of its background, as when a name is blacked out. */
  isRedacted: boolean
  isUpperCase: boolean
  font: string
  /** Above the baseline, in half points. */
  position: number
}

/** Returns the element at `path` in the first of `sources` that has it. */
export function findInherited(sources: readonly (XmlElement | undefined)[], ...path: string[]): XmlElement | undefined {
  for (const source of sources) {
    const found = findChild(source, ...path)
    if (found !== undefined) return found
  }
  return undefined
}

/** Does this `shd` element give a background other than white? */
export const isShaded = (shading: XmlElement | undefined): boolean =>
  !/^(auto|ffffff)$/i.test(shading?.attributes['fill'] ?? 'auto') || !/^(clear|nil)$/.test(shading?.attributes['val'] ?? 'nil')

/** Returns the colour that this `shd` element gives, or `outer` if it is transparent. */
export function fillOf(shading: XmlElement | undefined, outer: string | undefined): string | undefined {
  const { val, color = 'auto', fill = 'auto' } = shading?.attributes ?? {}
  const shown = val === 'solid' ? color.replace('auto', '000000') : fill
  return shown === 'auto' ? outer : shown.toUpperCase()
}

export class Styles {
  readonly #byId: Map<string | undefined, XmlElement>
  readonly #defaults: XmlElement | undefined
  readonly #normalId: string | undefined

  constructor(root: XmlElement | undefined) {
    const styles = childrenOf(root, 'style')
    this.#byId = new Map(styles.map((style) => [style.attributes['styleId'] ?? '', style]))
    this.#defaults = findChild(root, 'docDefaults', 'rPrDefault')
    const normal = styles.find(({ attributes }) => attributes['type'] === 'paragraph' && isTrue(attributes['default']))
    this.#normalId = normal?.attributes['styleId']
  }

  /** Lists a style and its ancestors, nearest first. */
  chain(id: string | undefined): XmlElement[] {
    const chain: XmlElement[] = []
    for (let style = this.#byId.get(id); style && chain.length < maxStyleDepth; style = this.#byId.get(valueOf(style, 'basedOn')))
      chain.push(style)
    return chain
  }

  ofParagraph(paragraph: XmlElement): XmlElement[] {
    return this.chain(valueOf(paragraph, 'pPr', 'pStyle') ?? this.#normalId)
  }

  /**
   * @param run an element that may have `rPr`
   * @param fill the colour behind the run
   */
  ofRun(run: XmlElement | undefined, paragraphStyles: readonly XmlElement[], fill?: string): RunStyle {
    const characterStyles = this.chain(valueOf(run, 'rPr', 'rStyle'))
    const sources = [run, ...characterStyles, ...paragraphStyles, this.#defaults]
    const find = (name: string) => findInherited(sources, 'rPr', name)
    // A switch that both styles set cancels itself (ECMA-376, 17.7.3).
    const toggle = (name: string) =>
      isOn(find(name)) &&
      (findChild(run, 'rPr', name) !== undefined ||
        ![characterStyles, paragraphStyles].every((each) => isOn(findInherited(each, 'rPr', name))))
    const color = valueOf(find('color'))?.toUpperCase() ?? ''
    const script = valueOf(find('vertAlign'))
    const highlight = valueOf(find('highlight')) ?? 'none'
    const format: DocxFormat = {
      ...(toggle('b') && { bold: true }),
      ...(toggle('i') && { italic: true }),
      ...(((valueOf(find('u')) ?? 'none') !== 'none' || isOn(find('em'))) && { underline: true }),
      ...((toggle('strike') || isOn(find('dstrike'))) && { strike: true }),
      ...((script === 'superscript' || script === 'subscript') && { script }),
      ...(/^(?!000000)[\dA-F]{6}$/.test(color) && { color }),
      ...((!/^(none|white)$/.test(highlight) || isShaded(find('shd'))) && { highlight: true }),
    }
    return {
      format,
      position: Number(valueOf(find('position')) ?? 0),
      // Automatic text turns white on dark shading, but not on a highlight.
      isRedacted: highlight === 'none' ? fillOf(find('shd'), fill) === color : highlight === 'black' && format.color === undefined,
      isHidden: toggle('vanish'),
      isUpperCase: toggle('caps'),
      font: find('rFonts')?.attributes['ascii'] ?? '',
    }
  }
}
