/**
 * Simplifies the HTML of Word, WPS, WeChat and web pages, so that the editor keeps its structure. This is not the security boundary: the
 * editor's schema drops unknown markup, and the server validates the document.
 */
import type { DocxUnused } from '#docx'
import { applyClassStyles, inheritedStyle, ownStyle } from './htmlStyles.ts'
import { convertFields, convertLetteredLists, convertRuby, convertSymbols, convertWordLists, removeUnused } from './wordHtml.ts'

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
export function cleanHtml(html: string): { body: HTMLElement; unused: DocxUnused[] } {
  const { body } = new DOMParser().parseFromString(disableInlineCode(html), 'text/html')
  for (const element of body.querySelectorAll('svg, template, textarea, select, button')) element.remove()
  applyClassStyles(body, html)
  const unused = removeUnused(body)
  convertSymbols(body)
  convertFields(body)
  convertRuby(body)
  convertLetteredLists(body)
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
    for (const picture of block.querySelectorAll('img')) splitAt(picture)
  }
  // Word and WeChat use blank paragraphs for spacing.
  for (const block of body.querySelectorAll(textBlockSelector))
    if (block.textContent.trim() === '' && !block.matches('li > :first-child') && !block.querySelector('iframe, video, audio'))
      block.remove()
  return { body, unused }
}

/** Lifts a picture out of its paragraph, between the text before it and the text after it. */
function splitAt(picture: Element): void {
  for (let parent = picture.parentElement; parent?.closest(textBlockSelector); parent = picture.parentElement) {
    const rest = parent.cloneNode(false)
    while (picture.nextSibling) rest.appendChild(picture.nextSibling)
    parent.after(picture, rest)
  }
}

/** Returns the text of `container` that precedes `element`. */
export function textBefore(element: Element, container: Element): string {
  const range = element.ownerDocument.createRange()
  range.setStart(container, 0)
  range.setEndBefore(element)
  return range.toString().trim()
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
  ['text-decoration(?:-line)?', /line-through/, 's'],
  ['vertical-align', /^super/, 'sup'],
  ['vertical-align', /^sub/, 'sub'],
] as const

/** Turns text styles into elements. */
function convertTextStyles(body: HTMLElement): void {
  // Some editors wrap the whole clipboard in a `b` element that is not bold.
  for (const bold of body.querySelectorAll('b')) if (ownStyle(bold, 'font-weight') === 'normal') rename(bold, 'span')
  const texts = [...body.querySelectorAll('*')]
    .flatMap((element) => [...element.childNodes])
    .filter((node) => node instanceof Text && node.data.trim() !== '')
  for (const text of texts)
    for (const [property, pattern, tagName] of textStyles) {
      if (!pattern.test(inheritedStyle(text.parentElement, property) ?? '')) continue
      if (tagName === 'strong' && text.parentElement?.closest('h2, h3, h4')) continue
      const wrapper = body.ownerDocument.createElement(tagName)
      text.replaceWith(wrapper)
      wrapper.append(text)
    }
}
