/** Decodes a caption file, and removes the markup from its lines. */
import { isUtf8 } from 'node:buffer'

const count = (text: string, pattern: RegExp): number => text.length - text.replaceAll(pattern, '').length

function decodeUtf32(file: Buffer): string {
  const codes = Array.from({ length: file.length >> 2 }, (_, n) => (file[0] === 0 ? file.readUInt32BE(4 * n) : file.readUInt32LE(4 * n)))
  return codes.map((code) => String.fromCodePoint(code > 0x10ffff ? 0xfffd : code)).join('')
}

/** Subtitle tools on Chinese Windows save GBK, Big5 or UTF-16. A damaged character becomes U+FFFD. */
export function decodeCaptions(file: Buffer): string {
  const decode = (encoding: string) => new TextDecoder(encoding).decode(file)
  if (['fffe0000', '0000feff'].includes(file.toString('hex', 0, 4))) return decodeUtf32(file)
  // Every time has a colon. In UTF-16 the side of its zero byte gives the byte order, also without a byte order mark.
  const colon = file.indexOf('\0:\0')
  const mark = file.toString('hex', 0, 2)
  if (mark === 'fffe' || mark === 'feff') return decode(mark === 'fffe' ? 'utf-16le' : 'utf-16be')
  if (colon >= 0) return decode(colon % 2 === 1 ? 'utf-16le' : 'utf-16be')
  const utf8 = decode('utf-8')
  if (isUtf8(file) || count(utf8, /\ufffd/g) < count(utf8, /[\u4e00-\u9fff]/g) / 2) return utf8
  // In a Western language, accents and curly quotes are single bytes within words.
  const western = decode('windows-1252')
  if (count(western, /(?<=[A-Za-z ]{2})\P{ASCII}(?=\p{ASCII})/gu) > count(western, /\P{ASCII}/gu) / 2) return western
  // GB18030 includes GBK. It reads the commonest characters of Big5 as private ones.
  const [gbk, big5] = [decode('gb18030'), decode('big5')]
  const unlikely = /[\ue000-\uf8ff\ufffd]/g
  return count(big5, unlikely) < count(gbk, unlikely) / 2 && count(gbk, unlikely) > count(gbk, /[\u4e00-\u9fff]/g) / 20 ? big5 : gbk
}

const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', nbsp: ' ', quot: '"', apos: "'", lrm: '', rlm: '' }

function decodeEntity(entity: string, name: string): string {
  const code = Number(name.replace('#', '0'))
  return entities[name] ?? (code <= 0x10ffff ? String.fromCodePoint(code) : entity)
}

/** The tags of SRT and WebVTT, and the `{\an8}` codes of converted ASS files. Other text in angle brackets stays. */
const markup =
  /<\/?(?:[bius]|em|strong|ruby|[biuc]\.[\w.-]{1,200}|c|(?:v|font|span|lang)(?:[ .][^<>]{0,200})?|[\d:]{4,9}\.\d{3})>|\{\\[^{}]{0,200}\}|\{\/?[biu]\}/gi

/** Returns the text of a line, which may contain line breaks but no empty line. Pinyin above a character follows it in brackets. */
export const toPlainText = (line: string): string =>
  line
    .replaceAll(/<rt>([^<]{0,200})(?:<\/rt>)?/gi, '($1)')
    .replaceAll(markup, '')
    .replaceAll(/&(amp|lt|gt|nbsp|quot|apos|lrm|rlm|#\d{1,7}|#x[\da-fA-F]{1,6});/g, decodeEntity)
    .replaceAll(/\t|\\h/g, ' ')
    .replaceAll(/[\p{Cc}\p{Cs}]/gu, '')
    .split(/<(?:br|BR) ?\/?>|\\N/)
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .join('\n')
