import { addTranslations } from '../../../shared/i18n.ts'
import mobileEn from '../../../shared/public-services/services/i18n/mobile.en.json'
import mobileZh from '../../../shared/public-services/services/i18n/mobile.zh.json'
import en from '../../../shared/public-services/services/i18n/items.en.json'
import zh from '../../../shared/public-services/services/i18n/items.zh.json'

addTranslations({ items: zh, mobile: mobileZh }, { items: en, mobile: mobileEn })

declare global {
  interface TranslationKeys extends KeysOf<{ items: typeof zh; mobile: typeof mobileZh }> {}
}
