/** Finds the months of a column such as 合计 that adds up columns of months or quarters. */
import { isDeepStrictEqual } from 'node:util'
import type { MonthRange } from '#contract/data/question'
import type { FormColumn } from '#contract/data/reporting'
import { getSubject, toMonthNumber } from '#modules/data/analytics'
import { type Heading, headingSeparator, readHeading } from './headings.ts'
import { resolveTime, type Time } from './periods.ts'

const totalWord = /[合小总共]计/

/** Returns undefined if the column is no total of periods, and null if its parts do not add up to one period. */
export function readTotalTime(
  index: number,
  columns: readonly FormColumn[],
  headings: readonly Heading[],
  report: MonthRange,
): Time | null | undefined {
  const { heading = '', binding } = columns[index] ?? {}
  const levels = heading.split(headingSeparator)
  const depth = levels.findIndex((text) => totalWord.test(text))
  if (!binding || depth < 0 || readHeading(levels.slice(depth).join(headingSeparator)).time) return undefined
  const group = levels.slice(0, depth).join(headingSeparator)
  const peers = columns.flatMap((column, n) => {
    const isPeer =
      column.heading.startsWith(group) && isDeepStrictEqual(column.binding, binding) && headings[n]?.figure === headings[index]?.figure
    return isPeer ? { n, text: column.heading, time: column.period ? { span: column.period } : headings[n]?.time } : []
  })
  // Totals stand either before or after their parts, and reach to the next total with the same heading.
  const side =
    totalWord.test(peers[0]?.text ?? '') && !peers[0]?.time
      ? peers.filter(({ n }) => n > index)
      : peers.filter(({ n }) => n < index).toReversed()
  const candidates = side.length > 0 ? side : peers.filter(({ n }) => n !== index)
  const end = candidates.findIndex(({ text }) => text === heading)
  const periods = candidates
    .slice(0, end < 0 ? undefined : end)
    .flatMap(({ time, text }) => (time && (heading.includes('其中') || !text.includes('其中')) ? resolveTime(time, report) : []))
  const before = toMonthNumber(`${report.until.slice(0, 4)}-01`) - 1
  const spans = periods
    .map(({ from, until }) => ({ first: toMonthNumber(from) - before, last: toMonthNumber(until) - before }))
    .toSorted((a, b) => a.first - b.first)
  const [earliest, ...later] = spans
  const latest = later.at(-1)
  if (!earliest || !latest) return undefined
  // 党员合计 counts all members, whereas a bare 合计 would add up month-end counts.
  if (getSubject(binding.subject).isStock) return levels[depth]?.length === 2 ? null : undefined
  return later.every(({ first }, n) => first - 1 === spans[n]?.last) ? { span: { first: earliest.first, last: latest.last } } : null
}
