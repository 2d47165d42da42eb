import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/activation/i18n/activation.en.json'
import zh from '../../../shared/administration/activation/i18n/activation.zh.json'

addTranslations({ activation: zh }, { activation: en })

declare global {
  interface TranslationKeys extends KeysOf<{ activation: typeof zh }> {}
}
