/**
 * Where things are on the console: work areas 工作区, and the pages in each. The rail, the tabs of a page and Ctrl-K are made from this list, so a page that a
 * new system brings is one line here and two words (`console.page.…`, `console.find.spelt.…`). An area stands in the rail as soon as the post has a page in it.
 */
import type { Permission } from '#contract/roles'

/** In the order of the rail. `me` is reached by one's name. */
export const areas = [
  'today',
  'organisation',
  'affairs',
  'activities',
  'assessment',
  'education',
  'services',
  'governance',
  'talent',
  'data',
  'safety',
  'settings',
  'me',
] as const
export type Area = (typeof areas)[number]

export interface Place {
  area: Area
  /** `:scope` stands for the organisation one looks at. */
  path: string
  /** One of these is enough; everybody has a page without. */
  needs?: readonly Permission[]
  /** Whoever may this has a wider page in its place. */
  unless?: Permission
  /** Only at organisations of this kind. */
  kind?: 'STATION'
}

export const places = {
  today: { area: 'today', path: '/' },
  organisation: { area: 'organisation', path: '/o/:scope', needs: ['read:organisation'] },
  members: { area: 'organisation', path: '/o/:scope/members', needs: ['read:member'] },
  floating: { area: 'organisation', path: '/o/:scope/floating', needs: ['read:floating'] },
  registers: { area: 'organisation', path: '/o/:scope/registers', needs: ['read:register'] },
  national: { area: 'organisation', path: '/o/:scope/national', needs: ['read:member'] },
  changes: { area: 'organisation', path: '/o/:scope/changes', needs: ['read:organisation'] },
  rules: { area: 'organisation', path: '/o/:scope/rules', needs: ['set:rule'] },
  admissions: { area: 'affairs', path: '/o/:scope/admissions', needs: ['read:member'] },
  transfers: { area: 'affairs', path: '/o/:scope/transfers', needs: ['change:organisation'] },
  moving: { area: 'affairs', path: '/moving', needs: ['write:member'], unless: 'change:organisation' },
  dues: { area: 'affairs', path: '/o/:scope/dues', needs: ['read:member'] },
  elections: { area: 'affairs', path: '/elections', needs: ['read:member'] },
  standing: { area: 'affairs', path: '/standing', needs: ['read:member'] },
  statistics: { area: 'affairs', path: '/o/:scope/statistics', needs: ['read:overview'] },
  gatherings: { area: 'activities', path: '/o/:scope/gatherings', needs: ['read:gathering'] },
  year: { area: 'activities', path: '/o/:scope/year', needs: ['read:plan'] },
  duties: { area: 'activities', path: '/o/:scope/duties', needs: ['read:duty'] },
  reviews: { area: 'activities', path: '/o/:scope/reviews', needs: ['read:review', 'read:commitment', 'publish:study'] },
  scheme: { area: 'assessment', path: '/scheme', needs: ['run:assessment'] },
  panels: { area: 'assessment', path: '/panels', needs: ['run:assessment'] },
  schedule: { area: 'assessment', path: '/schedule', needs: ['run:assessment'] },
  desk: { area: 'assessment', path: '/desk', needs: ['run:assessment'] },
  marks: { area: 'assessment', path: '/scores', needs: ['run:assessment'] },
  results: { area: 'assessment', path: '/results', needs: ['run:assessment'] },
  appraisal: { area: 'assessment', path: '/appraisal', needs: ['run:assessment'] },
  sessions: { area: 'assessment', path: '/sessions', needs: ['score:assessment'] },
  assessed: { area: 'assessment', path: '/assessed', needs: ['answer:assessment'] },
  study: { area: 'education', path: '/o/:scope/study', needs: ['publish:study', 'read:ledger'] },
  making: { area: 'education', path: '/making', needs: ['publish:study', 'write:gathering'] },
  news: { area: 'education', path: '/news', needs: ['read:organisation'] },
  cases: { area: 'services', path: '/cases', needs: ['handle:case', 'take:case'] },
  counter: { area: 'services', path: '/counter', needs: ['handle:case'] },
  queue: { area: 'services', path: '/queue', needs: ['handle:case'] },
  round: { area: 'services', path: '/round', needs: ['handle:case'], kind: 'STATION' },
  catalogue: { area: 'services', path: '/catalogue', needs: ['handle:case'] },
  past: { area: 'services', path: '/past', needs: ['change:agency'] },
  agency: { area: 'services', path: '/agency', needs: ['change:agency'] },
  resources: { area: 'services', path: '/registers', needs: ['handle:case'] },
  ratings: { area: 'services', path: '/ratings', needs: ['handle:case'] },
  governing: { area: 'governance', path: '/governing', needs: ['handle:case', 'take:case'] },
  roster: { area: 'governance', path: '/roster', needs: ['handle:case'] },
  offers: { area: 'governance', path: '/offers', needs: ['keep:register'] },
  reports: { area: 'governance', path: '/reports', needs: ['handle:case', 'take:case'] },
  map: { area: 'governance', path: '/map', needs: ['handle:case'] },
  partners: { area: 'governance', path: '/partners', needs: ['change:agency'] },
  talent: { area: 'talent', path: '/talent', needs: ['handle:case'] },
  figures: { area: 'data', path: '/figures', needs: ['handle:case', 'take:case'] },
  screen: { area: 'data', path: '/screen', needs: ['read:governance'] },
  places: { area: 'safety', path: '/posts', needs: ['grant:post'] },
  people: { area: 'safety', path: '/posts/people', needs: ['grant:post'] },
  exchange: { area: 'safety', path: '/exchange', needs: ['carry:package'] },
  entries: { area: 'safety', path: '/audit', needs: ['read:audit'] },
  witness: { area: 'safety', path: '/audit/witness', needs: ['read:audit'] },
  setup: { area: 'settings', path: '/setup', needs: ['manage:installation'] },
  imports: { area: 'settings', path: '/imports', needs: ['import:records'] },
  postBatches: { area: 'settings', path: '/post-batches', needs: ['propose:post'] },
  directory: { area: 'settings', path: '/directory', needs: ['manage:installation'] },
  items: { area: 'settings', path: '/items', needs: ['manage:installation'] },
  sms: { area: 'settings', path: '/sms', needs: ['manage:installation'] },
  activation: { area: 'settings', path: '/activation', needs: ['propose:post'] },
  holidays: { area: 'settings', path: '/holidays', needs: ['manage:installation'] },
  inbox: { area: 'me', path: '/me/inbox' },
  agreements: { area: 'me', path: '/me/agreements' },
  assessing: { area: 'me', path: '/me/assessing' },
  looked: { area: 'me', path: '/me/looked' },
  devices: { area: 'me', path: '/me/devices' },
  carry: { area: 'me', path: '/me/carry' },
  password: { area: 'me', path: '/me/password' },
} as const satisfies Record<string, Place>

export type Page = keyof typeof places
export const pages = Object.keys(places) as Page[]

/** Where the procedures of a work area stand. */
export const workPages = {
  services: 'cases',
  membership: 'standing',
  education: 'making',
  governance: 'governing',
  talent: 'talent',
  data: 'figures',
} as const satisfies Record<string, Page>

/** Kinds that nobody would look for among the others of their area. */
export const kindPages: Readonly<Record<string, Page>> = { election: 'elections' }

/** Does a kind of case stand in the work areas of this post? What belongs to a place is for its offices, and what belongs to an organisation for the party's. */
export const isWorkOf = (isParty: boolean, { of, agencies, local }: { of: string; agencies: boolean; local?: true | undefined }): boolean =>
  isParty ? of !== 'place' : agencies || (of === 'chosen' && !local)

type May = (permission: Permission) => boolean

/** The pages this post has, of one area or of all. Whoever reads no organisations has none that stand at one. */
export const pagesFor = (may: May, organisationKind: string | undefined, area?: Area): Page[] =>
  pages.filter((page) => {
    const { area: its, path, needs, unless, kind }: Place = places[page]
    if ((area !== undefined && its !== area) || (kind !== undefined && kind !== organisationKind)) return false
    if (unless !== undefined && may(unless)) return false
    return (needs?.some(may) ?? true) && (!path.startsWith('/o/') || may('read:organisation'))
  })

/** @param scope id of the organisation one looks at */
export const pathOf = (page: Page, scope: string): string => places[page].path.replace(':scope', scope)

/** The page that an address of the console belongs to. */
export function pageAt(path: string): Page | undefined {
  const [, first, , within = 'organisation'] = path.split('/')
  return pages.find((page) => (first === 'o' ? page === within && places[page].path.startsWith('/o/') : places[page].path === path))
}

export const areaOf = (page: Page | undefined): Area | undefined => (page === undefined ? undefined : places[page].area)
