/** Accounts for the texts around a form's table. Units are applied and periods are compared; every other note is listed. */
import { cut } from '#contract/characters'
import { formatPeriod } from '#contract/data/figures'
import type { MonthRange } from '#contract/data/question'
import type { FormNotice } from '#contract/data/reporting'
import { columnName, compact, type Sheet } from '#modules/administration/imports'
import type { FormLayout } from './formLayout.ts'
import { readDeclaredMeasures } from './measures.ts'
import { readTime, resolveTime } from './periods.ts'

/** Creates a notice about the whole form. */
export const notice = (zh: string, en: string): FormNotice => ({ message: { zh, en } })

/** Warns of a text such as 2026年3月统计表 above the figures of other months. */
function checkTitle(title: string, period: MonthRange): FormNotice[] {
  const { time, isBareYear } = readTime(compact(title.slice(0, 200)))
  if (time === undefined) return []
  const { from, until } = resolveTime(time, period)
  if (isBareYear ? period.until.startsWith(until.slice(0, 4)) : from === period.from && until === period.until) return []
  return [
    notice(
      `表样写有“${title}”，所选时间为${formatPeriod(period, 'zh')}，请核对。`,
      `The form says “${title}”, but the chosen period is ${formatPeriod(period, 'en')}. Check it.`,
    ),
  ]
}

const periodField = /^(统计|报告|报表|所属|截[至止]).{0,3}:/
const signatureField =
  /^((填[表报]|制表|编制|审核|报[送出]|联系|经办)(人|单位|日期|时间|电话|方式)?|.{0,4}(负责人|领导)|单位名称|日期|电话|单位(?=\(.章))(\(?(签[字名章]|[盖公]章)\)?)?(:[^:]{0,30})?$/
const declarationWords = /本表|表中|金额|资金|党费|人数|计量|货币|人民币|单位|统一|填[报写列]|[均为是以按计]/g

/** Checks that a clause says nothing but a signature field, a date to fill in, or the note's units. @param units as written, longest first */
function isRoutine(clause: string, units: readonly string[]): boolean {
  const text = clause.replace(/^\(?(备?注|(填[表报])?说明|附[件表][一二三四五六七八九十]?|[盖公]章)/, '')
  const rest = units.reduce((left, unit) => left.replaceAll(unit, ''), text.replaceAll(declarationWords, ''))
  return signatureField.test(text) || /^[年月日_]+$/.test(text) || !/\p{L}/u.test(rest)
}

function isUsed(note: string): boolean {
  const units = readDeclaredMeasures(note)
    .map(({ text }) => text)
    .toSorted((a, b) => b.length - a.length)
  // A space separates fields, unless it spreads out a word or a date, or follows a field's name.
  const clauses = note
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/(?<=(?:^|[ :(])\p{Script=Han}) (?=\p{Script=Han}(?:[ :)]|$))|(?<=[\d年月]) (?=[\d年月日])|(?<=:) (?![^ ]{1,12}:)/gu, '')
    .split(/[ ,;。]/)
  const isPeriod = (clause: string) => periodField.test(clause) && readTime(clause.slice(0, 200).replace(periodField, '')).rest === ''
  return clauses.every((clause, n) => isRoutine(clause, units) || (n === 0 && isPeriod(clause)))
}

/** Lists the periods that differ from the report's, and the notes and cell comments that the figures do not follow. */
export function checkNotes({ annotations = [], rows }: Sheet, { title = '', notes }: FormLayout, period: MonthRange): FormNotice[] {
  const isEmptyField = (cell = '') => /[:：]$/.test(cell) && signatureField.test(compact(cell))
  const fieldValues = rows.flatMap(({ cells }) => cells.filter((cell, n) => isEmptyField(cells[n - 1]) && !/[:：]/.test(cell)))
  // The title and the cell after a signature field are names, unless they say what is counted.
  const names = new Set([title, ...fieldValues].filter((text) => !/[含除仅。]|包括/.test(text)).map((text) => text.normalize('NFKC')))
  const unused = new Set(notes.filter((note) => !names.has(note) && !isUsed(note)).map((note) => cut(note, 500)))
  const comments = annotations.flatMap(({ kind, line, column }) => (kind === 'comment' ? `${columnName(column)}${line}` : []))
  return [
    ...[title, ...notes.filter((note) => periodField.test(note))].flatMap((text) => checkTitle(text, period)),
    ...[...unused].map((note) =>
      notice(
        `表中说明“${note}”未自动采用（计量单位除外）。请核对，必要时调整各列的筛选条件或统计时间。`,
        `The note “${note}” was not applied, except for any unit of measure. Check the columns’ filters and periods against it.`,
      ),
    ),
    ...comments.map((cell) =>
      notice(`${cell} 的批注未自动采用，请对照原表核对。`, `The comment in ${cell} was not applied. Check it in the form.`),
    ),
  ]
}
