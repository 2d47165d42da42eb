/** Words and styles of 激活码 are loaded with its page. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/activation.json'
import zh from '../../shared/i18n/zh/activation.json'
import './activation.css'

addWords({ activation: zh }, { activation: en })
