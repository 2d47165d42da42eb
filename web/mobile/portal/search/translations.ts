import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/portal/search/i18n/appSearch.en.json'
import zh from '../../../shared/portal/search/i18n/appSearch.zh.json'

addTranslations({ appSearch: zh }, { appSearch: en })

declare global {
  interface TranslationKeys extends KeysOf<{ appSearch: typeof zh }> {}
}
