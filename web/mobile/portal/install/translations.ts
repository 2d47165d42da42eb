import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/portal/install/i18n/install.en.json'
import zh from '../../../shared/portal/install/i18n/install.zh.json'

addTranslations({ install: zh }, { install: en })

declare global {
  interface TranslationKeys extends KeysOf<{ install: typeof zh }> {}
}
