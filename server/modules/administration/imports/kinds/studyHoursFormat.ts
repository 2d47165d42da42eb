/** The columns of the kind `studyHours`, and the checks of a row that need no database. */
import type { ImportFormat, ParsedRow, SourceRow } from '../definition.ts'
import { compact, parseAmount } from '../spreadsheet/cells.ts'
import { privateStudy } from '../spreadsheet/measures.ts'
import { findMonths, findMonthsInTitle, lastDayOfRange, parseYear } from '../spreadsheet/periods.ts'
import type { TitleField } from '../spreadsheet/tables.ts'
import { column, ledgerFormat, RowReader, yearField } from './activityCells.ts'
import { memberKeyOf, type MemberReference, memberReferenceFields, readMemberReference } from './memberReference.ts'

export interface HoursRow {
  member: MemberReference
  /** A year, month or day. */
  period: string | undefined
  title: string
  training: boolean
  hours: number
}

/** A larger number is probably minutes or points. */
const maxHours = 1000

function readHours(reader: RowReader): number {
  const text = compact(reader.text('hours')).replace(/个?[学课]时$/, '')
  if (privateStudy.test(text))
    reader.fail(
      'hours',
      '表中有网络学习或自学，这部分不计入。请把其余学时单列为“集中学习”后重新上传。',
      'The sheet has online or private study, which does not count. Put the other hours in a column 集中学习 and upload again.',
    )
  if (/(分钟?|小时|天|次)$/.test(text))
    reader.fail(
      'hours',
      `“${text}”的单位不是学时。请折算为学时，并删去表头中的单位。`,
      `"${text}" is not in study hours. Convert it and remove the unit from the heading.`,
    )
  const hours = (/^\d+\.\d+$/.test(text) ? Math.round(Number(`${text}e2`)) : (parseAmount(text) ?? -1)) / 100
  if (hours < 0 || hours > maxHours)
    reader.fail('hours', `请填写0至${maxHours}的学时数，如12.5。`, `Enter 0 to ${maxHours} study hours, such as 12.5.`)
  return hours
}

const monthsField: TitleField = {
  ...column('months', '统计期间 季度', 'Months', {
    generated: true,
    hint: {
      zh: '不同期间的学时累加；年初以来的累计数请留空',
      en: 'Hours of different periods add up. Leave this empty for a running total',
    },
  }),
  fromTitle: findMonthsInTitle,
}

/** Hours for a part of the year carry its months in their title, as in 合计（1-3月）, so that another part does not replace them. */
function readTitle(reader: RowReader, date: string | undefined): string {
  const [title, text] = [reader.text('title', 200), reader.text('months', 40)]
  if (date !== undefined || text === '') return title
  if (findMonths(text) === undefined)
    reader.fail('months', '请填写季度或月份，如 第一季度、1-3月。', 'Enter a quarter or months, such as 第一季度 or 1-3月.')
  const months = findMonthsInTitle(text.replace(/^\d{4}年/, ''))
  return months === undefined ? title : `${title || '合计'}（${months}）`
}

/** Returns the first and the last month (YYYY-MM) or day that hours cover, and whether they are the total of that time. */
export function coverageOf({ period, title }: { period: string; title: string }): { first: string; last: string; isTotal: boolean } {
  if (period.length > 4) return { first: period, last: period, isTotal: title === '' }
  const suffix = /（[\d-]+月）$/.exec(title)?.[0] ?? ''
  const [first = '', last = ''] = (findMonths(suffix) ?? [1, 12]).map((month) => `${period}-${String(month).padStart(2, '0')}`)
  return { first, last, isTotal: title === '' || title === `合计${suffix}` }
}

function parse(row: SourceRow, today: string): ParsedRow<HoursRow> {
  const reader = new RowReader(row, today)
  const member = readMemberReference(row, reader.problems)
  const hours = readHours(reader)
  const year = parseYear(reader.text('year'))
  if (reader.text('year') !== '' && (year === undefined || year > today))
    reader.fail('year', '请填写4位年份，不能晚于今年。', 'Enter a four-digit year that has begun.')
  const date = reader.pastDate('date', year, lastDayOfRange(reader.text('date')))
  if (date?.startsWith(year ?? '') === false)
    reader.fail('date', '日期不在所填年度内，请核对。', 'The date is not in the given year. Check both.')
  const form = reader.text('form')
  if (privateStudy.test(form))
    reader.fail(
      'form',
      '网络学习和自学不计入集体学习和集中培训学时，请跳过该行。',
      'Online and private study do not count towards the required hours. Skip this row.',
    )
  const training = /培训|轮训|党校/.test(form)
  const value = { member, period: date ?? year, title: readTitle(reader, date), training, hours }
  return reader.finish(value, { date: date ?? reader.text('date') })
}

export const studyHoursFormat: ImportFormat<HoursRow> = ledgerFormat({
  fields: [
    ...memberReferenceFields,
    column(
      'hours',
      '学时 集中学习学时 集体学习学时 集中学时 集中学习 集体学习 线下学时 学时数 累计学时 已学学时 已完成学时 完成学时 总学时 合计学时 学时合计 年度学时 学习学时 培训学时 课时',
      'Study hours',
      { required: true, measure: 'studyHours' },
    ),
    {
      ...yearField,
      hint: { zh: '年度和日期都不填的，计入上线前一天所在的年度', en: 'Without a year or date: the year of the day before go-live' },
      whenAbsent: { zh: '未填日期的学时计入上线前一天所在的年度', en: 'hours without a date count for the year of the day before go-live' },
    },
    column('date', '学习日期 学习时间 培训日期 培训时间 结束日期 截止日期 日期 时间 月份', 'Date', {
      hint: { zh: '累计学时可不填', en: 'Optional for a total' },
    }),
    column('title', '学习内容 培训内容 培训名称 培训班名称 学习主题 课程名称 内容', 'Content'),
    column('form', '学习形式 学习方式 培训形式 培训方式 形式 类型', 'Form of study', {
      options: ['集体学习', '集中培训'],
      whenAbsent: { zh: '按集体学习导入', en: 'Imported as collective study' },
    }),
    monthsField,
  ],
  parse,
  keyOf: ({ member, period, title, training }) => [memberKeyOf(member), period, title, training].join(' '),
  duplicateHint: { zh: '同一人的多次学习，请分别填写学习日期或学习内容。', en: 'Give each session of a member its date or content.' },
})
