import { addTranslations } from '../../i18n.ts'
import en from './i18n/decisions.en.json'
import zh from './i18n/decisions.zh.json'

addTranslations({ decisions: zh }, { decisions: en })

declare global {
  interface TranslationKeys extends KeysOf<{ decisions: typeof zh }> {}
}
