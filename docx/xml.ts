/** An XML tree without namespace prefixes. No DTD is read, so no entity is expanded or fetched. */
import { Parser } from 'saxen'
import { DocxError } from './model.ts'

export interface XmlElement {
  name: string
  attributes: Record<string, string | undefined>
  children: XmlElement[]
  text: string
}

/** The readers are recursive. A text box in a nested table is about 40 levels deep. */
const maxDepth = 200
const maxElements = 1_000_000
const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

/** Decodes XML entities. Unlike saxen's own decoder, this keeps characters beyond U+FFFF, which occur in names. */
export const decodeXml = (text: string): string =>
  text.includes('&')
    ? text.replaceAll(/&(?:#(x[\da-fA-F]{1,5}|\d{1,6})|(amp|lt|gt|quot|apos));/g, (_, code?: string, name?: string) =>
        code === undefined ? (entities[name ?? ''] ?? '') : String.fromCodePoint(Number(`0${code}`)),
      )
    : text

const localName = (name: string) => name.slice(name.indexOf(':') + 1)

/** Returns the root element. @throws DocxError */
export function parseXml(bytes: Uint8Array): XmlElement {
  const top: XmlElement = { name: '', attributes: {}, children: [], text: '' }
  const open = [top]
  let count = 0
  const addText = (text: string) => {
    const element = open.at(-1)
    if (element?.children.length === 0) element.text += text
  }
  const parser = new Parser()
    .on('openTag', (name, attributes) => {
      if (open.length > maxDepth || ++count > maxElements) throw new DocxError('tooLarge')
      const element: XmlElement = { name: localName(name), attributes: {}, children: [], text: '' }
      for (const [key, value] of Object.entries(attributes()))
        if (key !== 'id' && !key.startsWith('xmlns')) element.attributes[localName(key)] = decodeXml(value)
      open.at(-1)?.children.push(element)
      open.push(element)
    })
    .on('closeTag', () => open.pop())
    .on('text', (text) => addText(decodeXml(text)))
    .on('cdata', addText)
  try {
    parser.write(new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-8').decode(bytes)).end()
  } catch (error) {
    throw error instanceof DocxError ? error : new DocxError('damaged')
  }
  if (top.children[0] === undefined || open.length !== 1) throw new DocxError('damaged')
  return top.children[0]
}

/** Follows a path of child names. */
export const findChild = (element: XmlElement | undefined, ...path: string[]): XmlElement | undefined =>
  path.reduce((parent, name) => parent?.children.find((child) => child.name === name), element)

/** Lists the children with this name. */
export const childrenOf = (element: XmlElement | undefined, name: string): XmlElement[] =>
  element?.children.filter((child) => child.name === name) ?? []

/** Returns the `val` attribute at the end of a path of child names. */
export const valueOf = (element: XmlElement | undefined, ...path: string[]): string | undefined =>
  findChild(element, ...path)?.attributes['val']

/** Reads a switch such as `<w:b/>` or `<w:b w:val="0"/>`. */
export const isOn = (element: XmlElement | undefined): boolean =>
  element !== undefined && !['0', 'false', 'off', 'none'].includes(element.attributes['val'] ?? '')

/** Reads a boolean attribute. */
export const isTrue = (value: string | undefined): boolean => ['1', 'true', 't', 'on'].includes(value ?? '')

/** Reads a whole number between 0 and `max`. */
export const toInteger = (value: string | undefined, max = 1_000_000): number | undefined =>
  value !== undefined && /^\d+$/.test(value) ? Math.min(Number(value), max) : undefined

/** Returns all text below an element, shown or not, with a space after each paragraph. */
export function rawText(element: XmlElement | undefined): string {
  if (element === undefined || element.name === 'Fallback') return ''
  if (element.name === 't' || element.name === 'delText') return element.text
  if (element.name === 'textpath') return element.attributes['string'] ?? ''
  return element.children.map(rawText).join('') + (element.name === 'p' ? ' ' : '')
}

/** Returns the children. `AlternateContent` holds the same thing twice, so only one version is returned. */
export function contentOf(element: XmlElement): XmlElement[] {
  if (element.name !== 'AlternateContent') return element.children
  const choice = findChild(element, 'Choice')
  return (findChild(choice, 'drawing') ? choice : (findChild(element, 'Fallback') ?? choice))?.children ?? []
}
