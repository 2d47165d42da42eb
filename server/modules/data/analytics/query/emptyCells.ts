/** Decides which cells of an answer read as "no data" instead of 0. The rule is in docs/manual/periods.md. */
import type { Grid } from './grid.ts'
import type { Plan } from './plan.ts'

/**
 * Returns a check for the cells without records. A stock, a category and a month between records count 0 instead.
 * @param withRecords the indexes of the cells that have records in the period
 * @param isPartial the last month is not over
 */
export function createEmptyCheck(
  { subject, dimensions }: Plan,
  grid: Grid,
  withRecords: ReadonlySet<number>,
  isPartial: boolean,
): (index: number) => boolean {
  if (subject.isStock) return () => false
  if (dimensions.some(({ kind }) => kind !== 'unit' && kind !== 'time')) return () => withRecords.size === 0
  const time = dimensions.findIndex(({ kind }) => kind === 'time')
  const afterFirstRecord = new Set(
    (time < 0 ? [] : grid.linesAlong(time)).flatMap((line) => {
      const finished = line.slice(0, isPartial ? -2 : -1)
      const first = finished.findIndex((index) => withRecords.has(index))
      return first < 0 ? [] : finished.slice(first)
    }),
  )
  return (index) => !withRecords.has(index) && !afterFirstRecord.has(index)
}
