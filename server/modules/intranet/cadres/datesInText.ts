/** Locates the dates in running text. The importer's `parseDate` reads them. */
import { parseDate } from '#modules/administration/imports'

const [year, digit] = ['(?:19|20|１９|２０)[0-9０-９]{2}', '[0-9０-９]']
const number = `${digit}{1,2}(?!${digit})`
const numeral = '[〇○零一二三四五六七八九十]'
const spellings = [
  `${year} ?年 ?${number}(?: ?月份?(?:${number}[日号])?)?`,
  `${year}[.．/。、] ?${number}(?:[.．/]${number}|月)?`,
  `${year}-${number}(?:-${number})?`,
  `${year}(?:${digit}{2}){1,2}(?!${digit})`,
  `${numeral}{4}年${numeral}{1,2}月(?:${numeral}{1,3}日)?`,
]

/** The source of a regular expression for a month or a day. It has no capturing group. */
export const datePattern = `(?<!${digit})(?:${spellings.join('|')})`

/** Lists the valid dates of a text as YYYY-MM or YYYY-MM-DD, with the offsets of their start and end. */
export const listDates = (text: string): { date: string; start: number; end: number }[] =>
  [...text.matchAll(new RegExp(datePattern, 'g'))].flatMap(({ 0: written, index }) => {
    const date = parseDate(written)
    return date === undefined ? [] : { date, start: index, end: index + written.length }
  })
