/** Words that the pages of an assessment share come with them. */
import { addWords } from '../../../shared/i18n.ts'
import en from '../../../shared/appraisal/assessments/i18n/chosen.en.json'
import zh from '../../../shared/appraisal/assessments/i18n/chosen.zh.json'

addWords({ chosen: zh }, { chosen: en })
