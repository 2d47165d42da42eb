import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/media/terminals/i18n/terminals.en.json'
import zh from '../../../shared/media/terminals/i18n/terminals.zh.json'

addTranslations({ terminals: zh }, { terminals: en })

declare global {
  interface TranslationKeys extends KeysOf<{ terminals: typeof zh }> {}
}
