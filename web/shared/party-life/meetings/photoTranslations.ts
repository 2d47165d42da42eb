import { addTranslations } from '../../i18n.ts'
import en from './i18n/recordPhotos.en.json'
import zh from './i18n/recordPhotos.zh.json'

addTranslations({ recordPhotos: zh }, { recordPhotos: en })

declare global {
  interface TranslationKeys extends KeysOf<{ recordPhotos: typeof zh }> {}
}
