import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/media/news/i18n/newsroom.en.json'
import zh from '../../../shared/media/news/i18n/newsroom.zh.json'

addTranslations({ newsroom: zh }, { newsroom: en })

declare global {
  interface TranslationKeys extends KeysOf<{ newsroom: typeof zh }> {}
}
