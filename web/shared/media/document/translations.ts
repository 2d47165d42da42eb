import { addTranslations } from '../../i18n.ts'
import en from './i18n/richText.en.json'
import zh from './i18n/richText.zh.json'

addTranslations({ richText: zh }, { richText: en })

declare global {
  interface TranslationKeys extends KeysOf<{ richText: typeof zh }> {}
}
