/** Codes from GB/T 3304 (ethnic groups) and GB/T 4658 (education), in the order of those standards. */
import * as standards from '#contract/codes'

export const ethnicities = standards.ethnicities.toSorted()
export const educations = standards.educations.toSorted()

/** Adds the stored code to the options if it is missing, so that editing does not lose it. */
export const withCurrentCode = (codes: readonly string[], current: string): string[] =>
  current === '' || codes.includes(current) ? [...codes] : [...codes, current]
