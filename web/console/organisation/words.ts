/** Loads the texts about an organisation's area and founding date. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/basics.json'
import zh from '../../shared/i18n/zh/basics.json'

addWords({ basics: zh }, { basics: en })
