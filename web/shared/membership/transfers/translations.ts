/** Words of 组织关系转接 come with its pages, not with the first visit. */
import { addTranslations } from '../../i18n.ts'
import en from './i18n/transfers.en.json'
import zh from './i18n/transfers.zh.json'

addTranslations({ transfers: zh }, { transfers: en })

declare global {
  interface TranslationKeys extends KeysOf<{ transfers: typeof zh }> {}
}
