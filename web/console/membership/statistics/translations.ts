/** Words and styles of the statistics come with their pages. */
import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/membership/statistics/i18n/statistics.en.json'
import zh from '../../../shared/membership/statistics/i18n/statistics.zh.json'
import './statistics.css'

addTranslations({ statistics: zh }, { statistics: en })
