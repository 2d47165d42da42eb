import { addTranslations } from '../../i18n.ts'
import en from './i18n/live.en.json'
import zh from './i18n/live.zh.json'

addTranslations({ live: zh }, { live: en })

declare global {
  interface TranslationKeys extends KeysOf<{ live: typeof zh }> {}
}
