/** The texts and styles of 节假日设置 load with its page. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/holidays.json'
import zh from '../../shared/i18n/zh/holidays.json'
import './holidays.css'

addWords({ holidays: zh }, { holidays: en })
