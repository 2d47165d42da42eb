/** Loads the texts of 数据导入 with its page or button. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/imports.json'
import zh from '../../shared/i18n/zh/imports.json'

addWords({ imports: zh }, { imports: en })
