/** Compares the date cells that give only a year with the dates in a file. */
import type { RowProblem } from '#contract/administration/imports'
import { rowError, rowWarning } from '#modules/administration/imports'
import { isUndated } from '../factDates.ts'
import type { ImportedFact } from '../form/factCollector.ts'

const kindByField: Record<string, string> = { postSince: 'OFFICE', levelSince: 'OFFICE', gradeSince: 'GRADE', registeredOn: 'REGISTRATION' }

function listKnownDates(key: string, facts: readonly ImportedFact[], today: string): string[] {
  if (!(key in kindByField)) return [String(facts.findLast(({ kind }) => kind === 'PARTICULARS')?.answers[key])]
  const mayHaveEnded = key === 'levelSince' || key === 'registeredOn'
  return facts
    .filter((fact) => fact.kind === kindByField[key] && !isUndated(fact) && (mayHaveEnded || (fact.until ?? today) >= today))
    .map(({ from }) => from)
}

/** Gives a warning for each year that agrees with the file, and an error for any other. @param facts the file after the row is merged */
export const checkYearOnlyDates = (years: Record<string, string>, facts: readonly ImportedFact[], today: string): RowProblem[] =>
  Object.entries(years).map(([key, year]) => {
    const month = listKnownDates(key, facts, today)
      .find((date) => date.startsWith(year))
      ?.slice(0, 7)
    return month === undefined
      ? rowError(
          key,
          `“${year}”只有年份。请写明月份，如 ${year}-03，或留空。`,
          `“${year}” is only a year. Add the month, as in ${year}-03, or leave it blank.`,
        )
      : rowWarning(key, `“${year}”只有年份，保留档案中的 ${month}。`, `“${year}” is only a year, so ${month} on file stays.`)
  })
