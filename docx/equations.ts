/** Writes equations on one line, where that keeps their meaning. */
import { scriptText } from '#contract/media/scriptText'
import type { DocxInline } from './model.ts'
import { formatNumber } from './numberFormats.ts'
import { childrenOf, findChild, isOn, valueOf, type XmlElement } from './xml.ts'

/** Marks a part that has no linear form. XML cannot contain this character. */
const unreadable = '\0'
const maxFieldLength = 1000

const toInline = (text: string): DocxInline => (text.includes(unreadable) ? { type: 'notice', kind: 'equation' } : { type: 'text', text })
const group = (text: string) => (/^(?:[\d.]*|\p{L}|\p{Script=Han}+|\([^()]*\))$/u.test(text) ? text : `(${text})`)
const fraction = (top: string, bottom: string) => `${group(top)}/${group(bottom)}`
const root = (degree: string, base: string) => `${scriptText(degree, 'superscript')}√${group(base)}`

/** Reads an `oMath` element. */
export const readEquation = (element: XmlElement): DocxInline => toInline(linear(element))

function linear(element: XmlElement | undefined): string {
  if (element === undefined || /Pr$|^del$/.test(element.name)) return ''
  const part = (name: string) => linear(findChild(element, name))
  const option = (name: string) => valueOf(element, `${element.name}Pr`, name)
  const scripts = () => scriptText(part('sub'), 'subscript') + scriptText(part('sup'), 'superscript')
  switch (element.name) {
    case 't':
      return element.text
    case 'f':
      return option('type') === 'noBar' ? unreadable : fraction(part('num'), part('den'))
    case 'sSup':
    case 'sSub':
    case 'sSubSup':
      return (findChild(element, 'e', 'f') ? group(part('e')) : part('e')) + scripts()
    case 'rad':
      return root(part('deg'), part('e'))
    case 'd':
      return (
        (option('begChr') ?? '(') +
        childrenOf(element, 'e')
          .map(linear)
          .join(option('sepChr') ?? '|') +
        (option('endChr') ?? ')')
      )
    case 'nary':
      return `${option('chr') ?? '∫'}${scripts()} ${part('e')}`
    case 'func':
      return `${part('fName')} ${part('e')}`
    default:
      return sequence(element)
  }
}

function sequence(element: XmlElement): string {
  if (/^(m|eqArr|acc|bar|borderBox|groupChr|limLow|limUpp|phant|sPre|sym|fldChar|drawing|object)$/.test(element.name)) return unreadable
  if (childrenOf(element, 'rPr').some((each) => isOn(findChild(each, 'vanish')) || isOn(findChild(each, 'strike')))) return unreadable
  const parts = element.children.map((child) => ({ name: child.name, text: linear(child) })).filter(({ text }) => text !== '')
  // Without brackets, 1½ would read as 11/2.
  const touches = (index: number) => /[^=+−×<>≤≥≈,(\s-]/.test((parts[index - 1]?.text.slice(-1) ?? '') + (parts[index + 1]?.text[0] ?? ''))
  return parts.map(({ name, text }, index) => ((name === 'f' || name === 'rad') && touches(index) ? `(${text})` : text)).join('')
}

/** Reads what follows `EQ` in a field. Word and WPS use it for pinyin, circled characters (带圈字符) and fractions. */
export function readEquationField(instruction: string): DocxInline {
  if (instruction.length > maxFieldLength) return toInline(unreadable)
  const code = instruction.replaceAll(/\\\* ?(?:"[^"]*"|[^\s\\]+)/g, '').trim()
  const [, ruby, base] = /^\\o ?(?:\\a\w ?)?\(\\s ?\\up ?\d+ ?\(([^()\\]*)\)[,;]([^()\\]+)\)$/i.exec(code) ?? []
  if (ruby !== undefined && base !== undefined) return { type: 'text', text: base, ruby }
  const [, name = '', first = '', second = ''] = /^\\(f|r|o ?\\ac) ?\(([^()\\,]*)(?:,([^()\\,]*))?\)$/i.exec(code) ?? []
  if (/^f/i.test(name)) return toInline(`(${fraction(first, second)})`)
  if (/^r/i.test(name)) return toInline(second === '' ? root('', first) : root(first, second))
  if (first === '□' && /^[√✓×]$/.test(second)) return toInline(second === '×' ? '☒' : '☑')
  if (first === '○')
    return toInline(/^([1-9]|1\d|20)$/.test(second) ? (formatNumber(Number(second), 'decimalEnclosedCircle') ?? '') : `(${second})`)
  return toInline(code.includes('\\') ? unreadable : code)
}
