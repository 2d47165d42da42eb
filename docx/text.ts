/** The plain text of blocks. */
import { scriptText } from '#contract/media/scriptText'
import type { DocxBlock, DocxInline, DocxNumber } from './model.ts'

/** Returns an automatic number with the space that separates it from the text. Chinese punctuation needs none. */
export const numberPrefix = (number: DocxNumber | undefined): string =>
  number === undefined ? '' : number.text + (/[、）．：，】]$/.test(number.text) ? '' : ' ')

/** Returns a run as plain text, such as ⁴ or 勐（měng）. Struck-out text, pictures and notices give none: the caller must report them. */
export function inlineText(inline: DocxInline): string {
  if (inline.type !== 'text' || inline.strike) return ''
  const text = inline.script ? scriptText(inline.text, inline.script) : inline.text
  return inline.ruby ? `${text}（${inline.ruby}）` : text
}

/** Returns a paragraph with its number, or a table with a line for each row and a tab between cells. See `inlineText` for what it omits. */
export function blockText(block: DocxBlock): string {
  if (block.type === 'paragraph') return numberPrefix(block.number) + block.content.map(inlineText).join('')
  return block.rows.map((row) => row.map((cell) => cell.blocks.map(blockText).join(' ')).join('\t')).join('\n')
}

/** Returns the bar that stands for blacked-out text. */
export const blackOut = (text: string): string => text.replaceAll(/\S/gu, '█')
