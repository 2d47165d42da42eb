/** Words and styles of 好差评 come with its pages, not with the first visit. */
import { addWords, word } from '../../i18n.ts'
import en from './i18n/ratings.en.json'
import zh from './i18n/ratings.zh.json'
import './ratings.css'

addWords({ ratings: zh }, { ratings: en })

export const inYuan = (fen: number): string => word('ratings.yuan', { amount: (fen / 100).toLocaleString('en-US') })

interface Cost {
  fare: number
  time: number
}

/** （2趟 − 0趟）×（车费30元 + 误工40元）. */
export const arithmeticOf = ({ before, now, cost }: { before: number; now: number; cost: Cost }): string =>
  word(before < now ? 'ratings.saved.none' : 'ratings.saved.sum', { before, now, fare: inYuan(cost.fare), time: inYuan(cost.time) })

export const confidenceOf = ({ source }: { source: string | null }): string =>
  source === null ? word('ratings.saved.assumed') : word('ratings.saved.laidDown', { source })
