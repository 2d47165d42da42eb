import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/directory/maps/i18n/console.en.json'
import zh from '../../../shared/directory/maps/i18n/console.zh.json'

addTranslations({ console: zh }, { console: en })

declare global {
  interface TranslationKeys extends KeysOf<{ console: typeof zh }> {}
}
