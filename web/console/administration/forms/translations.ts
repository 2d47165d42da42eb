import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/forms/i18n/formDesigner.en.json'
import zh from '../../../shared/administration/forms/i18n/formDesigner.zh.json'
import '../../../shared/administration/forms/translations.ts'

addTranslations({ formDesigner: zh }, { formDesigner: en })

declare global {
  interface TranslationKeys extends KeysOf<{ formDesigner: typeof zh }> {}
}
