import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/directory/holidays/i18n/holidays.en.json'
import zh from '../../../shared/directory/holidays/i18n/holidays.zh.json'

addTranslations({ holidays: zh }, { holidays: en })

declare global {
  interface TranslationKeys extends KeysOf<{ holidays: typeof zh }> {}
}
