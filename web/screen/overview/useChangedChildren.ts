import { useEffect, useRef, useState } from 'react'
import { findChangedChildren } from '../../shared/portal/overview/figures.ts'
import type { Overview } from '../../shared/portal/overview/figures.ts'

/** How long an updated tile stays highlighted. */
const highlightMilliseconds = 4000

/** Ids of the children that changed in the last four seconds. */
export function useChangedChildren(overview: Overview | undefined): ReadonlySet<string> {
  const before = useRef<Overview>(undefined)
  const [changedIds, setChangedIds] = useState<ReadonlySet<string>>(new Set<string>())
  useEffect(() => {
    const changed = before.current && overview ? findChangedChildren(before.current, overview) : []
    before.current = overview
    if (changed.length > 0) setChangedIds(new Set(changed))
  }, [overview])
  useEffect(() => {
    if (changedIds.size === 0) return
    const timer = setTimeout(() => setChangedIds(new Set()), highlightMilliseconds)
    return () => clearTimeout(timer)
  }, [changedIds])
  return changedIds
}
