/** Reads Moodle's GIFT format (https://docs.moodle.org/en/GIFT_format). Unsupported types become rows that fail with their name. */
import { newQuestion, type TextQuestion } from './question.ts'
import { parseLabel } from './syntax.ts'

/** While parsing, an escaped character is replaced by a noncharacter, which no text contains. */
const escapable = String.raw`~=#{}:\n`
const hideEscapes = (text: string): string =>
  text.replaceAll(/\\([~=#{}:\\n])/g, (_all, character: string) => String.fromCodePoint(0xfd_d0 + escapable.indexOf(character)))

const entities: Readonly<Record<string, string>> = {
  lt: '<',
  gt: '>',
  amp: '&',
  quot: '"',
  nbsp: ' ',
  ldquo: '“',
  rdquo: '”',
  lsquo: '‘',
  rsquo: '’',
  mdash: '—',
  ndash: '–',
  hellip: '…',
  middot: '·',
  times: '×',
}

function toPlainText(source: string, isHtml: boolean): string {
  const format = /^\s*\[(html|moodle|plain|markdown)\]/.exec(source)
  const text = source.slice(format?.[0].length).replaceAll(/[\uFDD0-\uFDD7]/g, (mark) => {
    return escapable.charAt((mark.codePointAt(0) ?? 0) - 0xfd_d0).replace('n', '\n')
  })
  if (format === null ? !isHtml : format[1] !== 'html') return text.trim()
  return text
    .replaceAll(/<br\s*\/?>|<\/p>/gi, '\n')
    .replaceAll(/<[^<>]*>/g, '')
    .replaceAll(/&(?:(\w+)|#(\d{2,5}));/g, (all, name: string, code: string | undefined) =>
      code === undefined ? (entities[name] ?? all) : String.fromCodePoint(Number(code)),
    )
    .trim()
}

function readAnswers(body: string, plain: (text: string) => string): Partial<TextQuestion> {
  if (body === '') return { type: '简答题' }
  const truth = /^(T|TRUE|F|FALSE)\s*(?:#|$)/i.exec(body)?.[1]
  if (truth !== undefined) return { type: '判断题', key: truth }
  if (body.startsWith('#')) {
    const exact = /^#\s*=?(?:%100%)?(-?[\d.]+)(?::0)?\s*(?:#[^=]*)?$/.exec(body)?.[1]
    return exact === undefined || exact.includes('..') ? { type: '带误差范围的数值题' } : { type: '填空题', key: exact }
  }
  const isChoice = body.includes('~')
  if (!isChoice && body.includes('->')) return { type: '匹配题' }
  const answers = body.split(/(?=[=~])/).map((part) => {
    const [, sign, weight, text = ''] = /^([=~]?)\s*(?:%(-?[\d.]+)%)?([^#]*)/.exec(part) ?? []
    return { percent: Number(weight ?? (sign === '~' ? 0 : 100)), text: plain(text) }
  })
  const best = answers.filter(({ percent }) => percent === 100)
  if (!isChoice) return { type: '填空题', key: best.map(({ text }) => text).join('|') }
  const right = best.length > 0 ? best : answers.filter(({ percent }) => percent > 0)
  return {
    type: right.length > 1 ? '多选题' : '单选题',
    options: answers.map(({ text }) => text),
    key: right.map((answer) => String.fromCodePoint(65 + answers.indexOf(answer))).join(''),
  }
}

function readBlock(block: string): Partial<TextQuestion> {
  const source = hideEscapes(block).replace(/^::.*?::\s*/s, '')
  const plain = (text: string) => toPlainText(text, source.startsWith('[html]'))
  const [open, close] = [source.indexOf('{'), source.indexOf('}')]
  if (open < 0 || close < open) return { type: '没有 { } 答案的文字', stem: plain(source) }
  if (/<img\s/i.test(source)) return { type: '含图片的试题', stem: plain(source.slice(0, open)) }
  const [body = '', feedback = ''] = source.slice(open + 1, close).split('####')
  const after = source.slice(close + 1)
  if (after.includes('{')) return { type: '一题多组答案（两题之间须空一行）', stem: plain(source) }
  // Text after the answers makes it a missing-word question.
  const stem = plain(source.slice(0, open) + (/[\p{L}\p{N}]/u.test(plain(after)) ? `____${after}` : ''))
  return { stem, explanation: plain(feedback), ...readAnswers(body.trim(), plain) }
}

/** Braces alone prove nothing: a question about programming has them too. */
export const isGift = (lines: readonly string[]): boolean =>
  /\{\s*(?:[=~#}]|(?:T|F|TRUE|FALSE)\s*[#}])/i.test(lines.join('\n')) &&
  !lines.some((text) => parseLabel(text)?.label === 'key') &&
  lines.filter((text) => /^[AB][.．、]/.test(text)).length < lines.filter((text) => text.includes('{')).length

export function readGift(lines: readonly string[]): TextQuestion[] {
  const questions: TextQuestion[] = []
  let [topic, first] = ['', 0]
  let block: string[] = []
  for (const [index, text] of [...lines, ''].entries()) {
    if (text.startsWith('//')) continue
    if (text.startsWith('$CATEGORY:')) topic = text.slice(10).split('/').at(-1)?.trim().slice(0, 40) ?? ''
    else if (text !== '') {
      if (block.length === 0) first = index + 1
      block.push(text)
    } else if (block.length > 0) {
      questions.push(newQuestion(first, { topic, ...readBlock(block.join('\n')) }))
      block = []
    }
  }
  return questions
}
