import { type Answer, type Figure, isUnitDimension } from '#contract/data/question'

/** Removes the figures of each unit that has no records in the period, so that a chart does not draw 0 where the unit's own board has none. */
export function blankEmptyUnits(answer: Answer): Answer {
  if (answer.isStock || answer.dimensions.length !== 1 || !isUnitDimension(answer.dimensions[0]?.key)) return answer
  // A share of 0 has records, and so may a rounded figure.
  const isZeroCount = ({ value, isRounded }: Figure, n: number) => value === 0 && !isRounded && answer.metrics[n]?.format !== 'percent'
  const rows = answer.rows.map((row) =>
    row.figures.every(isZeroCount) ? { ...row, figures: row.figures.map((figure) => ({ ...figure, value: null })) } : row,
  )
  return { ...answer, rows }
}
