/** Words and styles of 好差评 come with its pages, not with the first visit. */
import { addTranslations, translate } from '../../i18n.ts'
import en from './i18n/ratings.en.json'
import zh from './i18n/ratings.zh.json'
import './ratings.css'

addTranslations({ ratings: zh }, { ratings: en })

export const inYuan = (fen: number): string => translate('ratings.yuan', { amount: (fen / 100).toLocaleString('en-US') })

interface Cost {
  fare: number
  time: number
}

/** （2趟 − 0趟）×（车费30元 + 误工40元）. */
export const arithmeticOf = ({ before, now, cost }: { before: number; now: number; cost: Cost }): string =>
  translate(before < now ? 'ratings.saved.none' : 'ratings.saved.sum', { before, now, fare: inYuan(cost.fare), time: inYuan(cost.time) })

export const confidenceOf = ({ source }: { source: string | null }): string =>
  source === null ? translate('ratings.saved.assumed') : translate('ratings.saved.laidDown', { source })

declare global {
  interface TranslationKeys extends KeysOf<{ ratings: typeof zh }> {}
}
