import { educations, ethnicities } from '#contract/codes'
import { addWords, useT } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/memberDates.json'
import zh from '../../shared/i18n/zh/memberDates.json'

addWords({ memberDates: zh }, { memberDates: en })

/** The words for the codes; an unknown code is shown as it is. */
export function useCodeWords() {
  const t = useT()
  return {
    ethnicity: (code: string) => t(ethnicities.words[code] ?? { zh: code, en: code }),
    education: (code: string) => t(educations.words[code] ?? { zh: code, en: code }),
  }
}
