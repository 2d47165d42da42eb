import { useState } from 'react'
import { listHappenings } from '#contract/portal/overview'
import { useOperation } from '../../shared/query.ts'
import type { ActivityItem } from './ActivityFeed.tsx'

/** Limits the list, because the screen runs for days. */
const maxItems = 30
/** The event stream delivers new items. Polling is only a fallback. */
const refetchMilliseconds = 60_000

interface StreamedItems {
  organisationId: string
  items: ActivityItem[]
}

/** Returns an organisation's recent activity, newest first: the fetched list plus the streamed items passed to `tell`. */
export function useActivityFeed(organisationId: string) {
  const list = useOperation(
    listHappenings,
    { params: { organisationId }, query: { limit: maxItems } },
    { refetchInterval: refetchMilliseconds },
  )
  const [streamed, setStreamed] = useState<StreamedItems>({ organisationId, items: [] })
  const since = streamed.organisationId === organisationId ? streamed.items : []
  const tell = (item: ActivityItem) =>
    setStreamed((before) => ({
      organisationId,
      items: newestFirst([item, ...(before.organisationId === organisationId ? before.items : [])]),
    }))
  return { items: newestFirst([...since, ...(list.data?.items ?? [])]), tell, problem: list.data === undefined ? list.error : null, list }
}

/** Sorts and limits the items, and removes duplicates, which a resumed stream may send. */
function newestFirst(items: ActivityItem[]): ActivityItem[] {
  const unique = [...new Map(items.map((item) => [item.id, item])).values()]
  return unique.toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at)).slice(0, maxItems)
}
