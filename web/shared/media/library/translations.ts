import { addTranslations } from '../../i18n.ts'
import en from './i18n/films.en.json'
import zh from './i18n/films.zh.json'

addTranslations({ films: zh }, { films: en })

declare global {
  interface TranslationKeys extends KeysOf<{ films: typeof zh }> {}
}
