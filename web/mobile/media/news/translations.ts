import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/media/news/i18n/reading.en.json'
import zh from '../../../shared/media/news/i18n/reading.zh.json'

addTranslations({ reading: zh }, { reading: en })

declare global {
  interface TranslationKeys extends KeysOf<{ reading: typeof zh }> {}
}
