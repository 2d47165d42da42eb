/** Figures and charts from the big-data centre. They are a few minutes old, and small groups of people are hidden. */
import type { BoardChart } from '#contract/command/boards'
import { trendPeriodOf } from '#contract/data/periods'
import { Question } from '#contract/data/question'
import { findRecordList, getSubject, listScreenPins } from '#modules/data/analytics'
import type { LocalizedText } from '#platform'
import type { Unit } from '../place.ts'
import { type ChartWidget, type FigureWidget, libraryMetric, periodOf, type RecordsLink, type Source, subjectPage } from './widget.ts'

const nodeOf = (subject: string, { office, party }: Unit) => (getSubject(subject).ofAgencies ? office : party)

function ask({ answers, place }: Source, question: Question) {
  const node = nodeOf(question.subject, place)
  return node === undefined ? null : answers.peek(node, question)
}

/** Moves a question to the board's period. A stock is always counted today, like the board's other current totals. */
const inBoardPeriod = ({ period }: Source, question: Question): Question =>
  period === undefined || getSubject(question.subject).isStock ? question : { ...question, period }

/** Subjects are registered after this file is loaded, so a widget's needs are read late. */
const needsOf = (subject: string) => (getSubject(subject).ofAgencies ? 'area' : 'party')

/** Returns the list with exactly the records of a question, if there is one and the viewer may read it. */
async function findExactList({ ctx, viewer, role, place }: Source, question: Question): Promise<string | undefined> {
  const node = nodeOf(question.subject, place)
  if (role === undefined || node === undefined || !(await getSubject(question.subject).records.mayRead(ctx))) return undefined
  const { href, ignored } = await findRecordList(ctx, viewer, { ...question, unitId: node.id })
  return href === null || ignored.length > 0 ? undefined : `/console${href}`
}

/**
 * The figures of a subject, by default this year's, from one question. Each links to its records, or else to the subject's dashboard.
 * @param href the page for a viewer who can open neither
 */
export function questionFigures(subject: string, metrics: readonly string[], href?: RecordsLink): FigureWidget[] {
  const usual = Question.parse({ subject, metrics, dimensions: ['unit'] })
  return metrics.map((key, n) => ({
    get needs() {
      return needsOf(subject)
    },
    async read(source) {
      const question = inBoardPeriod(source, usual)
      const { label, months } = periodOf(source, getSubject(subject).isStock ? 'NOW' : 'THIS_YEAR')
      const answer = ask(source, question)
      const rows = new Map(answer?.rows.map((row) => [row.keys[0], row]))
      const rowAt = (unit: Unit) => rows.get(unit === source.place ? null : (nodeOf(subject, unit)?.id ?? 'none'))
      return {
        metric: libraryMetric(subject, key),
        period: label,
        isEmptyAt: (unit) => rowAt(unit)?.isEmpty === true,
        ...(answer !== null && { asOf: answer?.asOf ?? null }),
        figureAt: (unit) => rowAt(unit)?.figures[n],
        href: (await findExactList(source, { ...question, metrics: [key] })) ?? subjectPage(source, subject) ?? href?.(source, months),
      }
    },
  }))
}

/** A chart of a metric by one dimension: over twelve months by `month`, otherwise of the board's period. */
export function questionChart(
  title: LocalizedText,
  display: Question['display'],
  subject: string,
  metric: string,
  by: string,
): ChartWidget {
  const usual = Question.parse({ subject, metrics: [metric], dimensions: [by] })
  return {
    get needs() {
      return needsOf(subject)
    },
    async read(source) {
      const answer = ask(source, by === 'month' ? { ...usual, period: trendPeriodOf(source.period) } : inBoardPeriod(source, usual))
      return { title, display, answer: answer ?? null, isPending: answer === undefined }
    },
  }
}

/** The charts that the viewer's unit has pinned. Below its own area they count the shown one. */
export async function readPinnedCharts(source: Source): Promise<BoardChart[]> {
  const { ctx, viewer, place, answers } = source
  return (await listScreenPins(ctx, viewer.id)).map(({ title, question: { unitId: _unitId, ...general }, question }) => {
    const answer = place.trail.length > 1 ? ask(source, general) : answers.peek(viewer, question)
    return { title: { zh: title, en: title }, display: question.display, answer: answer ?? null, isPending: answer === undefined }
  })
}
