/** Words and styles of a scheme come with its pages. */
import { factWords, isFact } from '#contract/appraisal/facts'
import { addTranslations, translate } from '../../../i18n.ts'
import en from '../i18n/schemes.en.json'
import zh from '../i18n/schemes.zh.json'
import './assessed.css'

addTranslations({ schemes: zh }, { schemes: en })

/** `generalMet / generalOwed` as 已开的党员大会 ÷ 应开的党员大会, or with figures as 11 ÷ 12. */
export const formulaInWords = (formula: string, figures?: Readonly<Record<string, number | null>>): string =>
  formula
    .replaceAll('/', '÷')
    .replaceAll('*', '×')
    .replaceAll(/[A-Za-z_]\w*/g, (name) => (isFact(name) ? String(figures?.[name] ?? translate(factWords[name])) : name))

declare global {
  interface TranslationKeys extends KeysOf<{ schemes: typeof zh }> {}
}
