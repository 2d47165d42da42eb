const plain = '0123456789+-−=()n., '
const characters = { superscript: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ⁿ., ', subscript: '₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎ₙ., ' }

/** Writes raised or lowered text as plain text with the same meaning: 10⁴, CO₂, or 2^(k+1) where Unicode lacks the characters. */
export function scriptText(text: string, script: 'superscript' | 'subscript'): string {
  // Reference marks, signs and ordinal endings cannot be mistaken for a part of the number before them.
  if (/^(?:[[［〔【①-⑳]|(?:st|nd|rd|th|TM)\s?$)/.test(text)) return text
  const converted = Array.from(text.normalize('NFKC'), (character) => characters[script][plain.indexOf(character)])
  if (!converted.includes(undefined)) return converted.join('')
  if (!/[\p{L}\p{N}]/u.test(text)) return text
  return `${script === 'superscript' ? '^' : '_'}${converted.length === 1 ? text : `(${text})`}`
}

/** Writes the powers of numbers in words, because a voice may read 10⁴ as 104. */
export const spellPowers = (text: string): string =>
  text.replaceAll(
    /(\d)(⁻?)([⁰¹²³⁴-⁹ⁿ]+)/g,
    (_, base: string, minus: string, power: string) => `${base}的${minus && '负'}${power.normalize('NFKC')}次方`,
  )
