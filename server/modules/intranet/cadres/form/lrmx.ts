/** Reads and writes `.lrmx`, the XML format of 任免审批表编辑器 that offices use to exchange forms. */
import Builder from 'fast-xml-builder'
import { XMLParser, XMLValidator } from 'fast-xml-parser'
import { decodeText } from '#modules/administration/imports'
import { validationError } from '#platform'
import type { ApprovalForm } from './content.ts'
import { type Elements, formatRelatives, fromElements, parseRelatives, relativeElements, toElements } from './elements.ts'
import { encodePortrait } from './portrait.ts'

/** Apart from the photo, a form has only a few thousand characters. */
export const maxLrmxBytes = 8 * 1024 * 1024
const maxElements = 1000
export const maxTextLength = 10_000

/** Writes elements as `.lrmx`. The watermark goes in an XML comment, which the editor ignores. */
export function writeLrmx({ Version, ...elements }: Elements, photo: Buffer | undefined, watermark: string): Buffer {
  const Item = parseRelatives(elements['JiaTingChengYuan'] ?? '').map((fields) =>
    Object.fromEntries(relativeElements.map((name, n) => [name, fields[n] ?? ''])),
  )
  const Person = { ...elements, JiaTingChengYuan: { Item }, ZhaoPian: photo?.toString('base64') ?? '', Version }
  const comment = `<!-- ${watermark.replaceAll(/-(?=-)/g, '- ').replaceAll(/[<>]/g, ' ')} -->`
  const xml = `<?xml version="1.0" encoding="utf-8"?>\n${new Builder({ format: true }).build({ Person })}${comment}\n`
  return Buffer.from(xml.replaceAll(/(?!\n)[\p{Cc}\p{Noncharacter_Code_Point}]/gu, ' '))
}

export const formAsLrmx = (form: ApprovalForm, watermark: string): Buffer => writeLrmx(toElements(form), form.photo, watermark)

const unreadableError = (zh: string, en: string) =>
  validationError(
    'LRMX_UNREADABLE',
    'body',
    `${zh}请用任免审批表编辑器重新保存后再导入。`,
    `${en} Save it again in the form’s editor, and import that.`,
  )

/** Editors save as UTF-8 or UTF-16, older ones as GBK. */
function decode(bytes: Buffer): string {
  try {
    return decodeText(bytes)
  } catch {
    throw unreadableError('无法识别文件编码。', 'The file encoding is not recognised.')
  }
}

type XmlNode = Record<string, unknown>
const elementsOf = (value: unknown): XmlNode => (typeof value === 'object' && value !== null ? (value as XmlNode) : {})

function textOf(within: XmlNode, name: string): string {
  const value = within[name] ?? ''
  if (typeof value !== 'string') throw unreadableError(`文件中的 ${name} 不是有效文本。`, `${name} in the file is not valid text.`)
  if (name !== 'ZhaoPian' && value.length > maxTextLength)
    throw unreadableError(`文件中的 ${name} 过长，请精简。`, `${name} in the file is too long.`)
  return value
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/(?!\n)[\p{Cc}\p{Noncharacter_Code_Point}]/gu, ' ')
    .trim()
}

function parse(bytes: Buffer): XmlNode {
  if (bytes.length > maxLrmxBytes)
    throw unreadableError('文件超过 8 MB，请压缩照片。', 'The file is larger than 8 MB; use a smaller photo.')
  const xml = decode(bytes)
  // Entities can be declared only in a DOCTYPE, so rejecting it prevents external entities and entity expansion.
  if (/<!(DOCTYPE|ENTITY)/i.test(xml))
    throw unreadableError('文件含有不支持的声明（DOCTYPE）。', 'The file contains an unsupported DOCTYPE.')
  const broken = unreadableError('.lrmx 文件不完整。', 'The .lrmx file is incomplete.')
  if (xml.split('<', 2 * maxElements + 1).length > 2 * maxElements || XMLValidator.validate(xml) !== true) throw broken
  try {
    const parser = new XMLParser({ parseTagValue: false, htmlEntities: true, isArray: (name) => name === 'Item' })
    return elementsOf(elementsOf(parser.parse(xml))['Person'])
  } catch {
    throw broken
  }
}

/** Checks whether a name can be written as an XML element. */
export const isElementName = (name: string): boolean => /^[A-Za-z]\w{0,63}$/.test(name)

/**
 * Reads the elements of an `.lrmx` file, also those that the form does not show.
 * @returns the photo as the file has it
 * @throws LRMX_UNREADABLE
 */
export function readElements(bytes: Buffer): { elements: Elements; photo: Buffer | undefined } {
  const { JiaTingChengYuan: family, ...person } = parse(bytes)
  const texts = Object.keys(person)
    .filter(isElementName)
    .map((name): [string, string] => [name, textOf(person, name)])
  const { ZhaoPian: photo = '', ...elements } = Object.fromEntries(texts)
  if (!elements['XingMing']) throw unreadableError('文件缺少姓名。', 'The name is missing from the file.')
  const items = elementsOf(family)['Item']
  const relatives = (Array.isArray(items) ? items.map(elementsOf) : []).map((item) => relativeElements.map((name) => textOf(item, name)))
  return {
    elements: { ...elements, JiaTingChengYuan: formatRelatives(relatives.filter((fields) => fields.some(Boolean))) },
    photo: photo === '' ? undefined : Buffer.from(photo, 'base64'),
  }
}

/**
 * Parses an `.lrmx` file.
 * @param today the default for a form without a date
 * @throws LRMX_UNREADABLE, FILE_NOT_READABLE
 */
export async function readLrmx(bytes: Buffer, today: string): Promise<ApprovalForm> {
  const { elements, photo } = readElements(bytes)
  return { ...fromElements(elements, today), ...(photo && { photo: await encodePortrait(photo) }) }
}
