import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/party-life/duties/i18n/console.en.json'
import zh from '../../../shared/party-life/duties/i18n/console.zh.json'

addTranslations({ console: zh }, { console: en })

declare global {
  interface TranslationKeys extends KeysOf<{ console: typeof zh }> {}
}
