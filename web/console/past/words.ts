/** Words and styles of 历史办件 come with its page. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/past.json'
import zh from '../../shared/i18n/zh/past.json'
import './past.css'

addWords({ past: zh }, { past: en })
