/** Words and styles of 历史办件 come with its page. */
import { addTranslations } from '../../../../shared/i18n.ts'
import en from '../../../../shared/public-services/services/i18n/past.en.json'
import zh from '../../../../shared/public-services/services/i18n/past.zh.json'
import './past.css'

addTranslations({ past: zh }, { past: en })

declare global {
  interface TranslationKeys extends KeysOf<{ past: typeof zh }> {}
}
