import { addTranslations } from '../../shared/i18n.ts'
import en from '../../shared/portal/home/i18n/homePage.en.json'
import zh from '../../shared/portal/home/i18n/homePage.zh.json'

addTranslations({ homePage: zh }, { homePage: en })

declare global {
  interface TranslationKeys extends KeysOf<{ homePage: typeof zh }> {}
}
