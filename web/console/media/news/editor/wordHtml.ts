/** Converts what is special in the HTML of Word and WPS: hidden text, fields, symbol fonts, pinyin and lists. */
import { blackOut, computeField, type DocxInline, type DocxUnused, formatNumber, readText } from '#docx'
import { inlineToHtml } from './docxToHtml.ts'
import { inheritedStyle, ownStyle } from './htmlStyles.ts'

const descendantsOf = (node: Node): ChildNode[] => [...node.childNodes].flatMap((child) => [child, ...descendantsOf(child)])

function parseFragment(body: HTMLElement, html: string): HTMLElement {
  return Object.assign(body.ownerDocument.createElement('span'), { innerHTML: html })
}

const toElement = (body: HTMLElement, inlines: DocxInline[]) => parseFragment(body, inlines.map((inline) => inlineToHtml(inline)).join(''))

function findUnusedKind(element: Element): DocxUnused['kind'] | undefined {
  if (element.matches('.msoDel, del[cite], del[datetime]')) return 'deleted'
  const part = /^(comment|header|footer)/.exec(ownStyle(element, 'mso-element') ?? '')?.[0]
  if (part !== undefined) return part as DocxUnused['kind']
  // `mso-hide: screen` is hidden only in Word's web view.
  const hiding = ownStyle(element, 'mso-hide')
  return hiding === 'all' || element.hasAttribute('hidden') || (ownStyle(element, 'display') === 'none' && hiding !== 'screen')
    ? 'hidden'
    : undefined
}

/** Removes hidden text, tracked deletions and comments, and returns their text. */
export function removeUnused(body: HTMLElement): DocxUnused[] {
  for (const anchor of body.querySelectorAll('.msocomanchor, .msocomoff')) anchor.remove()
  // The underline of a tracked insertion is not part of the text.
  for (const insertion of body.querySelectorAll('.msoIns')) insertion.removeAttribute('data-style')
  return [...body.querySelectorAll('*')].flatMap((element) => {
    const kind = findUnusedKind(element)
    if (kind === undefined || !body.contains(element)) return []
    element.remove()
    const text = element.textContent.trim()
    return text === '' ? [] : [{ kind, text }]
  })
}

/** The instruction of a field is in a comment. Adds the equations and check boxes for which Word writes nothing else. */
export function convertFields(body: HTMLElement): void {
  let field: { instruction: string; isShown: boolean } | undefined
  for (const node of descendantsOf(body)) {
    const text = node.nodeValue ?? ''
    if (node.nodeType !== Node.COMMENT_NODE) {
      if (field && (text.trim() !== '' || ['IMG', 'INPUT'].includes(node.nodeName))) field.isShown = true
      continue
    }
    if (!text.startsWith('[if supportFields]>')) continue
    if (text.includes('field-begin')) field = { instruction: '', isShown: false }
    if (field === undefined) continue
    field.instruction += parseFragment(body, text.replaceAll(/^[^>]*>|<[^<>]*>?/g, '')).textContent.replaceAll(/\s+/g, ' ')
    if (!text.includes('field-end')) continue
    // The clipboard does not say whether a form's box is ticked.
    const inlines: DocxInline[] = /^ ?FORM(CHECK|DROP)/.test(field.instruction)
      ? [{ type: 'notice', kind: 'field' }]
      : computeField({ instruction: field.instruction, isSeparated: true, hasResult: false })
    if (!field.isShown) node.replaceWith(toElement(body, inlines))
    field = undefined
  }
}

const isBlack = (colour: string | undefined): boolean => /^(black|windowtext|#000(000)?|rgb\(0, ?0, ?0\))$/.test(colour ?? '')
const isRedacted = (element: Element | null): boolean =>
  isBlack(inheritedStyle(element, 'mso-highlight'))
    ? isBlack(inheritedStyle(element, 'color') ?? 'black')
    : isBlack(inheritedStyle(element, 'background')) && isBlack(inheritedStyle(element, 'color'))

/** Replaces the letters of symbol fonts, check boxes and blacked-out text with the signs that they show. */
export function convertSymbols(body: HTMLElement): void {
  for (const box of body.querySelectorAll('input[type=checkbox]')) box.replaceWith(box.hasAttribute('checked') ? '☑' : '☐')
  for (const node of descendantsOf(body)) {
    if (node.nodeType !== Node.TEXT_NODE) continue
    if (isRedacted(node.parentElement)) node.nodeValue = blackOut(node.nodeValue ?? '')
    const font = node.parentElement?.getAttribute('face') ?? inheritedStyle(node.parentElement, 'font-family') ?? ''
    const inlines = readText(node.nodeValue ?? '', font.split(',')[0]?.replaceAll(/["']/g, '').replaceAll(/\s+/g, ' '))
    if (inlines.map((inline) => (inline.type === 'text' ? inline.text : '')).join('') !== node.nodeValue)
      node.replaceWith(toElement(body, inlines))
  }
}

/** Moves each pronunciation into an attribute of the text below it. */
export function convertRuby(body: HTMLElement): void {
  for (const bracket of body.querySelectorAll('rp')) bracket.remove()
  for (const reading of body.querySelectorAll('rt')) {
    const base = body.ownerDocument.createElement('span')
    base.dataset['ruby'] = reading.textContent.trim()
    const isConverted = (node: Node) => node instanceof Element && node.hasAttribute('data-ruby')
    while (reading.previousSibling && !isConverted(reading.previousSibling)) base.prepend(reading.previousSibling)
    reading.replaceWith(base)
  }
}

const listFormats = new Map(Object.entries({ a: 'lowerLetter', A: 'upperLetter', i: 'lowerRoman', I: 'upperRoman' }))

/** A stored list counts 1, 2, 3. The items of any other list become paragraphs that start with their numbers. */
export function convertLetteredLists(body: HTMLElement): void {
  for (const list of body.querySelectorAll('ol')) {
    const format = listFormats.get(list.getAttribute('type') ?? '')
    const items = [...list.children].filter((child) => child.localName === 'li')
    let value = Number(list.getAttribute('start') ?? 1) - 1
    if (format === undefined && value >= 0 && !items.some((item) => item.hasAttribute('value'))) continue
    for (const item of items) {
      value = Math.min(Math.max(Number(item.getAttribute('value') ?? value + 1) || 0, 0), 9999)
      const block = body.ownerDocument.createElement('div')
      const firstText = descendantsOf(item).find((node) => node.nodeType === Node.TEXT_NODE && node.nodeValue?.trim())
      firstText?.before(`${formatNumber(value, format ?? 'decimal')}. `)
      block.append(...item.childNodes)
      item.replaceWith(block)
    }
    list.replaceWith(...list.childNodes)
  }
}

/**
 * Word and WPS write a list as paragraphs with an `mso-list` style and the marker as text. Bullets and Arabic numbers become real lists.
 * Other markers, such as 一、 and （一）, stay as text, because official documents are cited by them.
 */
export function convertWordLists(body: HTMLElement): void {
  /** The lists that the next item may continue, outermost first. `next` is undefined for bullets. */
  let open: { list: HTMLElement; level: number; next: number | undefined }[] = []
  for (const paragraph of body.querySelectorAll('p')) {
    const level = Number(/level(\d)/.exec(ownStyle(paragraph, 'mso-list') ?? '')?.[1] ?? 0)
    const marker = [...paragraph.querySelectorAll('span')].find((span) => ownStyle(span, 'mso-list') === 'ignore')
    const markerText = marker?.textContent.trim() ?? ''
    const number = /^[1-9]\d{0,3}[.\u3001\uff0e]$/.test(markerText) ? Number.parseInt(markerText) : undefined
    // The four letters are the usual bullets without their symbol font.
    if (level === 0 || (number === undefined && !/^([^\p{L}\p{N}☐☑☒□★]|[lnou])$/u.test(markerText))) continue
    marker?.remove()
    if (paragraph.previousElementSibling !== open[0]?.list) open = []
    let list = open.find((each) => each.level === level && each.next === number)?.list
    open = open.filter((each) => each.level < level)
    if (list === undefined) {
      list = body.ownerDocument.createElement(number === undefined ? 'ul' : 'ol')
      if (number !== undefined) list.setAttribute('start', String(number))
      if (open.length === 0) paragraph.before(list)
      else open.at(-1)?.list.lastElementChild?.append(list)
    }
    open.push({ list, level, next: number === undefined ? undefined : number + 1 })
    list.appendChild(body.ownerDocument.createElement('li')).append(paragraph)
  }
}
