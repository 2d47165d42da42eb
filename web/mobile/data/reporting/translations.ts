import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/data/reporting/i18n/figureReply.en.json'
import zh from '../../../shared/data/reporting/i18n/figureReply.zh.json'

addTranslations({ figureReply: zh }, { figureReply: en })

declare global {
  interface TranslationKeys extends KeysOf<{ figureReply: typeof zh }> {}
}
