/** Texts and styles of the set-up wizard, loaded with its pages. */
import { addTranslations } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/setup/i18n/setup.en.json'
import zh from '../../../shared/administration/setup/i18n/setup.zh.json'
import './setup.css'

addTranslations({ setup: zh }, { setup: en })
