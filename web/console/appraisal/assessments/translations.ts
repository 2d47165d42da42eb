/** Words that the pages of an assessment share come with them. */
import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/appraisal/assessments/i18n/chosen.en.json'
import zh from '../../../shared/appraisal/assessments/i18n/chosen.zh.json'

addTranslations({ chosen: zh }, { chosen: en })

declare global {
  interface TranslationKeys extends KeysOf<{ chosen: typeof zh }> {}
}
