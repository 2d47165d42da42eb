import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/membership/statistics/i18n/statistics.en.json'
import zh from '../../../shared/membership/statistics/i18n/statistics.zh.json'

addTranslations({ statistics: zh }, { statistics: en })

declare global {
  interface TranslationKeys extends KeysOf<{ statistics: typeof zh }> {}
}
