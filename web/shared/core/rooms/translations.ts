/** Words and styles of video rooms come with their pages, not with the first visit. */
import { addTranslations } from '../../i18n.ts'
import en from './i18n/rooms.en.json'
import zh from './i18n/rooms.zh.json'
import './room.css'

addTranslations({ rooms: zh }, { rooms: en })

export { useT } from '../../i18n.ts'

declare global {
  interface TranslationKeys extends KeysOf<{ rooms: typeof zh }> {}
}
