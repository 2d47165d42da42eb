import { reportingYear } from '#rules'

/** Lists the years offered for a work summary, latest first. */
export function listSummaryYears(today: string): { years: string[]; initial: string } {
  const year = Number(today.slice(0, 4))
  return { years: [0, 1, 2].map((back) => String(year - back)), initial: String(reportingYear(today)) }
}
