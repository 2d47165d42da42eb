import { addTranslations } from '../../i18n.ts'
import en from './i18n/quorum.en.json'
import zh from './i18n/quorum.zh.json'

addTranslations({ quorum: zh }, { quorum: en })

declare global {
  interface TranslationKeys extends KeysOf<{ quorum: typeof zh }> {}
}
