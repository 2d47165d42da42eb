import { addTranslations } from '../i18n.ts'
import en from './i18n/demo.en.json'
import zh from './i18n/demo.zh.json'

addTranslations({ demo: zh }, { demo: en })

declare global {
  interface TranslationKeys extends KeysOf<{ demo: typeof zh }> {}
}
