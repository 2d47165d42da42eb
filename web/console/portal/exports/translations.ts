import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/portal/exports/i18n/exports.en.json'
import zh from '../../../shared/portal/exports/i18n/exports.zh.json'

addTranslations({ exports: zh }, { exports: en })

declare global {
  interface TranslationKeys extends KeysOf<{ exports: typeof zh }> {}
}
