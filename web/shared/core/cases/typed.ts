import type { Field } from '#procedures'

/** What was typed as the answer it means: money in 分, a number as a number; what is no number stays as it is, to be told so. */
export function typed(type: Field['type'], text: string): unknown {
  const plain = text.replaceAll(/[\s,]/g, '')
  if (type === 'account') return plain
  if (type !== 'money' && type !== 'number') return text
  if (plain === '') return undefined
  const number = Number(plain)
  if (Number.isNaN(number)) return plain
  return type === 'money' ? Math.round(number * 100) : number
}

/** An answer as it stands in the field in which it is typed. */
export const shownAs = (type: Field['type'], value: unknown): string =>
  typeof value === 'number' ? String(type === 'money' ? value / 100 : value) : typeof value === 'string' ? value : ''

/** The years that are asked for: the last one, this one, the next. @param year YYYY */
export const yearsAround = (year: string): string[] => [-1, 0, 1].map((n) => String(Number(year) + n))
