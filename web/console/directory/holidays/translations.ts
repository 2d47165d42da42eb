/** The texts and styles of 节假日设置 load with its page. */
import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/directory/holidays/i18n/holidays.en.json'
import zh from '../../../shared/directory/holidays/i18n/holidays.zh.json'
import './holidays.css'

addTranslations({ holidays: zh }, { holidays: en })
