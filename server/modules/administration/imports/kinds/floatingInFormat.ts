/** The columns of the kind `floating-in` (流入党员台账), and the checks of a row that need no database. */
import type { ImportedGuest } from '#modules/party-life/floating'
import type { ImportFormat, ParsedRow, SourceRow } from '../definition.ts'
import { normalizeName, parseIdentityNumber, parseMobile } from '../spreadsheet/cells.ts'
import { parseYear } from '../spreadsheet/periods.ts'
import { column, ledgerFormat, RowReader, yearField } from './activityCells.ts'
import { findEndedCell, readArea, returnedHome, withAreaParts } from './floatingCells.ts'
import { listNameWarnings } from './rosterFormat.ts'
import { rosterFields } from './rosterFormatFields.ts'

/** `area` and `branch` are as written in the file. */
export type GuestRow = Omit<ImportedGuest, 'area'> & { area: string; branch: string }

const fields = [
  ...rosterFields.filter(({ key }) => ['name', 'identityNumber', 'phone'].includes(key)),
  column('branch', '接收党支部 接收支部 编入支部 编入党支部 流入党支部 流入地党支部 流入地党组织 现所在党支部', 'Host branch'),
  column('home', '组织关系所在党组织 组织关系所在党支部 流出地党组织 流出地党支部 原党组织 原党支部 原所在党支部', 'Home organisation', {
    required: true,
  }),
  ...withAreaParts(
    column('area', '流出地 来源地 组织关系所在地', 'Home area', {
      required: true,
      hint: { zh: '从省或市写起，如浙江省义乌市', en: 'Begin with the province or city' },
    }),
  ),
  column('arrivedOn', '报到日期 报到时间 流入日期 流入时间', 'Arrival date', { required: true }),
  column('documentNo', '活动证编号 活动证号 流动党员活动证编号 证明信编号', 'Pass or letter number'),
  column('status', '流动状态 流动类型 状态', 'Status', { generated: true }),
  column('leftOn', '离开日期 离开时间 返回日期 返回时间', 'Departure date', { generated: true }),
  column('ended', '是否离开 是否已离开 是否返回 是否已返回 是否返乡 是否已返乡', 'Has left', { generated: true }),
  { ...yearField, generated: true },
]

const leftHost = new RegExp(`离开(?!原|家|老家)|${returnedHome.source}`, 'u')

function parse(row: SourceRow, today: string): ParsedRow<GuestRow> {
  const reader = new RowReader(row, today)
  for (const { key, heading, required } of fields)
    if (required === true && reader.text(key) === '') reader.fail(key, `请填写${heading.zh}。`, `Enter “${heading.en}”.`)
  const endedCell = /已[离返回]|^流出|外出/.test(reader.text('status')) ? 'status' : findEndedCell(reader, leftHost, today)
  const year = parseYear(reader.text('year'))
  const leftCell = reader.pastDate('leftOn', year) === undefined ? endedCell : 'leftOn'
  if (leftCell !== undefined)
    reader.fail(leftCell, '只导入仍在本地的流入党员，请跳过该行。', 'Only current guests are imported. Skip this row.')
  const identity = parseIdentityNumber(reader.text('identityNumber'))
  if (!identity.ok) reader.fail('identityNumber', identity.reason.zh, identity.reason.en)
  const phone = parseMobile(reader.text('phone')) ?? ''
  if (phone === '' && reader.text('phone') !== '')
    reader.warn('phone', '不是11位手机号，未导入。', 'This is not a mobile number and is not imported.')
  const date = reader.pastDate('arrivedOn', year) ?? ''
  const arrivedOn = date.length === 7 ? `${date}-01` : date
  if (arrivedOn !== date)
    reader.warn('arrivedOn', `只有年月，按${arrivedOn}导入。`, `Only the month is given. It is imported as ${arrivedOn}.`)
  if (identity.ok && arrivedOn < identity.bornOn)
    reader.fail('arrivedOn', '报到日期早于出生日期，请核对年份。', 'The arrival is before the date of birth. Check the year.')
  const name = normalizeName(reader.text('name', 40).replace(/(?<=.)[(（][男女][)）]$/s, ''))
  reader.problems.push(...listNameWarnings(name))
  const value: GuestRow = {
    person: { name, identityNumber: identity.ok ? identity.value : '', phone },
    branch: normalizeName(reader.text('branch')),
    home: reader.text('home', 80),
    area: readArea(reader, 'area'),
    documentNo: reader.text('documentNo', 40) || '台账未填',
    arrivedOn,
  }
  return reader.finish(value, { name, phone, documentNo: value.documentNo, ...(arrivedOn && { arrivedOn }) })
}

export const floatingInFormat: ImportFormat<GuestRow> = ledgerFormat({ fields, parse, keyOf: ({ person }) => person.identityNumber })
