import { addTranslations } from '../../i18n.ts'
import en from './i18n/memberChanges.en.json'
import zh from './i18n/memberChanges.zh.json'

addTranslations({ memberChanges: zh }, { memberChanges: en })

declare global {
  interface TranslationKeys extends KeysOf<{ memberChanges: typeof zh }> {}
}
