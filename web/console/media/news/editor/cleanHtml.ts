/**
 * Simplifies the HTML of Word, WPS, WeChat and web pages, so that the editor keeps its structure. This is not the security boundary: the
 * editor's schema drops unknown markup, and the server validates the document.
 */

const blockSelector = 'p, h1, h2, h3, h4, h5, h6, div, section, article, ul, ol, li, table, blockquote, figure, hr'
const textBlockSelector = 'p, h1, h2, h3, h4, h5, h6'

/**
 * Removes scripts and style sheets, and turns `style` and event attributes into data attributes. The content security policy refuses them
 * even in a document that is only parsed.
 */
export const disableInlineCode = (html: string): string =>
  html
    .replaceAll(/<(style|script)\b[^]*?(<\/\1\s*>|$)|<(base|link|meta)\b[^>]*>/gi, '')
    .replaceAll(/<[a-z](?:"[^"]*"|'[^']*'|[^'"<>])*>/gi, (tag) => tag.replaceAll(/(?<=[\s"'])(style|on[a-z]+)(?=\s*=)/gi, 'data-$1'))

/** Parses HTML without running or loading anything. Pictures stay as `img` elements, outside paragraphs. */
export function cleanHtml(html: string): HTMLElement {
  const { body } = new DOMParser().parseFromString(disableInlineCode(html), 'text/html')
  for (const element of body.querySelectorAll('*')) {
    const isHidden = ownStyle(element, 'display') === 'none' || ownStyle(element, 'mso-hide') === 'all'
    if (isHidden || element.matches('svg, template, textarea, select, button, a[href^="#footnote-ref"]')) element.remove()
  }
  // WeChat nests sections many levels deep. The innermost ones are the paragraphs.
  for (const element of body.querySelectorAll('div, section, figcaption')) if (!element.querySelector(blockSelector)) rename(element, 'p')
  // Level 1 is the article's title, so a text that uses it moves down by one level.
  const shift = body.querySelector('h1') === null ? 0 : 1
  for (const heading of body.querySelectorAll('h1, h2, h3, h4, h5, h6'))
    rename(heading, `h${Math.min(Number(heading.tagName.slice(1)) + shift, 4)}`)
  convertWordLists(body)
  convertTextStyles(body)
  for (const block of body.querySelectorAll<HTMLElement>(textBlockSelector)) {
    block.dataset['align'] ??= inheritedStyle(block, 'text-align') ?? block.getAttribute('align')?.toLowerCase() ?? ''
    const pictures = [...block.querySelectorAll('img')]
    if (pictures[0] !== undefined) block[textBefore(pictures[0], block) === '' ? 'before' : 'after'](...pictures)
    // Word and WeChat use blank paragraphs for spacing.
    if (block.textContent.trim() === '' && !block.querySelector('iframe, video, audio')) block.remove()
  }
  return body
}

/** Returns the text of `container` that precedes `element`. */
export function textBefore(element: Element, container: Element): string {
  const range = element.ownerDocument.createRange()
  range.setStart(container, 0)
  range.setEndBefore(element)
  return range.toString().trim()
}

function ownStyle(element: Element, property: string): string | undefined {
  const declaration = new RegExp(`(?:^|;)\\s*${property}\\s*:([^;!]*)`, 'i').exec(element.getAttribute('data-style') ?? '')
  return declaration?.[1]?.trim().toLowerCase()
}

function inheritedStyle(element: Element | null, property: string): string | undefined {
  return element === null ? undefined : (ownStyle(element, property) ?? inheritedStyle(element.parentElement, property))
}

function rename(element: Element, tagName: string): void {
  const renamed = element.ownerDocument.createElement(tagName)
  for (const name of ['data-style', 'data-align', 'align']) {
    const value = element.getAttribute(name)
    if (value !== null) renamed.setAttribute(name, value)
  }
  renamed.append(...element.childNodes)
  element.replaceWith(renamed)
}

const textStyles = [
  ['font-weight', /^(bold|[6-9]00)/, 'strong'],
  ['font-style', /^italic/, 'em'],
  ['text-decoration(?:-line)?', /underline/, 'u'],
] as const

/** Turns bold, italic and underline styles into elements. */
function convertTextStyles(body: HTMLElement): void {
  // Some editors wrap the whole clipboard in a `b` element that is not bold.
  for (const bold of body.querySelectorAll('b')) if (ownStyle(bold, 'font-weight') === 'normal') rename(bold, 'span')
  const texts = [...body.querySelectorAll(':not(h2, h3, h4, h2 *, h3 *, h4 *)')]
    .flatMap((element) => [...element.childNodes])
    .filter((node) => node instanceof Text && node.data.trim() !== '')
  for (const text of texts)
    for (const [property, pattern, tagName] of textStyles) {
      if (!pattern.test(inheritedStyle(text.parentElement, property) ?? '')) continue
      const wrapper = body.ownerDocument.createElement(tagName)
      text.replaceWith(wrapper)
      wrapper.append(text)
    }
}

/**
 * Word and WPS write a list as paragraphs with an `mso-list` style and the marker as text. Bullets and Arabic numbers become real lists.
 * Other markers, such as 一、 and （一）, stay as text, because official documents are cited by them.
 */
function convertWordLists(body: HTMLElement): void {
  /** The lists that the next item may continue, by level. */
  let openLists: HTMLElement[] = []
  for (const paragraph of body.querySelectorAll('p')) {
    const level = Number(/level(\d)/.exec(ownStyle(paragraph, 'mso-list') ?? '')?.[1] ?? 0)
    const marker = [...paragraph.querySelectorAll('span')].find((span) => ownStyle(span, 'mso-list') === 'ignore')
    const markerText = marker?.textContent.trim() ?? ''
    const number = /^(\d+)[.\u3001\uff0e]$/.exec(markerText)?.[1]
    if (level === 0 || (number === undefined && !/^[^\p{Script=Han}\p{N}]$/u.test(markerText))) continue
    marker?.remove()
    if (paragraph.previousElementSibling !== openLists[0]) openLists = []
    const depth = Math.min(level - 1, openLists.length)
    const tagName = number === undefined ? 'ul' : 'ol'
    let list = openLists[depth]
    if (list?.localName !== tagName) {
      list = body.ownerDocument.createElement(tagName)
      if (number !== undefined) list.setAttribute('start', number)
      if (depth === 0) paragraph.before(list)
      else openLists[depth - 1]?.lastElementChild?.append(list)
    }
    openLists = [...openLists.slice(0, depth), list]
    list.appendChild(body.ownerDocument.createElement('li')).append(paragraph)
  }
}
