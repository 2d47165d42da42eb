/** Where one is: the selected organisation and the filters stand in the address, so that a link, a reload and “back” show the same. */
import { useEffect } from 'react'
import { useLocation, useSearch } from 'wouter'
import { kindPages, workPages } from './casePages.ts'
import { type PageId, pathOf } from './navigation.ts'

/** The address of a page of an organisation. */
export const pathTo = (organisationId: string, page: PageId = 'organisation'): string => pathOf(page, organisationId)

/** The address of one gathering, seen from the selected organisation. */
export const pathToGathering = (selectedId: string, gathering: { organisationId: string; id: string }) =>
  `/o/${selectedId}/gatherings/${gathering.organisationId}/${gathering.id}`

export interface Address {
  get(name: string): string | undefined
  /** Changes filters; `undefined` and empty take one away. */
  set(changes: Record<string, string | undefined>): void
}

export function useAddress(): Address {
  const search = useSearch()
  const [path, go] = useLocation()
  const given = new URLSearchParams(search)
  return {
    get: (name) => given.get(name) ?? undefined,
    set(changes) {
      const next = new URLSearchParams(location.search)
      for (const [name, value] of Object.entries(changes)) {
        if (value === undefined || value === '') next.delete(name)
        else next.set(name, value)
      }
      const text = next.toString()
      go(text === '' ? path : `${path}?${text}`, { replace: true })
    },
  }
}

const left = new Map<string, string>()

/** A list keeps its filters for whoever comes back to it from a record. */
export function useKeptFilters(path: string): void {
  const search = useSearch()
  useEffect(() => void left.set(path, search), [path, search])
}

/** The address of a list as it was left. */
export const backTo = (path: string): string => (left.get(path) ? `${path}?${left.get(path)}` : path)

/** The list of one kind of case. */
export const workPath = (area: string, code: string): string =>
  `${pathOf(kindPages[code] ?? workPages[area as keyof typeof workPages] ?? 'cases', '')}?kind=${code}`
