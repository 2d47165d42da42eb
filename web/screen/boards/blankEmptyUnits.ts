import { hasNoRecords } from '#contract/data/figures'
import { type Answer, isUnitDimension } from '#contract/data/question'

/** Removes the figures of each unit that has no records in the period, so that a chart does not draw 0 where the unit's own board has none. */
export function blankEmptyUnits(answer: Answer): Answer {
  if (answer.isStock || answer.dimensions.length !== 1 || !isUnitDimension(answer.dimensions[0]?.key)) return answer
  const rows = answer.rows.map((row) =>
    hasNoRecords(row.figures, answer.metrics) ? { ...row, figures: row.figures.map((figure) => ({ ...figure, value: null })) } : row,
  )
  return { ...answer, rows }
}
