import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/sms/i18n/sms.en.json'
import zh from '../../../shared/administration/sms/i18n/sms.zh.json'

addTranslations({ sms: zh }, { sms: en })

declare global {
  interface TranslationKeys extends KeysOf<{ sms: typeof zh }> {}
}
