/** Words and styles of 激活码 are loaded with its page. */
import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/activation/i18n/activation.en.json'
import zh from '../../../shared/administration/activation/i18n/activation.zh.json'
import './activation.css'

addTranslations({ activation: zh }, { activation: en })
