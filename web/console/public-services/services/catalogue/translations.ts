/** Words and styles of 事项目录 come with its page. */
import { addTranslations } from '../../../../shared/i18n.ts'
import en from '../../../../shared/public-services/services/i18n/catalogue.en.json'
import zh from '../../../../shared/public-services/services/i18n/catalogue.zh.json'
import './catalogue.css'

addTranslations({ catalogue: zh }, { catalogue: en })

declare global {
  interface TranslationKeys extends KeysOf<{ catalogue: typeof zh }> {}
}
