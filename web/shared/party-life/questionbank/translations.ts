import { addTranslations } from '../../i18n.ts'
import en from './i18n/quiz.en.json'
import zh from './i18n/quiz.zh.json'

addTranslations({ quiz: zh }, { quiz: en })

declare global {
  interface TranslationKeys extends KeysOf<{ quiz: typeof zh }> {}
}
