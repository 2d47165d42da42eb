/**
 * Console paths and URL state. The selected organisation and the filters are in the URL, so links, reloads and the back button restore the
 * view.
 */
import { useEffect } from 'react'
import { useLocation, useSearch } from 'wouter'
import { casePageOf } from './casePages.ts'
import { type PageId, pathOf } from './navigation.ts'

/** Returns the path of an organisation's page. */
export const pathTo = (organisationId: string, page: PageId = 'organisation'): string => pathOf(page, organisationId)

/** Returns the path of a gathering under the selected organisation. */
export const pathToGathering = (selectedId: string, gathering: { organisationId: string; id: string }) =>
  `/o/${selectedId}/gatherings/${gathering.organisationId}/${gathering.id}`

export interface UrlState {
  get(name: string): string | undefined
  /** Updates query parameters. `undefined` or an empty string removes one. */
  set(changes: Record<string, string | undefined>): void
}

/** Reads and updates the URL's query parameters. An update replaces the current history entry. */
export function useUrlState(): UrlState {
  const search = useSearch()
  const [path, navigate] = useLocation()
  const params = new URLSearchParams(search)
  return {
    get: (name) => params.get(name) ?? undefined,
    set(changes) {
      const next = new URLSearchParams(location.search)
      for (const [name, value] of Object.entries(changes)) {
        if (value === undefined || value === '') next.delete(name)
        else next.set(name, value)
      }
      const text = next.toString()
      navigate(text === '' ? path : `${path}?${text}`, { replace: true })
    },
  }
}

const lastSearchByPath = new Map<string, string>()

/** Remembers a list's filters, so that `pathWithLastFilters` can restore them. */
export function useRememberFilters(path: string): void {
  const search = useSearch()
  useEffect(() => void lastSearchByPath.set(path, search), [path, search])
}

/** Returns a list's path with its last filters. */
export const pathWithLastFilters = (path: string): string => (lastSearchByPath.get(path) ? `${path}?${lastSearchByPath.get(path)}` : path)

/** Returns the path of the case list for one procedure. */
export const workPath = (area: string, code: string): string => `${pathOf(casePageOf({ area, code }), '')}?kind=${code}`
