/** The columns of the kind `studyHours`, and the checks of a row that need no database. */
import type { ImportFormat, ParsedRow, SourceRow } from '../definition.ts'
import { compact, parseAmount } from '../spreadsheet/cells.ts'
import { column, RowReader } from './activityCells.ts'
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

function parse(row: SourceRow, today: string): ParsedRow<HoursRow> {
  const reader = new RowReader(row, today)
  const member = readMemberReference(row, reader.problems)
  const hours = (parseAmount(compact(reader.text('hours')).replace(/个?[学课]时$/, '')) ?? -1) / 100
  if (hours < 0 || hours > maxHours)
    reader.fail('hours', `请填写0至${maxHours}的学时数，如12.5。`, `Enter 0 to ${maxHours} study hours, such as 12.5.`)
  const year = /^(20\d\d)(年度?)?$/.exec(compact(reader.text('year')))?.[1]
  if (reader.text('year') !== '' && (year === undefined || year > today))
    reader.fail('year', '请填写4位年份，不能晚于今年。', 'Enter a four-digit year that has begun.')
  const date = reader.pastDate('date', year)
  if (date?.startsWith(year ?? '') === false)
    reader.fail('date', '日期不在所填年度内，请核对。', 'The date is not in the given year. Check both.')
  const form = reader.text('form')
  if (/网络|网上|在线|自学/.test(form))
    reader.fail(
      'form',
      '网络学习和自学不计入集体学习和集中培训学时，请跳过该行。',
      'Online and private study do not count towards the required hours. Skip this row.',
    )
  const training = /培训|轮训|党校/.test(form)
  const value = { member, period: date ?? year, title: reader.text('title', 200), training, hours }
  return reader.finish(value, { date: date ?? reader.text('date') })
}

export const studyHoursFormat: ImportFormat<HoursRow> = {
  fields: [
    ...memberReferenceFields,
    column(
      'hours',
      '学时 学时数 累计学时 已学学时 已完成学时 完成学时 总学时 合计学时 学时合计 年度学时 学习学时 培训学时 课时',
      'Study hours',
      { required: true },
    ),
    column('year', '年度 年份 学习年度', 'Year', {
      hint: { zh: '年度和日期都不填的，计入上线前一天所在的年度', en: 'Without a year or date: the year of the day before go-live' },
    }),
    column('date', '学习日期 学习时间 培训日期 培训时间 结束日期 截止日期 日期 时间 月份', 'Date', {
      hint: { zh: '累计学时可不填', en: 'Optional for a total' },
    }),
    column('title', '学习内容 培训内容 培训名称 培训班名称 学习主题 课程名称 内容', 'Content'),
    column('form', '学习形式 学习方式 培训形式 培训方式 形式 类型', 'Form of study', {
      options: ['集体学习', '集中培训'],
      whenAbsent: { zh: '按集体学习导入', en: 'Imported as collective study' },
    }),
  ],
  parse,
  keyOf: ({ member, period, title, training }) => [memberKeyOf(member), period, title, training].join(' '),
  duplicateHint: { zh: '同一人的多次学习，请分别填写学习日期或学习内容。', en: 'Give each session of a member its date or content.' },
}
