/** Texts and styles of the set-up wizard, loaded with its pages. */
import { addWords } from '../../shared/i18n.ts'
import en from '../../shared/i18n/en/setup.json'
import zh from '../../shared/i18n/zh/setup.json'
import './setup.css'

addWords({ setup: zh }, { setup: en })
