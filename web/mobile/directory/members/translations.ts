import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/directory/members/i18n/mobile.en.json'
import zh from '../../../shared/directory/members/i18n/mobile.zh.json'

addTranslations({ mobile: zh }, { mobile: en })

declare global {
  interface TranslationKeys extends KeysOf<{ mobile: typeof zh }> {}
}
