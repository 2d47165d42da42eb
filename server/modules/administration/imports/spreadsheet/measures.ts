/**
 * Finds what headings and titles say about the numbers in a column of dues or study hours. The reader appends it to each number
 * (12/年, 90分钟), so that the row editor and the workbook of failed rows keep it. The format then converts or rejects the cell.
 */
import type { ImportField } from '../definition.ts'
import { compact } from './cells.ts'

export interface Measure {
  key: string
  /** Such as 万元 or 分钟; may be ''. */
  unit: string
  /** A period such as /年, or a doubt in brackets; may be ''. */
  qualifier: string
  /** Nothing says which period the amounts cover. */
  isAssumedMonthly?: boolean
}

export const privateStudy = /网络|网上|在线|线上|自学/
const severalMonths =
  /[\d一二三四五六七八九十]{1,2}(月份?)?[-~—–至到、](\d{4}年)?[\d一二三四五六七八九十]{1,2}月|[\d两二三四五六七八九十]{1,2}个月/
const longPeriod = /第?[1-4一二三四]?季度|[上下]?半年|全年|年度(?!.*月)/

function measureAmount({ key, measure }: ImportField, heading: string, title: string): Measure {
  const unit = /[千万]元|(?<=\()[千万角分](?=[)/])/.exec(heading)?.[0] ?? ''
  if (/月|month/i.test(heading.replace(severalMonths, ''))) return { key, unit, qualifier: '' }
  // 2026年 and 上季度 say when an amount applies, not how many months it covers.
  const period = /季|半年|年/.exec(heading.replaceAll(/(\d{4}|[上去本今])年|上季/g, ''))?.[0]
  if (period !== undefined) return { key, unit, qualifier: `/${period}` }
  if (measure === 'monthlyIncome') return { key, unit, qualifier: '' }
  const span = (severalMonths.exec(`${heading} ${title}`) ?? longPeriod.exec(heading) ?? longPeriod.exec(title))?.[0]
  return { key, unit, qualifier: span === undefined ? '' : `（${span}）`, isAssumedMonthly: span === undefined }
}

function measureHours({ key }: ImportField, heading: string, surroundings: string): Measure {
  const unit = /(?<![\d.])(分钟|小时|天|次|学?分)数?\)?$/.exec(heading)?.[1] ?? ''
  const mayBePrivate = !/集[中体]|线下/.test(heading) && privateStudy.test(surroundings.replaceAll(/不含\S*/g, ''))
  return { key, unit, qualifier: mayBePrivate ? '（含网络学习或自学）' : '' }
}

/** Lists the measures of the mapped fields that declare one. @param titles the texts above the header, and the sheet's name */
export function listMeasures(
  fields: readonly ImportField[],
  columns: readonly (string | null)[],
  headings: readonly string[][],
  titles: readonly string[],
): Measure[] {
  const title = titles.map((text) => compact(text.slice(0, 200))).join(' ')
  const sheetUnit = /单位:([千万]?元(\/(月|季度?|半?年))?|分钟|小时|天)(?!\p{Script=Han})/u.exec(title)?.[1] ?? ''
  const texts = headings.map((parts) => compact(parts.join('').slice(0, 200)))
  return fields.flatMap((field) => {
    const text = texts[columns.indexOf(field.key)]
    if (field.measure === undefined || text === undefined) return []
    const heading = text + (text.includes('元') ? sheetUnit.replace(/^.?元/, '') : sheetUnit)
    if (field.measure !== 'studyHours') return measureAmount(field, heading, title)
    // With a column for the form of study, each row says whether it counts.
    return measureHours(field, heading, [...texts, columns.includes('form') ? '' : title].join(' '))
  })
}

/** Appends a measure to a number. A unit or period in the cell itself wins. */
export function withMeasure(text: string, { unit, qualifier }: Measure): string {
  const plain = compact(text)
  if (!/\d/.test(plain) || /[/(月季年]/.test(plain)) return text
  return text + (/\d$/.test(plain) ? unit : '') + qualifier
}
