/** The news query. The news page, the home page and the offline cache must all use the same parameters. */
import { listShown } from '#contract/core/publicCases'
import { useOperation } from '../../../../shared/query.ts'
import type { ReturnsOf } from '#contract/operation'
import type { FeedItem } from '../../../ui/feed/Feed.tsx'

const maxItems = 20

/** Loads the latest published items of a county, or of all counties if none is given. */
export const useNews = (county: string | undefined) =>
  useOperation(listShown, { query: { limit: maxItems, ...(county === undefined ? {} : { county }) } })

/** Converts a published item to a row of the picture list. */
export const toFeedItem = ({ id, name, organisationName, on }: ReturnsOf<typeof listShown>['items'][number]): FeedItem => ({
  href: `/news/${id}`,
  title: name,
  source: organisationName,
  date: on,
})
