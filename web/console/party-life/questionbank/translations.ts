import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/party-life/questionbank/i18n/bank.en.json'
import zh from '../../../shared/party-life/questionbank/i18n/bank.zh.json'

addTranslations({ bank: zh }, { bank: en })

declare global {
  interface TranslationKeys extends KeysOf<{ bank: typeof zh }> {}
}
