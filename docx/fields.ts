/** Most fields store the text that they show. This computes the others. */
import { readEquationField } from './equations.ts'
import type { DocxInline } from './model.ts'
import { decodeSymbols } from './symbols.ts'
import { childrenOf, findChild, isOn, toInteger, valueOf, type XmlElement } from './xml.ts'

export interface Field {
  instruction: string
  /** The instruction has ended, and what follows is shown. */
  isSeparated: boolean
  hasResult: boolean
  /** The settings of a form field. */
  form?: XmlElement
}

const invisibleFields = new Set(['', 'XE', 'TC', 'TA', 'RD', 'SET', 'ASK', 'ADDIN', 'ADVANCE', 'PRIVATE', 'FORMTEXT', 'HYPERLINK'])

/** Converts text in a font, with a notice for each unknown symbol. */
export const readText = (text: string, font = ''): DocxInline[] =>
  decodeSymbols(text, font).map((piece) => (piece === undefined ? { type: 'notice', kind: 'symbol' } : { type: 'text', text: piece }))

/** Returns what a field without a stored result shows. */
export function computeField({ instruction, isSeparated, form }: Field): DocxInline[] {
  const name = /^[^\s\\]*/.exec(instruction.trim())?.[0].toUpperCase() ?? ''
  const rest = instruction.trim().slice(name.length).trim()
  if (name === 'EQ') return [readEquationField(rest)]
  if (name === 'FORMCHECKBOX')
    return readText(isOn(findChild(form, 'checkBox', 'checked') ?? findChild(form, 'checkBox', 'default')) ? '☑' : '☐')
  if (name === 'FORMDROPDOWN') {
    const list = findChild(form, 'ddList')
    return readText(valueOf(childrenOf(list, 'listEntry')[toInteger(valueOf(list, 'result') ?? valueOf(list, 'default')) ?? 0]) ?? '')
  }
  if (name === 'MACROBUTTON' || name === 'GOTOBUTTON') return readText(rest.replace(/^\S+\s*/, ''))
  if (name === 'SYMBOL' && /^\d/.test(rest))
    return readText(String.fromCharCode(Number(rest.split(/[\s\\]/)[0])), /\\f "?([^"\\]*)/.exec(rest)?.[1]?.trim())
  const isBlank = /^(SEQ|AUTONUM|LISTNUM)/.test(name) ? rest.includes(String.raw`\h`) : isSeparated || invisibleFields.has(name)
  return isBlank ? [] : [{ type: 'notice', kind: 'field' }]
}

/** Returns the address of a HYPERLINK field. */
export const findFieldLink = ({ instruction }: Field): string | undefined =>
  /^\s{0,9}HYPERLINK\s{1,9}"?(https?:[^"\s]{1,2000})/i.exec(instruction)?.[1]
