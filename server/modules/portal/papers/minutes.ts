/** Minutes (会议记录): time, place, chair, recorder, attendance, and the discussion and decision on each item. */
import { gatheringModes, leaveReasons, segmentKinds } from '#contract/party-life/meetings'
import { toChineseNumeral } from '#rules'
import { addVerificationFooter, type ReaderOptions } from './verification.ts'
import { type Cell, centred, type PdfDocument, small } from './pdfDocument.ts'
import type { RecordPhotos } from './recordPhotos.ts'
import { formatVote } from './votes.ts'
import {
  formatDateWithWeekday,
  dayOfMoment,
  type Gathering,
  isConfirmedRecord,
  kindsOf,
  formatRosterName,
  formatTimeRange,
  removeDigitSpacing,
  formatClockTime,
} from './format.ts'

const label = (text: string): Cell => centred(text, true)

type Row = Gathering['roster'][number]

/** 李阿普、罗志明（线上）. */
const formatNames = (rows: readonly Row[], add: (row: Row) => string = () => '') =>
  rows.map((row) => `${formatRosterName(row)}${add(row)}`).join('、')

function formatAbsence({ state, leaveReason }: Row, { tellsReasons }: ReaderOptions): string {
  if (state === 'LEAVE') return leaveReason !== null && tellsReasons ? `（请假：${leaveReasons.words[leaveReason].zh}）` : '（请假）'
  return state === 'EXCUSED_LONG_TERM' ? '（长期免到）' : '（缺席）'
}

function attendanceRows(gathering: Gathering, reader: ReaderOptions): Cell[][] {
  const { roster } = gathering
  const isPresent = (row: Row) => row.state.startsWith('PRESENT')
  const expected = roster.filter((row) => row.expected)
  const present = expected.filter(isPresent)
  const online = present.filter((row) => row.state === 'PRESENT_ONLINE').length
  const voting = expected.filter((row) => row.hasVote).length
  const others = roster.filter((row) => !row.expected && isPresent(row))
  const absent = expected.filter((row) => !isPresent(row))
  return [
    [
      label('应到'),
      { text: `${expected.length}人（有表决权${voting}人）` },
      label('实到'),
      { text: `${present.length}人${online > 0 ? `（线上${online}人）` : ''}` },
    ],
    [label('到会人员'), { text: formatNames(present, (row) => (row.state === 'PRESENT_ONLINE' ? '（线上）' : '')) }],
    ...(others.length === 0 ? [] : [[label('列席人员'), { text: formatNames(others) }]]),
    [label('缺席人员'), { text: absent.length === 0 ? '无' : formatNames(absent, (row) => formatAbsence(row, reader)) }],
    ...gathering.verdicts.map((verdict) => [
      label(gathering.verdicts.length > 1 ? `到会要求（${segmentKinds.words[verdict.kind].zh}）` : '到会要求'),
      { text: removeDigitSpacing(verdict.sentence.zh) },
    ]),
  ]
}

/** An imported record has only what its ledger said. */
function importedRows(
  { title, plannedStart, place, hostName, recorderName, expected, present, roster }: Gathering,
  reader: ReaderOptions,
): Cell[][] {
  const count = (people: number): Cell => ({ text: expected === 0 ? '未记载' : `${people}人` })
  const attended = roster.filter(({ state }) => state.startsWith('PRESENT'))
  const absent = roster.filter((row) => !attended.includes(row))
  return [
    [label('名称'), { text: title }],
    [label('日期'), { text: dayOfMoment(plannedStart) }, label('地点'), { text: place }],
    [label('主持人'), { text: hostName }, label('记录人'), { text: recorderName }],
    [label('应到'), count(expected), label('实到'), count(present)],
    [label('到会人员'), { text: formatNames(attended) || '未记载' }],
    [label('缺席人员'), { text: formatNames(absent, (row) => formatAbsence(row, reader)) || '未记载' }],
  ]
}

function summaryRows(gathering: Gathering, reader: ReaderOptions): Cell[][] {
  if (gathering.imported === true) return importedRows(gathering, reader)
  const { plannedStart, actualStart, plannedEnd, actualEnd } = gathering
  return [
    [label('名称'), { text: gathering.title }],
    [label('时间'), { text: formatTimeRange(actualStart ?? plannedStart, actualStart === null ? plannedEnd : actualEnd) }],
    [label('地点'), { text: gathering.place }, label('方式'), { text: gatheringModes.words[gathering.mode].zh }],
    [label('主持人'), { text: gathering.hostName }, label('记录人'), { text: gathering.recorderName }],
    ...attendanceRows(gathering, reader),
  ]
}

/** Writes each speaker's points, and marks proposals. */
function writeSpeeches(pdf: PdfDocument, gathering: Gathering, matchesItem: (itemId: string | null) => boolean): void {
  const names = new Map(gathering.roster.map((row) => [row.memberId, formatRosterName(row)]))
  for (const { memberId, gist, proposal } of gathering.speeches.filter(({ itemId }) => matchesItem(itemId))) {
    pdf.paragraph([{ text: `${names.get(memberId) ?? ''}${proposal ? '（提议）' : ''}：`, bold: true }, { text: gist }], small)
  }
}

function writeVotes(pdf: PdfDocument, gathering: Gathering, matchesItem: (itemId: string) => boolean): void {
  for (const vote of gathering.resolutions.filter(({ itemId }) => matchesItem(itemId))) {
    pdf.paragraph([{ text: '决议：', bold: true }, { text: `${vote.title}。${formatVote(vote)}` }], small)
  }
}

/** Writes each agenda item with its speeches and resolutions, then those that belong to no item. */
function writeAgendaItems(pdf: PdfDocument, gathering: Gathering): void {
  const known = new Set(gathering.agenda.map(({ id }) => id))
  gathering.agenda.forEach((item, i) => {
    pdf.heading(`${toChineseNumeral(i + 1)}、${item.title}`, small)
    if (item.note !== '') pdf.paragraph(item.note, small)
    writeSpeeches(pdf, gathering, (id) => id === item.id)
    writeVotes(pdf, gathering, (id) => id === item.id)
  })
  writeVotes(pdf, gathering, (id) => !known.has(id))
  const hasNoItem = (id: string | null) => id === null || !known.has(id)
  if (gathering.speeches.some(({ itemId }) => hasNoItem(itemId))) pdf.heading('发言要点', small)
  writeSpeeches(pdf, gathering, hasNoItem)
}

/** Writes the contributions of travelling members. The recorder has decided whether each counts as attendance. */
function writeContributions(pdf: PdfDocument, gathering: Gathering): void {
  if (gathering.contributions.length === 0) return
  pdf.heading('远程参学', small)
  for (const { name, text, file, counts } of gathering.contributions) {
    const content = [text, file === null ? '' : '（语音，见原记录）'].filter((part) => part !== '').join('')
    pdf.paragraph([{ text: `${name}${counts === true ? '（计为线上到会）' : ''}：`, bold: true }, { text: content }], small)
  }
}

/** Writes electronic signatures as text, and a blank line for each missing one. */
function writeSignatures(pdf: PdfDocument, { signatures: signed }: Gathering): void {
  const roles = [
    ['HOST', '主持人'],
    ['RECORDER', '记录人'],
  ] as const
  const unsigned = roles.filter(([as]) => !signed.some((one) => one.as === as)).map(([, roleLabel]) => roleLabel)
  if (unsigned.length > 0) pdf.signatures(unsigned)
  else pdf.gap(small.lead)
  for (const [as, roleLabel] of roles) {
    const found = signed.find((one) => one.as === as)
    if (found !== undefined)
      pdf.paragraph(`${roleLabel}：${found.name}（${formatDateWithWeekday(found.at)}${formatClockTime(found.at)}在平台签名）`, small)
  }
}

function writeAmendments(pdf: PdfDocument, gathering: Gathering): void {
  if (gathering.amendments.length === 0) return
  pdf.heading('更正记录（保留原文）', small)
  pdf.table(
    [92, 50, 112, 112, 82],
    gathering.amendments.map(({ at, byName, words, reason }) =>
      [`${dayOfMoment(at)}\n${byName}`, words.what.zh, words.old.zh, words.new.zh, reason].map((value) => ({ text: value })),
    ),
    { head: ['更正日期及人员', '更正项', '原文', '更正为', '原因'].map((text) => label(text)) },
  )
}

/** Height of the signatures and the line below them. */
const endHeight = small.lead * 4

function writeAttachments(pdf: PdfDocument, { files }: Gathering, photos: RecordPhotos): void {
  if (files.length === 0) return
  pdf.heading('附件', small)
  const images = [...photos.values()]
  const names = files.filter(({ fileId }) => !photos.has(fileId)).map(({ name }) => name)
  if (images.length > 0) names.push(`活动照片（${images.length}张）`)
  names.forEach((name, i) => pdf.paragraph(`${i + 1}. ${name}`, small, undefined, i === names.length - 1 ? endHeight : 0))
  for (let i = 0; i < images.length; i += 2) pdf.photoRow(images.slice(i, i + 2), i + 2 >= images.length ? endHeight : 0)
}

/** @param photos printed below the list of attachments; any other file is only named */
export function writeMinutes(pdf: PdfDocument, gathering: Gathering, reader: ReaderOptions, photos: RecordPhotos = new Map()): void {
  const isConfirmed = isConfirmedRecord(gathering)
  pdf.title(
    gathering.organisationName,
    `${kindsOf(gathering)}记录${isConfirmed ? '' : gathering.state === 'CANCELLED' ? '（已撤销）' : '（未确认稿）'}`,
  )
  pdf.table([70, 154, 70, 154], summaryRows(gathering, reader))
  if (gathering.lateEntry) {
    pdf.gap(8)
    pdf.paragraph(`本记录为补录。原因：${gathering.lateReason}`, small)
  }
  pdf.gap(10)
  writeAgendaItems(pdf, gathering)
  writeContributions(pdf, gathering)
  const bare = gathering.amendments.length === 0 && gathering.files.length === 0
  if (gathering.minutes !== '') {
    pdf.heading('会议记录', small)
    pdf.paragraph(gathering.minutes, small, undefined, bare ? endHeight : 0)
  }
  writeAmendments(pdf, gathering)
  writeAttachments(pdf, gathering, photos)
  if (gathering.imported === true) pdf.paragraph(`本记录由${gathering.confirmedByName}从台账导入，以原始记录为准。`, small)
  else {
    writeSignatures(pdf, gathering)
    if (isConfirmed) pdf.paragraph(`记录由${gathering.recorderName}整理，经${gathering.confirmedByName}确认。`, small)
  }
  addVerificationFooter(pdf, gathering, reader)
}
