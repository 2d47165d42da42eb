import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/party-life/branch/i18n/branch.en.json'
import zh from '../../../shared/party-life/branch/i18n/branch.zh.json'

addTranslations({ branch: zh }, { branch: en })

declare global {
  interface TranslationKeys extends KeysOf<{ branch: typeof zh }> {}
}
