/** Words and styles of 党费 come with its pages, not with the first visit. */
import { formatFenAsYuan, formatMonthRange, type RuleContext } from '#rules'
import { today } from '../../dates.ts'
import { addTranslations, translate } from '../../i18n.ts'
import en from './i18n/dues.en.json'
import zh from './i18n/dues.zh.json'
import { useCounty } from '../../localRules.ts'
import './dues.css'

addTranslations({ dues: zh }, { dues: en })

export const yuan = (fen: number): string => translate('dues.yuan', { amount: formatFenAsYuan(fen) })
export const months = (first: string, last = first): string => translate(formatMonthRange(first, last))
export const thisMonth = (): string => today().slice(0, 7)
export const paidWords = (until: string | null): string =>
  until === null ? translate('dues.nonePaid') : translate('dues.paidUntil', { month: months(until) })

/** The same arithmetic runs here as in the server: today, in the county one acts in. */
export const useWhen = (): RuleContext => ({ on: today(), at: useCounty() ?? '000000' })

declare global {
  interface TranslationKeys extends KeysOf<{ dues: typeof zh }> {}
}
