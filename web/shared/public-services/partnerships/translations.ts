import { addTranslations } from '../../i18n.ts'
import en from './i18n/partnerships.en.json'
import zh from './i18n/partnerships.zh.json'

addTranslations({ partnerships: zh }, { partnerships: en })

declare global {
  interface TranslationKeys extends KeysOf<{ partnerships: typeof zh }> {}
}
