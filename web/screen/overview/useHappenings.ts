import { useState } from 'react'
import { listHappenings } from '#contract/portal/overview'
import { useOperation } from '../../shared/query.ts'
import type { Happening } from './Just.tsx'

/** Limits the list, because the screen runs for days. */
const kept = 30
/** The event stream delivers new items. Polling is only a fallback. */
const askAgainMilliseconds = 60_000

interface Told {
  organisationId: string
  items: Happening[]
}

/** Returns an organisation's recent activity, newest first: the fetched list plus the streamed items passed to `tell`. */
export function useHappenings(organisationId: string) {
  const list = useOperation(
    listHappenings,
    { params: { organisationId }, query: { limit: kept } },
    { refetchInterval: askAgainMilliseconds },
  )
  const [told, setTold] = useState<Told>({ organisationId, items: [] })
  const since = told.organisationId === organisationId ? told.items : []
  const tell = (happening: Happening) =>
    setTold((before) => ({
      organisationId,
      items: newestFirst([happening, ...(before.organisationId === organisationId ? before.items : [])]),
    }))
  return { items: newestFirst([...since, ...(list.data?.items ?? [])]), tell, problem: list.data === undefined ? list.error : null, list }
}

/** Sorts and limits the items, and removes duplicates, which a resumed stream may send. */
function newestFirst(happenings: Happening[]): Happening[] {
  const each = [...new Map(happenings.map((happening) => [happening.id, happening])).values()]
  return each.toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at)).slice(0, kept)
}
