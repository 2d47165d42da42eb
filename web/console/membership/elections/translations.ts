import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/membership/elections/i18n/terms.en.json'
import zh from '../../../shared/membership/elections/i18n/terms.zh.json'

addTranslations({ terms: zh }, { terms: en })

declare global {
  interface TranslationKeys extends KeysOf<{ terms: typeof zh }> {}
}
