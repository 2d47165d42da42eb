import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/setup/i18n/setup.en.json'
import zh from '../../../shared/administration/setup/i18n/setup.zh.json'

addTranslations({ setup: zh }, { setup: en })

declare global {
  interface TranslationKeys extends KeysOf<{ setup: typeof zh }> {}
}
