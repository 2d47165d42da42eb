/** Words and styles of results come with their pages. */
import { addWords } from '../i18n.ts'
import en from '../i18n/en/results.json'
import zh from '../i18n/zh/results.json'
import './results.css'

addWords({ results: zh }, { results: en })
