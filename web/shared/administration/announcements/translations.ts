import { addTranslations } from '../../i18n.ts'
import en from './i18n/announcements.en.json'
import zh from './i18n/announcements.zh.json'

addTranslations({ announcements: zh }, { announcements: en })

declare global {
  interface TranslationKeys extends KeysOf<{ announcements: typeof zh }> {}
}
