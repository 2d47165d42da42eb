/** Loads the texts of 数据导入 with its page or button. */
import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/imports/i18n/imports.en.json'
import zh from '../../../shared/administration/imports/i18n/imports.zh.json'

addTranslations({ imports: zh }, { imports: en })

declare global {
  interface TranslationKeys extends KeysOf<{ imports: typeof zh }> {}
}
