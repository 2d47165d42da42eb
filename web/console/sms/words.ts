/** Words and styles of 短信设置 are loaded with its components. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/sms.json'
import zh from '../../shared/i18n/zh/sms.json'
import './sms.css'

addWords({ sms: zh }, { sms: en })
