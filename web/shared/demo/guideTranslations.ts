import { addTranslations } from '../i18n.ts'
import en from './i18n/demoGuide.en.json'
import zh from './i18n/demoGuide.zh.json'

addTranslations({ demoGuide: zh }, { demoGuide: en })

declare global {
  interface TranslationKeys extends KeysOf<{ demoGuide: typeof zh }> {}
}
