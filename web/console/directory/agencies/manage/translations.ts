/** The texts of 机构管理 and 事项管理 are loaded with those pages. */
import { addTranslations } from '../../../../shared/i18n.ts'
import en from '../../../../shared/directory/agencies/i18n/directory.en.json'
import zh from '../../../../shared/directory/agencies/i18n/directory.zh.json'

addTranslations({ directory: zh }, { directory: en })

declare global {
  interface TranslationKeys extends KeysOf<{ directory: typeof zh }> {}
}
