import type { Field } from '#procedures'

/** Parses input text into an answer. Money becomes 分. Text that is not a valid number stays a string, so that validation can report it. */
export function parseFieldInput(type: Field['type'], text: string): unknown {
  const plain = text
    .replaceAll(/[！-～]/g, (fullWidth) => fullWidth.normalize('NFKC'))
    .replaceAll('。', '.')
    .replaceAll(/[\s,]/g, '')
  if (type === 'account') return plain
  if (type !== 'money' && type !== 'number') return text
  if (plain === '') return undefined
  const number = Number(plain)
  if (Number.isNaN(number)) return plain
  return type === 'money' ? Math.round(number * 100) : number
}

/** Formats an answer for its input field. */
export const formatFieldInput = (type: Field['type'], value: unknown): string =>
  typeof value === 'number' ? String(type === 'money' ? value / 100 : value) : typeof value === 'string' ? value : ''

/**
 * Returns the previous, given and next year.
 * @param year YYYY
 */
export const yearsAround = (year: string): string[] => [-1, 0, 1].map((n) => String(Number(year) + n))
