import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/core/cases/i18n/listFilters.en.json'
import zh from '../../../shared/core/cases/i18n/listFilters.zh.json'

addTranslations({ listFilters: zh }, { listFilters: en })

declare global {
  interface TranslationKeys extends KeysOf<{ listFilters: typeof zh }> {}
}
