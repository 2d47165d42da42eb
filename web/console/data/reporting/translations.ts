import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/data/reporting/i18n/reporting.en.json'
import zh from '../../../shared/data/reporting/i18n/reporting.zh.json'

addTranslations({ reporting: zh }, { reporting: en })

declare global {
  interface TranslationKeys extends KeysOf<{ reporting: typeof zh }> {}
}
