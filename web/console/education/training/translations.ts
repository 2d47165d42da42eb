import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/education/training/i18n/classes.en.json'
import zh from '../../../shared/education/training/i18n/classes.zh.json'

addTranslations({ classes: zh }, { classes: en })

declare global {
  interface TranslationKeys extends KeysOf<{ classes: typeof zh }> {}
}
