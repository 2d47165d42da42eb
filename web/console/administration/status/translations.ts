import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/status/i18n/status.en.json'
import zh from '../../../shared/administration/status/i18n/status.zh.json'

addTranslations({ status: zh }, { status: en })

declare global {
  interface TranslationKeys extends KeysOf<{ status: typeof zh }> {}
}
