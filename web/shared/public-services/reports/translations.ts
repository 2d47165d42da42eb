/** Words and styles of 随手拍 come with its pages, not with the first visit. */
import { addTranslations } from '../../i18n.ts'
import en from './i18n/reports.en.json'
import zh from './i18n/reports.zh.json'
import './reports.css'

addTranslations({ reports: zh }, { reports: en })

declare global {
  interface TranslationKeys extends KeysOf<{ reports: typeof zh }> {}
}
