import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/data/analytics/i18n/analytics.en.json'
import zh from '../../../shared/data/analytics/i18n/analytics.zh.json'

addTranslations({ analytics: zh }, { analytics: en })

declare global {
  interface TranslationKeys extends KeysOf<{ analytics: typeof zh }> {}
}
