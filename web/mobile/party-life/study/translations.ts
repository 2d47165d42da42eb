import { addTranslations } from '../../../shared/i18n.ts'
import courseEn from '../../../shared/party-life/study/i18n/course.en.json'
import courseZh from '../../../shared/party-life/study/i18n/course.zh.json'
import en from '../../../shared/party-life/study/i18n/mobile.en.json'
import zh from '../../../shared/party-life/study/i18n/mobile.zh.json'

addTranslations({ mobile: zh, course: courseZh }, { mobile: en, course: courseEn })

declare global {
  interface TranslationKeys extends KeysOf<{ mobile: typeof zh; course: typeof courseZh }> {}
}
