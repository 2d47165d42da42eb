import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/core/lists/i18n/lists.en.json'
import zh from '../../../shared/core/lists/i18n/lists.zh.json'

addTranslations({ lists: zh }, { lists: en })

declare global {
  interface TranslationKeys extends KeysOf<{ lists: typeof zh }> {}
}
