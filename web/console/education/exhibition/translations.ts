import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/education/exhibition/i18n/curation.en.json'
import zh from '../../../shared/education/exhibition/i18n/curation.zh.json'

addTranslations({ curation: zh }, { curation: en })

declare global {
  interface TranslationKeys extends KeysOf<{ curation: typeof zh }> {}
}
