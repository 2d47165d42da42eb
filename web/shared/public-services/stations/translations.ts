/** Words of a station's page, queue, notice screen and kiosk come with those pages, not with the first visit. */
import { addTranslations } from '../../i18n.ts'
import en from './i18n/stations.en.json'
import zh from './i18n/stations.zh.json'

addTranslations({ stations: zh }, { stations: en })

declare global {
  interface TranslationKeys extends KeysOf<{ stations: typeof zh }> {}
}
