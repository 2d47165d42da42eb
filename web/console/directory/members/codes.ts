/** Codes of the national standards, in the order of the standards: GB/T 3304 (peoples) and GB/T 4658 (education). */
import * as standards from '#contract/codes'

export const ethnicities = standards.ethnicities.toSorted()
export const educations = standards.educations.toSorted()

/** A code on record may be one that the form does not offer: it stays. */
export const withOwn = (codes: readonly string[], own: string): string[] =>
  own === '' || codes.includes(own) ? [...codes] : [...codes, own]
