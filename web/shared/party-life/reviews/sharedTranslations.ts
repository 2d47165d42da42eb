import { addTranslations } from '../../i18n.ts'
import en from './i18n/shared.en.json'
import zh from './i18n/shared.zh.json'

addTranslations({ shared: zh }, { shared: en })

declare global {
  interface TranslationKeys extends KeysOf<{ shared: typeof zh }> {}
}
