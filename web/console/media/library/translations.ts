import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/media/library/i18n/mediaLibrary.en.json'
import zh from '../../../shared/media/library/i18n/mediaLibrary.zh.json'

addTranslations({ mediaLibrary: zh }, { mediaLibrary: en })

declare global {
  interface TranslationKeys extends KeysOf<{ mediaLibrary: typeof zh }> {}
}
