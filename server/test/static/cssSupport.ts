/**
 * Finds the selectors, properties, values, functions, units and at-rules of a style sheet that the oldest supported browsers lack.
 * A feature is allowed inside `@supports`, after a supported value of the same property, or if its absence is harmless.
 */
import data from '@mdn/browser-compat-data' with { type: 'json' }
import type { Identifier } from '@mdn/browser-compat-data/types'
import { formatSupportGaps } from './supportGaps.ts'

export interface UnsupportedFeature {
  part: string
  /** Counted from 1. */
  line: number
  /** The browsers that lack it, each with the first version that has it. */
  where: string
}

type Feature = [part: string, entry: Identifier | undefined]

/** Features that a browser may ignore, by what the user sees then. */
const harmless = new Set(
  Object.values({
    'a phone has no pointer': ['cursor', 'resize', '-webkit-tap-highlight-color'],
    "the browser's own controls": ['accent-color', 'scrollbar-color', 'scrollbar-width'],
    'a text area keeps its rows, and scrolls': ['field-sizing'],
    'plainer text': ['text-wrap', 'text-decoration: dotted', 'font-family: ui-monospace'],
    "the print dialog's paper and margins": ['@page', 'size'],
  }).flat(),
)

/** The build adds the vendor prefix to these properties. */
const prefixedByBuild = /^(user-select|backdrop-filter|mask(-[a-z]+)?|text-size-adjust|print-color-adjust|hyphens|background-clip)\b/

const { selectors, properties, types, 'at-rules': atRules } = data.css as Record<string, Identifier | undefined>

/** CSS functions by name. MDN files some below their type, such as `color-mix` below `color`. */
const functions = new Map<string, Identifier>()
for (const [name, entry] of Object.entries({ ...types?.['color'], ...types?.['image'], ...types?.['basic-shape'], ...types }))
  functions.set(name, entry as Identifier)
for (const [name, entry] of Object.entries(types?.['gradient'] ?? {})) functions.set(name, entry as Identifier)

/** MDN files most newer units in groups. */
const unitGroups: [units: RegExp, key: string][] = [
  [/^dv/, 'viewport_percentage_units_dynamic'],
  [/^sv/, 'viewport_percentage_units_small'],
  [/^lv/, 'viewport_percentage_units_large'],
  [/^cq/, 'container_query_length_units'],
]

const findAll = (text: string, pattern: RegExp): string[] => Array.from(text.matchAll(pattern), ([, name = '']) => name)

function listSelectorFeatures(selector: string): Feature[] {
  const features = findAll(selector, /(::?[a-z][a-z-]*)/g).map((name): Feature => [name, selectors?.[name.replaceAll(':', '')]])
  if (/:nth-(last-)?child\([^)]* of /.test(selector)) features.push([':nth-child(of)', selectors?.['nth-child']?.['of_syntax']])
  return features
}

function listAtRuleFeatures(prelude: string): Feature[] {
  const [name = ''] = findAll(prelude, /^@([\w-]+)/g)
  const conditions = name === 'media' ? findAll(prelude, /\((?:min-|max-)?([a-z-]+)/g) : []
  return [[`@${name}`, atRules?.[name]], ...conditions.map((each): Feature => [`@media (${each})`, atRules?.['media']?.[each]])]
}

/** Before version 93, Chrome aligns to `start` and `end` only in a grid. MDN records that for some properties, and without the context. */
const flexAlignment = properties?.['justify-content']?.['start']

function findKeyword(property: string, word: string, isGrid: boolean): Identifier | undefined {
  if (/^(align-(items|self|content)|justify-content)$/.test(property) && /^(start|end)$/.test(word))
    return isGrid && property !== 'align-self' ? undefined : flexAlignment
  if (property === 'content' && word === '/') return properties?.['content']?.['alt_text']
  return properties?.[property]?.[word] ?? types?.['global_keywords']?.[word]
}

/** @param isGrid whether the same rule makes the element a grid */
function listValueFeatures(property: string, value: string, isGrid: boolean): Feature[] {
  const keywords = findAll(value, /(?<![\w#.-])([a-z][a-z-]*|\/)(?![\w(-])/g)
  return [
    ...keywords.map((word): Feature => [`${property}: ${word}`, findKeyword(property, word, isGrid)]),
    ...findAll(value, /([a-z][a-z-]*)\(/g).map((name): Feature => [`${name}()`, functions.get(name)]),
    ...findAll(value, /(?<![\w#])-?[\d.]+([a-z]+)\b/g).map((unit): Feature => [
      unit,
      types?.['length']?.[unitGroups.find(([units]) => units.test(unit))?.[1] ?? unit],
    ]),
  ]
}

function findGaps(features: Feature[]): Omit<UnsupportedFeature, 'line'>[] {
  return features.flatMap(([part, entry]) => {
    if (entry === undefined || !('__compat' in entry) || harmless.has(part) || harmless.has(part.split(': ')[0] ?? '')) return []
    const where = formatSupportGaps(entry, prefixedByBuild.test(part))
    return where === '' ? [] : [{ part, where }]
  })
}

/** @param css a valid style sheet, in which every declaration ends with a semicolon, as the formatter writes it */
export function findUnsupportedCss(css: string): UnsupportedFeature[] {
  // Comments, strings and addresses may hold any character. Blanking them keeps the line numbers.
  const text = css.replaceAll(/\/\*[^]*?\*\/|'[^']*'|"[^"]*"|url\([^'")]*\)/g, (skipped) => skipped.replaceAll(/./g, ' '))
  const found: UnsupportedFeature[] = []
  const blocks: { prelude: string; isGrid: boolean; withFallback: Set<string> }[] = []
  for (const { 1: space = '', 2: statement = '', 3: end, index } of text.matchAll(/(\s*)([^{};]*)([{};])/g)) {
    const block = blocks.at(-1)
    let gaps: ReturnType<typeof findGaps> = []
    if (end === '}') blocks.pop()
    else if (statement.startsWith('@')) gaps = findGaps(listAtRuleFeatures(statement))
    else if (end === '{') gaps = findGaps(listSelectorFeatures(statement))
    else {
      const [, property = '', value = ''] = /^([\w-]+)\s*:([^]*)/.exec(statement) ?? []
      const [atRule] = findAll(block?.prelude ?? '', /^@(page|font-face|property|counter-style)\b/g)
      const entry = (atRule === undefined ? undefined : atRules?.[atRule]?.[property]) ?? properties?.[property]
      gaps = findGaps([[property, entry], ...listValueFeatures(property, value, block?.isGrid === true)])
      // A custom property accepts any value, so its earlier value is no fallback.
      if (gaps.length === 0 && !property.startsWith('--')) block?.withFallback.add(property)
      if (block?.withFallback.has(property) === true && !value.includes('var(')) gaps = []
    }
    if (!blocks.some(({ prelude }) => /^@supports (?!not )/.test(prelude)))
      for (const gap of gaps) found.push({ ...gap, line: text.slice(0, index + space.length).split('\n').length })
    if (end === '{') {
      const isGrid = /display: (inline-)?grid/.test(text.slice(index, text.indexOf('}', index)))
      blocks.push({ prelude: statement, isGrid, withFallback: new Set() })
    }
  }
  return found
}
