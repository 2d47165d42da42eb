/** Loads the translations and styles of the result pages. */
import { addTranslations } from '../../../i18n.ts'
import en from '../i18n/results.en.json'
import zh from '../i18n/results.zh.json'
import './results.css'

addTranslations({ results: zh }, { results: en })

declare global {
  interface TranslationKeys extends KeysOf<{ results: typeof zh }> {}
}
