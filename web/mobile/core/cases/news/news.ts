/** What is asked for the list: the same on the page, on the first page and on the shelf of the phone. */
import { listShown } from '#contract/core/publicCases'
import { useOperation } from '../../../../shared/query.ts'

const mostShown = 20

/** What can be read in a county; everywhere without one. */
export const useNews = (county: string | undefined) =>
  useOperation(listShown, { query: { limit: mostShown, ...(county === undefined ? {} : { county }) } })
