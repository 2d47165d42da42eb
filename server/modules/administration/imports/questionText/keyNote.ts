/** Separates a key from a note that follows it, such as a source or a correction. */
import { compact } from '../spreadsheet/cells.ts'
import type { TextQuestion } from './question.ts'
import { countBlanks, parseKeyLetters } from './syntax.ts'

/** Other brackets may be a part of the answer, as in 县（市、区）. */
const sourcePattern =
  /[(（【]((?:[参详]?见(?!习)|[依根]据|出[自处]|来源|参[考照]|解析|(?:备?注|说明)[:：]|《|第.{1,6}[条章页]).{0,300})[)）】]。?$/s

/** Reads `错误，应为一年`, `B（一年为限）` or `月（见条例）`. @returns undefined if the key has no note */
export function splitKeyNote({
  type,
  stem,
  options,
  key,
}: Pick<TextQuestion, 'type' | 'stem' | 'options' | 'key'>): { key: string; note: string } | undefined {
  const isOption = (text: string) => options.some((option) => compact(option) === compact(text))
  if (isOption(key)) return undefined
  const [, truth, correction = ''] = /^(正确|错误|[对错√×])[，。,\s(（](.+)$/s.exec(key) ?? []
  if (truth !== undefined && (type === '' || type.startsWith('判断')) && !stem.includes('__'))
    return { key: truth, note: /^.{1,2}[(（]/.test(key) ? key.slice(truth.length) : correction }
  const [, letters = '', inBrackets, sentence] =
    /^([A-JＡ-Ｊ,，、 ]{1,30})(?:[(（【](.+)[)）】]。?|[，。](\p{sc=Han}.+))$/isu.exec(key) ?? []
  const note = inBrackets ?? sentence ?? ''
  if (options.length > 0 && parseKeyLetters(letters) !== undefined) {
    // A note that names another option may change the key.
    const namesOther = note
      .normalize('NFKC')
      .match(/\b[A-J]+\b(?![ /]?[\dT])/g)
      ?.some((letter) => !letters.includes(letter))
    return namesOther || isOption(note) ? undefined : { key: letters.trim(), note }
  }
  const isShortAnswer = options.length > 0 || type.startsWith('填空') || countBlanks(stem) > 0
  const source = isShortAnswer ? sourcePattern.exec(key) : null
  // In `月（见甲）；年（见乙）` the match would swallow the second answer.
  if (!source?.index || /^[^(（]*[)）]/.test(source[1] ?? '')) return undefined
  return { key: key.slice(0, source.index).trim(), note: source[1] ?? '' }
}
