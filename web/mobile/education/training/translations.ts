import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/education/training/i18n/learning.en.json'
import zh from '../../../shared/education/training/i18n/learning.zh.json'

addTranslations({ learning: zh }, { learning: en })

declare global {
  interface TranslationKeys extends KeysOf<{ learning: typeof zh }> {}
}
