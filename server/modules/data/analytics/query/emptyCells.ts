/** Decides which cells of an answer read as "no data" instead of 0. The rule is in docs/manual/periods.md. */
import { markEmptyPeriods } from '#contract/data/periods'
import type { Grid } from './grid.ts'
import type { Plan } from './plan.ts'

/**
 * Returns a check for the cells without records. A category counts 0 instead if its period has records, and so does a stock without a
 * time axis.
 * @param withRecords the indexes of the cells that have records in the period
 * @param isPartial the last month is not over
 */
export function createEmptyCheck(
  { subject, dimensions }: Plan,
  grid: Grid,
  withRecords: ReadonlySet<number>,
  isPartial: boolean,
): (index: number) => boolean {
  const time = dimensions.findIndex(({ kind }) => kind === 'time')
  if (subject.isStock && time < 0) return () => false
  const countsZero = new Set(
    (time < 0 ? [] : grid.linesAlong(time)).flatMap((line) => {
      const periods = line.slice(0, -1)
      const hasRecords = periods.map((index) => withRecords.has(index))
      const isEmpty = markEmptyPeriods(hasRecords, isPartial && !subject.isStock)
      return periods.filter((_, n) => !isEmpty[n])
    }),
  )
  const isEmpty = (index: number) => !withRecords.has(index) && !countsZero.has(index)
  if (!subject.isStock && dimensions.every(({ kind }) => kind === 'unit' || kind === 'time')) return isEmpty
  return (index) => isEmpty(grid.indexOf(grid.keysAt(index).map((key, n) => (n === time ? key : null))))
}
