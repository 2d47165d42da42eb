import { educations, ethnicities } from '#contract/codes'
import { addTranslations, useT } from '../../../shared/i18n.ts'
import consoleEn from '../../../shared/directory/members/i18n/console.en.json'
import consoleZh from '../../../shared/directory/members/i18n/console.zh.json'
import en from '../../../shared/directory/members/i18n/memberDates.en.json'
import zh from '../../../shared/directory/members/i18n/memberDates.zh.json'
import editsEn from '../../../shared/directory/members/i18n/memberEdits.en.json'
import editsZh from '../../../shared/directory/members/i18n/memberEdits.zh.json'

addTranslations(
  { memberDates: zh, memberEdits: editsZh, console: consoleZh },
  { memberDates: en, memberEdits: editsEn, console: consoleEn },
)

/** The words for the codes; an unknown code is shown as it is. */
export function useCodeWords() {
  const t = useT()
  return {
    ethnicity: (code: string) => t(ethnicities.words[code] ?? { zh: code, en: code }),
    education: (code: string) => t(educations.words[code] ?? { zh: code, en: code }),
  }
}

declare global {
  interface TranslationKeys extends KeysOf<{ memberDates: typeof zh; memberEdits: typeof editsZh; console: typeof consoleZh }> {}
}
