import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/party-life/floating/i18n/passFace.en.json'
import zh from '../../../shared/party-life/floating/i18n/passFace.zh.json'

addTranslations({ passFace: zh }, { passFace: en })

declare global {
  interface TranslationKeys extends KeysOf<{ passFace: typeof zh }> {}
}
