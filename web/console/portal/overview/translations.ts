import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/portal/overview/i18n/overview.en.json'
import zh from '../../../shared/portal/overview/i18n/overview.zh.json'

addTranslations({ overview: zh }, { overview: en })

declare global {
  interface TranslationKeys extends KeysOf<{ overview: typeof zh }> {}
}
