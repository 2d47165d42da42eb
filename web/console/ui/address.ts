/** Where one is: the selected organisation and the filters stand in the address, so that a link, a reload and “back” show the same. */
import { useEffect } from 'react'
import { useLocation, useSearch } from 'wouter'
import { kindPages, type Page, pathOf as pathOfPage, workPages } from './areas.ts'

/** The address of a page of an organisation. */
export const pathTo = (organisationId: string, page: Page = 'organisation') => pathOfPage(page, organisationId)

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
export const workPath = (area: string, code: string) =>
  `${pathOfPage(kindPages[code] ?? workPages[area as keyof typeof workPages] ?? 'cases', '')}?kind=${code}`

/** Addresses of the platform, as notices carry them, that have a page of their own here. `own`: the organisation of the post. */
const places: [RegExp, (own: string, ...parts: string[]) => string][] = [
  [/^\/console(\/.*)$/, (_own, path) => path ?? ''],
  [/^\/me$/, () => '/'],
  [/^(\/me\/(?:devices|password))$/, (_own, path) => path ?? ''],
  [/^(\/rooms\/[\w-]+)$/, (_own, path) => path ?? ''],
  [/^\/assessing$/, () => '/me/assessing'],
  [/^\/agreements$/, () => '/me/agreements'],
  [/^\/floating\/turns$/, () => '/floating/participations?disputed=true'],
  [/^\/floating\/turns\?(.*)$/, (_own, search) => `/floating?${search}`],
  [/^\/reports(?:\/([\w-]+))?/, (_own, id) => (id === undefined ? '/reports' : `/reports?report=${id}`)],
  [/^\/admissions(?:\/([\w-]+))?/, (own, id) => `${pathTo(own, 'admissions')}${id === undefined ? '' : `?admission=${id}`}`],
  [/^\/assessed\/([\w-]+)\?join=yes$/, (_own, id) => `/assessed?session=${id}&join=yes`],
  [/^\/assessed(?:\/([\w-]+))?/, (_own, id) => (id === undefined ? '/assessed' : `/assessed?session=${id}`)],
  [/^\/members$/, (own) => pathTo(own, 'members')],
  [/^\/dues\/book(.*)$/, (own, search) => `${pathTo(own, 'dues')}${search}`],
  [/^\/sessions(?:\/([\w-]+))?/, (_own, id) => (id === undefined ? '/sessions' : `/sessions?session=${id}`)],
  [/^\/meetings$/, (own) => pathTo(own, 'gatherings')],
  [/^\/meetings\/plan(.*)$/, (own, search) => `${pathTo(own, 'gatherings')}/${own}/new${search}`],
  [/^\/meetings\/([\w-]+)\/([\w-]+)\/video$/, (_own, at = '', id = '') => `${pathToGathering(at, { organisationId: at, id })}?video=yes`],
  [/^\/meetings\/([\w-]+)\/([\w-]+)/, (_own, at = '', id = '') => pathToGathering(at, { organisationId: at, id })],
  [/^\/organisation\/cases\?kind=([\w-]+)&area=(\w+)/, (_own, code = '', area = '') => `${workPath(area, code)}&view=waiting`],
  [/^\/organisation\/cases/, () => '/cases'],
  [
    /^\/services\/([\w-]+)\/apply\?of=[\w-]+&about=([\w-]+)&area=(\w+)/,
    (_own, code = '', about = '', area = '') => `${workPath(area, code)}&new=yes&about=${about}`,
  ],
  [/^\/cases\/([\w-]+)\?of=[\w-]+&kind=([\w-]+)&area=(\w+)/, (_own, id = '', code = '', area = '') => `${workPath(area, code)}&case=${id}`],
  [/^\/cases\/([\w-]+)\?of=/, (_own, id) => `/cases?case=${id}`],
  [/^\/reviews\/(?:rectifications|branch)[^?]*(?:\?of=([\w-]+))?$/, (own, at) => pathTo(at ?? own, 'reviews')],
]

/** The console's address for one of the platform; null when it is a page of the phone. @param own organisation of the post */
export function consolePath(href: string, own: string): string | null {
  for (const [pattern, pathOf] of places) {
    const match = pattern.exec(href)
    if (match !== null) return pathOf(own, ...match.slice(1))
  }
  return null
}
