import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/membership/dues/i18n/duesSummary.en.json'
import zh from '../../../shared/membership/dues/i18n/duesSummary.zh.json'

addTranslations({ duesSummary: zh }, { duesSummary: en })

declare global {
  interface TranslationKeys extends KeysOf<{ duesSummary: typeof zh }> {}
}
