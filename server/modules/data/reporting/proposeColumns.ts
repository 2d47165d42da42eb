/** Proposes what fills each column of an uploaded form. */
import { isDeepStrictEqual } from 'node:util'
import type { Interpretation } from '#contract/data/analytics'
import type { UnitDimension } from '#contract/data/question'
import type { FormColumn } from '#contract/data/reporting'
import { compact, fileError } from '#modules/administration/imports'
import { describeMetric, getSubject } from '#modules/data/analytics'
import { reportingYear } from '#rules'
import { separateAgeBands } from './ageBands.ts'
import { levelOf } from './formLayout.ts'
import { type Heading, headingSeparator, isCategory, isFiller, readHeading, readHeadings } from './headings.ts'
import { canCount, type Measure, measuresFor, readDeclaredMeasures } from './measures.ts'
import type { ParsedForm } from './readForm.ts'
import { findUnitColumn, isParentHeading, listPlaceColumns } from './unitColumn.ts'

type Interpret = (text: string) => Interpretation
type Binding = FormColumn['binding']

const unitOf = ({ subject, metric }: NonNullable<Binding>) => describeMetric(getSubject(subject), metric).unit.zh

/** Returns the metric that a name means. Every word must be known, because 困难党员数 is not the number of members. */
function bindName(name: string, interpret: Interpret): Binding {
  const { question, ignored, understood } = interpret(name)
  if (question === null || ignored.length > 0 || question.dimensions.length > 0 || question.compare.length > 0) return null
  if (name.includes('本级') || understood.some(({ meaning }) => meaning.en.startsWith('Period'))) return null
  const [metric = '', ...others] = question.metrics
  return others.length > 0 ? null : { subject: question.subject, metric, filters: question.filters }
}

/** Binds a heading together with its groups. A group is ignored only if it cannot narrow the figure, as 三会一课 above 党课. */
function bindNames(all: readonly string[], interpret: Interpret): Binding {
  const groups = all
    .slice(0, -1)
    .filter((name) => !isFiller(name) && !/^(基本|总体|主要指标|党组织(建设|设置)|党员队伍(建设)?)$/.test(name))
  const last = all.at(-1)?.replace('小计', '合计') ?? ''
  const whole = bindName([...groups.map((name) => name.replace(/[总人]数$/, '')), last].join(''), interpret)
  const own = bindName(last, interpret)
  if (whole !== null || own === null) return whole
  const isPlain = (name: string) => {
    const group = bindName(name, interpret)
    if (group === null) return isCategory(name)
    const isSameUnit = unitOf(group) === unitOf(own) && unitOf(own) !== '名'
    return (
      group.metric === 'organisations' ||
      (group.filters.length === 0 && group.subject === own.subject && (isSameUnit || group.metric === 'members'))
    )
  }
  return groups.every(isPlain) ? own : null
}

/** Binds each heading. A part is never bound to its whole, nor a heading such as 人数 to an amount. @param title names the metric if no heading does */
function bindHeadings(headings: readonly Heading[], interpret: Interpret, title = ''): Binding[] {
  const topic = readHeading(
    compact(title.slice(0, 100)).replace(/(工作)?(情况)?(统计|汇总|进度)?([月季年]度?)?(报表?|表)(?=$|\()/, ''),
  ).names
  const bound: { names: string[]; binding: Binding }[] = []
  for (const { base = -1, isNameless, isPart, isUnreadable, nouns, figure, ...heading } of headings) {
    const names = isNameless ? (bound[base]?.names ?? topic) : [...new Set([...(bound[base]?.names ?? []), ...heading.names])]
    const counted = figure?.endsWith('CHANGE') ? [] : nouns
    const fits = (binding: Binding) =>
      binding !== null &&
      (counted.length === 0 || counted.some((noun) => canCount(noun, unitOf(binding)))) &&
      (!isPart || isNameless || !isDeepStrictEqual(binding, bound[base]?.binding))
    const readings = [names, ...(counted.includes('%') ? [[...names, '占比']] : [])]
    bound.push({ names, binding: isUnreadable ? null : (readings.map((each) => bindNames(each, interpret)).find(fits) ?? null) })
  }
  return bound.map(({ binding }) => binding)
}

/** Lists the asked columns that the platform can compute for the report's period. */
export function listComputable(columns: readonly FormColumn[], interpret: Interpret): string[] {
  const texts = columns.map(({ heading }) => heading)
  const headings = readHeadings(texts, [], columns.findIndex(({ kind }) => kind === 'UNIT') + 1)
  const bindings = bindHeadings(headings, interpret)
  // The platform may have no records of another period.
  const hasOwnTime = (heading?: Heading) => (heading?.time ?? heading?.figure) !== undefined
  return texts.filter(
    (_, n) => columns[n]?.kind === 'ASKED' && bindings[n] && ![n, headings[n]?.base ?? n].some((at) => hasOwnTime(headings[at])),
  )
}

/** The units see only the heading of an asked column, so it must name a unit that stands elsewhere on the form. */
function withMeasure(text: string, [label = [], ...own]: readonly Measure[][], declared: readonly Measure[]): string {
  if (own.flat().length > 0) return text
  const unit = /人数|人口|人次/.test(text) ? '人' : /[金费额资款]|收入|支出|补[助贴]/.test(text) && !/[率比数]$/.test(text) ? '元' : '其他'
  const [measure, ...others] = label.length > 0 ? label : measuresFor(unit, declared)
  return measure && others.length === 0 && (measure.factor > 1 || measure.noun === '%') ? `${text.slice(0, 190)}（${measure.text}）` : text
}

/**
 * Lists the years whose columns are bound: the year that the form reports on, and the year before it. The platform may have no records of
 * other years. Annual reports are written in the first quarter of the next year.
 */
function listReportYears(headings: readonly Heading[], today: string): number[] {
  const year = Number(today.slice(0, 4))
  const current = [...new Set([year, reportingYear(today)])]
  return current.filter((each) => headings.some(({ time }) => time?.year === each)).flatMap((each) => [each, each - 1])
}

/** Proposes each column's kind, and the level of the rows. @param today YYYY-MM-DD @throws DomainError INVALID */
export function proposeColumns(form: ParsedForm, interpret: Interpret, today: string): { columns: FormColumn[]; level: UnitDimension } {
  if (form.obstacle) throw fileError(form.obstacle.zh, form.obstacle.en)
  const texts = form.headings.map((parts) => parts.join(headingSeparator).slice(0, 200))
  const isSerial = (text: string) => /^(序号|编号|no\.?)$/i.test(text)
  const places = listPlaceColumns(texts)
  const named = findUnitColumn(texts)
  const unitColumn = named ?? texts.findIndex((text) => text !== '' && !isSerial(text))
  const unitHeading = texts[unitColumn] ?? ''
  if (named === undefined && (/指标|项目|内容/.test(unitHeading) || bindNames(readHeading(unitHeading).names, interpret) !== null))
    throw fileError(
      '没有找到“单位”列。请让每个单位占一行、每个指标占一列，并把单位名称放在左侧。',
      'No column of units was found. Give each unit a row and each figure a column, with the units’ names on the left.',
    )
  const headings = readHeadings(texts, form.labels, unitColumn + 1)
  const bindings = bindHeadings(headings, interpret, form.title)
  const declared = form.notes.flatMap(readDeclaredMeasures)
  const years = listReportYears(headings, today)
  const columns = headings.map(({ isBareYear, time, measures }, column): FormColumn => {
    const [heading = '', binding] = [texts[column], bindings[column]]
    if (column === unitColumn) return { heading, kind: 'UNIT', binding: null }
    if (form.formulaColumns.includes(column) || heading === unitHeading) return { heading, kind: 'KEPT', binding: null }
    if (isSerial(heading)) return { heading, kind: 'SERIAL', binding: null }
    if (binding && !places.includes(column) && (!isBareYear || years.includes(Number(time?.year))))
      return { heading, kind: 'METRIC', binding }
    if (
      heading === '' ||
      column < unitColumn ||
      isParentHeading(heading, unitHeading) ||
      /备注|说明|签|联系|负责人|remark|note/i.test(heading)
    )
      return { heading, kind: 'KEPT', binding: null }
    return { heading: withMeasure(heading, measures, declared), kind: 'ASKED', binding: null }
  })
  return { columns: separateAgeBands(columns), level: levelOf(unitHeading) ?? 'unit' }
}
