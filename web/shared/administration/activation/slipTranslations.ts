import { addTranslations } from '../../i18n.ts'
import en from './i18n/activation.en.json'
import zh from './i18n/activation.zh.json'

addTranslations({ activation: zh }, { activation: en })

declare global {
  interface TranslationKeys extends KeysOf<{ activation: typeof zh }> {}
}
