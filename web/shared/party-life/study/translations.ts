import { addTranslations } from '../../i18n.ts'
import en from './i18n/packReview.en.json'
import zh from './i18n/packReview.zh.json'

addTranslations({ packReview: zh }, { packReview: en })

declare global {
  interface TranslationKeys extends KeysOf<{ packReview: typeof zh }> {}
}
