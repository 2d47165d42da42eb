/** Words and styles of the catalogue come with its pages, not with the first visit. */
import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/public-services/services/i18n/items.en.json'
import zh from '../../../shared/public-services/services/i18n/items.zh.json'
import './items.css'

addTranslations({ items: zh }, { items: en })
