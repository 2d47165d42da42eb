import { addTranslations } from '../../i18n.ts'
import en from './i18n/officeForms.en.json'
import zh from './i18n/officeForms.zh.json'

addTranslations({ officeForms: zh }, { officeForms: en })

declare global {
  interface TranslationKeys extends KeysOf<{ officeForms: typeof zh }> {}
}
