import { addTranslations } from '../../i18n.ts'
import en from './i18n/player.en.json'
import zh from './i18n/player.zh.json'

addTranslations({ player: zh }, { player: en })

declare global {
  interface TranslationKeys extends KeysOf<{ player: typeof zh }> {}
}
