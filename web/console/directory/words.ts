/** The texts of 机构管理 and 事项管理 are loaded with those pages. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/directory.json'
import zh from '../../shared/i18n/zh/directory.json'

addWords({ directory: zh }, { directory: en })
