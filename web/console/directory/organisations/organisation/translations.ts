/** Loads the texts about an organisation's area and founding date. */
import { addTranslations } from '../../../../shared/i18n.ts'
import en from '../../../../shared/directory/organisations/i18n/basics.en.json'
import zh from '../../../../shared/directory/organisations/i18n/basics.zh.json'

addTranslations({ basics: zh }, { basics: en })

declare global {
  interface TranslationKeys extends KeysOf<{ basics: typeof zh }> {}
}
