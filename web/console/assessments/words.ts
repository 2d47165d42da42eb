/** Words that the pages of an assessment share come with them. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/chosen.json'
import zh from '../../shared/i18n/zh/chosen.json'

addWords({ chosen: zh }, { chosen: en })
