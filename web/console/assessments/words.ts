/** Words that the pages of an assessment share come with them. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/assessments.json'
import zh from '../../shared/i18n/zh/assessments.json'

addWords({ assessments: zh }, { assessments: en })
