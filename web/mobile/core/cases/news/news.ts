/** The news query. The news page, the home page and the offline cache must all use the same parameters. */
import { listShown } from '#contract/core/publicCases'
import { useOperation } from '../../../../shared/query.ts'

const maxItems = 20

/** Loads the latest published items of a county, or of all counties if none is given. */
export const useNews = (county: string | undefined) =>
  useOperation(listShown, { query: { limit: maxItems, ...(county === undefined ? {} : { county }) } })
