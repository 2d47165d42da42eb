import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/portal/legal/i18n/legalText.en.json'
import zh from '../../../shared/portal/legal/i18n/legalText.zh.json'

addTranslations({ legalText: zh }, { legalText: en })

declare global {
  interface TranslationKeys extends KeysOf<{ legalText: typeof zh }> {}
}
