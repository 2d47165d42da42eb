/** Applies the rule against poorer values to the fields of a member. */
import { educations, ethnicities } from '#contract/codes'
import { isPoorerValue } from '#rules'

/** Checks whether a roster says less than the member's record. Ethnicity and education are given as codes. */
export function isPoorerMemberValue(field: string, given: string, stored: string): boolean {
  if (['work', 'address', 'landline', 'flowDestination'].includes(field)) return isPoorerValue(given, stored)
  const words = field === 'ethnicity' ? ethnicities.words : field === 'education' ? educations.words : undefined
  return isPoorerValue(words?.[given]?.zh ?? given, words?.[stored]?.zh ?? stored, 'name')
}
