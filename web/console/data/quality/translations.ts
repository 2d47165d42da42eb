import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/data/quality/i18n/quality.en.json'
import zh from '../../../shared/data/quality/i18n/quality.zh.json'

addTranslations({ quality: zh }, { quality: en })

declare global {
  interface TranslationKeys extends KeysOf<{ quality: typeof zh }> {}
}
