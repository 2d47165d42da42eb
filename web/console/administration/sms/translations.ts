/** Words and styles of 短信设置 are loaded with its components. */
import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/sms/i18n/sms.en.json'
import zh from '../../../shared/administration/sms/i18n/sms.zh.json'
import './sms.css'

addTranslations({ sms: zh }, { sms: en })
