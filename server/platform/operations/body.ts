/**
 * Parses request bodies and sanitises their strings so that the database, PDFs and Excel files can hold them. All rules about characters
 * and nesting depth are in this file.
 */
import { isUtf8 } from 'node:buffer'
import { parse } from 'node:querystring'
import { DomainError, type FieldProblem } from '../runtime/errors.ts'

const mostDeep = 32
/** Maximum values per body. The longest real list has a few thousand. */
const mostValues = 50_000
/** Maximum errors reported per request; the client sees the rest on its next attempt. */
export const mostNamed = 20

/** Stored text must be well-formed Unicode, and PostgreSQL cannot store the null character. */
const isKeepable = (text: string): boolean => !text.includes('\0') && text.isWellFormed()

const refusedText =
  '含有无法保存的字符（空字符或不完整的字符），请删去后再发 / holds a character that cannot be kept (null or half a character); remove it'
const refusedName = '不认识这个字段，请删去后再发 / no such field; remove it'
const refusedNumber = '内容太多，请分几次发送 / holds too much; send it in several parts'
const refusedDepth = '层次太多，请减少嵌套 / nested too deeply'

/** Joiners and variation selectors inside an emoji. They are invisible, but removing them breaks the emoji. */
const joint = String.raw`(?<=[\p{Extended_Pictographic}\p{Emoji_Modifier}\ufe0f])\u200d(?=\p{Extended_Pictographic})|(?<=\p{Extended_Pictographic})\ufe0f|\ufe0f(?=\u20e3)`
/**
 * Invisible characters: controls (except tab and line ends), direction marks, zero-width characters and noncharacters. They make names
 * unsearchable, and some break files or reverse text.
 */
const unseen = String.raw`(?![\t\n\r])[\p{Cc}\p{Default_Ignorable_Code_Point}\ufff9-\ufffb\ufffe\uffff]`
const unseenAll = new RegExp(`(?!${joint})${unseen}`, 'gu')

/**
 * Silently removes invisible characters, which come with text pasted from Word, chats or terminals. A vertical tab is Word's line break.
 */
const cleaned = (text: string): string =>
  text.search(unseenAll) === -1 ? text : text.replaceAll(String.fromCharCode(0x0b), '\n').replaceAll(unseenAll, '')

/** Removes invisible characters from all strings in a value, in place. Adds the paths of unstorable values to `found`. */
export function clean<T>(value: T, path: string, found: FieldProblem[], depth = 0, left = { values: mostValues }): T {
  if (found.length >= mostNamed) return value
  if (typeof value === 'string') {
    if (!isKeepable(value)) found.push({ path, message: refusedText })
    return cleaned(value) as T
  }
  if (typeof value !== 'object' || value === null) return value
  if (depth >= mostDeep) {
    found.push({ path, message: refusedDepth })
    return value
  }
  const inside = value as Record<string, unknown>
  const keys = Object.keys(inside)
  left.values -= keys.length
  if (left.values < 0) {
    if (found.every(({ message }) => message !== refusedNumber)) found.push({ path, message: refusedNumber })
    return value
  }
  for (const key of keys) {
    if (isKeepable(key) && key !== '__proto__') inside[key] = clean(inside[key], `${path}.${key}`, found, depth + 1, left)
    else found.push({ path: `${path}.${key.toWellFormed().replaceAll('\0', '�')}`, message: refusedName })
  }
  return value
}

/** A body declared as JSON. It stays unparsed until the caller is authorized. */
export class JsonText {
  readonly bytes: Buffer
  constructor(bytes: Buffer) {
    this.bytes = bytes
  }
}

/** Reads JSON. @throws DomainError NOT_JSON, or INVALID naming the fields that cannot be stored */
export function readJson(bytes: Buffer): unknown {
  if (!isUtf8(bytes)) throw new DomainError('NOT_JSON')
  let value: unknown
  try {
    value = JSON.parse(bytes.toString('utf8'))
  } catch {
    throw new DomainError('NOT_JSON')
  }
  return keepable(value)
}

/** Parses the protected header of a compact JWS or JWE with the rules for bodies; undefined if invalid. It verifies nothing. */
export function findHeader(compact: string): Record<string, unknown> | undefined {
  try {
    const header = readJson(Buffer.from(compact.split('.', 1)[0] ?? '', 'base64url'))
    return typeof header === 'object' && header !== null ? (header as Record<string, unknown>) : undefined
  } catch {
    return undefined
  }
}

/** Reads application/x-www-form-urlencoded; a name that comes twice gives a list. @throws DomainError INVALID */
export const readForm = (bytes: Buffer | undefined): unknown => keepable(parse(bytes?.toString('utf8') ?? ''))

function keepable(value: unknown): unknown {
  const fields: FieldProblem[] = []
  const kept = clean(value, 'body', fields)
  if (fields.length > 0) throw new DomainError('INVALID', { fields })
  return kept
}
