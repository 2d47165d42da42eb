import { addTranslations } from '../../i18n.ts'
import en from './i18n/visits.en.json'
import zh from './i18n/visits.zh.json'

addTranslations({ visits: zh }, { visits: en })

declare global {
  interface TranslationKeys extends KeysOf<{ visits: typeof zh }> {}
}
