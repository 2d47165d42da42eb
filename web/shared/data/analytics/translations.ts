import { addTranslations } from '../../i18n.ts'
import en from './i18n/charts.en.json'
import zh from './i18n/charts.zh.json'

addTranslations({ charts: zh }, { charts: en })

declare global {
  interface TranslationKeys extends KeysOf<{ charts: typeof zh }> {}
}
