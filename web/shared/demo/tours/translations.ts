import { addTranslations } from '../../i18n.ts'
import en from './i18n/tours.en.json'
import zh from './i18n/tours.zh.json'

addTranslations({ tours: zh }, { tours: en })

declare global {
  interface TranslationKeys extends KeysOf<{ tours: typeof zh }> {}
}
