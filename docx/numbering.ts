/** Counts automatic numbers, which the file does not store. */
import type { DocxNumber } from './model.ts'
import { formatNumber } from './numberFormats.ts'
import { findInherited, type Styles } from './styles.ts'
import { decodeSymbols } from './symbols.ts'
import { childrenOf, findChild, isOn, toInteger, valueOf, type XmlElement } from './xml.ts'

const levelCount = 9
const maxPatternLength = 100

interface List {
  levels: (XmlElement | undefined)[]
  starts: number[]
  /** The levels that start again when this list first uses them. */
  restarts: Set<number>
  /** The last number of each level. Lists with the same abstract definition share it. */
  counts: (number | undefined)[]
}

const byLevel = (elements: XmlElement[]) =>
  Array.from({ length: levelCount }, (_, level) => elements.find(({ attributes }) => Number(attributes['ilvl']) === level))

function formatOf(level: XmlElement | undefined): string {
  const format = findChild(level, 'numFmt') ?? findChild(level, 'AlternateContent', 'Choice', 'numFmt')
  return format?.attributes['format'] ?? valueOf(format) ?? 'decimal'
}

export class Numbering {
  readonly #lists = new Map<string | undefined, List>()

  constructor(root: XmlElement | undefined, styles: Styles) {
    const definitions = new Map(
      childrenOf(root, 'abstractNum').map((each) => [
        each.attributes['abstractNumId'],
        { levels: byLevel(childrenOf(each, 'lvl')), link: valueOf(each, 'numStyleLink'), counts: [] },
      ]),
    )
    const instances = new Map(childrenOf(root, 'num').map((each) => [each.attributes['numId'] ?? '', each]))
    const definitionOf = (id = '') => definitions.get(valueOf(instances.get(id), 'abstractNumId'))
    for (const [id, instance] of instances) {
      const own = definitionOf(id)
      const definition = definitionOf(valueOf(styles.chain(own?.link)[0], 'pPr', 'numPr', 'numId')) ?? own
      if (definition === undefined || id === '0') continue
      const overrides = byLevel(childrenOf(instance, 'lvlOverride'))
      const levels = overrides.map((override, level) => findChild(override, 'lvl') ?? definition.levels[level])
      this.#lists.set(id, {
        levels,
        starts: levels.map((each, level) => toInteger(valueOf(overrides[level], 'startOverride') ?? valueOf(each, 'start')) ?? 0),
        restarts: new Set(overrides.flatMap((override, level) => (findChild(override, 'startOverride') ? [level] : []))),
        counts: definition.counts,
      })
    }
  }

  /** Counts a paragraph and returns its number, if it shows one. Call it in reading order. */
  next(paragraph: XmlElement, styles: readonly XmlElement[]): DocxNumber | 'unknown' | undefined {
    const property = (name: string) => valueOf(findInherited([paragraph, ...styles], 'pPr', 'numPr', name))
    const list = this.#lists.get(property('numId'))
    if (list === undefined) return undefined
    const linked = styles.map(({ attributes }) => list.levels.findIndex((each) => valueOf(each, 'pStyle') === attributes['styleId']))
    const level = toInteger(property('ilvl')) ?? linked.find((each) => each >= 0) ?? 0
    const definition = list.levels[level]
    if (definition === undefined) return undefined
    advance(list, level)
    const pattern = (valueOf(definition, 'lvlText') ?? '').slice(0, maxPatternLength)
    if (pattern.trim() === '' || isOn(findChild(definition, 'rPr', 'vanish'))) return undefined
    if (formatOf(definition) === 'bullet') {
      const font = findChild(definition, 'rPr', 'rFonts')?.attributes['ascii'] ?? ''
      return {
        text: decodeSymbols(pattern, font)
          .map((sign) => sign ?? '•')
          .join(''),
        level,
        isBullet: true,
      }
    }
    const parts = pattern.split(/%([1-9])/).map((part, index) => {
      if (index % 2 === 0) return part
      const format = formatOf(list.levels[Number(part) - 1])
      const isArabic = isOn(findChild(definition, 'isLgl')) && format !== 'decimalZero'
      return formatNumber(list.counts[Number(part) - 1] ?? 1, isArabic ? 'decimal' : format)
    })
    if (parts.includes(undefined)) return 'unknown'
    const text = parts.join('').trim()
    return text === '' ? undefined : { text, level, isBullet: false }
  }
}

function advance({ levels, starts, restarts, counts }: List, level: number): void {
  for (let above = 0; above < level; above++) counts[above] ??= starts[above]
  const last = counts[level]
  counts[level] = restarts.delete(level) || last === undefined ? starts[level] : last + 1
  // Articles (条) run on through the chapters: their level has `lvlRestart` 0.
  for (let below = level + 1; below < levelCount; below++)
    if (level < (toInteger(valueOf(levels[below], 'lvlRestart')) ?? below)) counts[below] = undefined
}
