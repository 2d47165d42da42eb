/** Words and styles of panels and their schedule come with their pages. */
import { addTranslations } from '../../../i18n.ts'
import en from '../i18n/panels.en.json'
import zh from '../i18n/panels.zh.json'
import './panels.css'

addTranslations({ panels: zh }, { panels: en })

export { useT } from '../../../i18n.ts'

declare global {
  interface TranslationKeys extends KeysOf<{ panels: typeof zh }> {}
}
