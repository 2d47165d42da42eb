/** Words and styles of the statistics come with their pages. */
import { addWords } from '../../../shared/i18n.ts'
import en from '../../../shared/membership/statistics/i18n/statistics.en.json'
import zh from '../../../shared/membership/statistics/i18n/statistics.zh.json'
import './statistics.css'

addWords({ statistics: zh }, { statistics: en })
