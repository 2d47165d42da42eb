import { addTranslations } from '../i18n.ts'
import en from './i18n/formFields.en.json'
import zh from './i18n/formFields.zh.json'

addTranslations({ formFields: zh }, { formFields: en })

declare global {
  interface TranslationKeys extends KeysOf<{ formFields: typeof zh }> {}
}
