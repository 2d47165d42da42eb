/** Groups posts by their daily work. Permissions say what a post may open; its audience says what its menu offers. */
import type { z } from 'zod'
import type { Post } from '#contract/portal/identity'
import { editorialRoles } from '#contract/roles'

/** `region` is a province, prefecture or county. `township` includes community committees. `sector` is any other committee. */
export const committees = ['region', 'township', 'sector'] as const
/** `village` is a branch that leads a village or community. */
export const partyOffices = [...committees, 'village', 'branch'] as const
/** Party organisations that are responsible for a territory. */
export const localLeaders = ['region', 'township', 'village'] as const
/** `clerk` works at a township's service centre, `station` in a village. */
export const counters = ['clerk', 'station'] as const
/** `dispatcher` is a county's government service bureau, and `bureau` one above the county. */
export const serviceManagers = ['government', 'bureau', 'dispatcher'] as const
/** County departments that serve residents. */
export const departments = ['department', 'labour'] as const

/** `duty` is an emergency office, `talent` a labour department above the county, and `other` has only the pages without an audience. */
export type Audience =
  | (typeof partyOffices | typeof counters | typeof serviceManagers | typeof departments)[number]
  | 'duty'
  | 'editorial'
  | 'talent'
  | 'other'

type PostFacts = Pick<z.output<typeof Post>, 'role' | 'organisationKind' | 'agency' | 'leadsLocalArea'>

export function audienceOf(post: PostFacts | null): Audience {
  if (post === null) return 'other'
  const { role, agency, organisationKind, leadsLocalArea } = post
  if (role === 'ORG_DEPARTMENT') return 'region'
  if (role === 'COMMITTEE_ADMIN') return leadsLocalArea ? 'township' : 'sector'
  if (role === 'BRANCH_SECRETARY' || role === 'RECORDER') return leadsLocalArea ? 'village' : 'branch'
  if (editorialRoles.includes(role)) return 'editorial'
  if (agency === undefined) return 'other'
  if (agency.level === 'VILLAGE') return 'station'
  if (agency.level === 'TOWNSHIP') return 'clerk'
  if (organisationKind === 'GOVERNMENT') return 'government'
  const isCounty = agency.level === 'COUNTY'
  if (agency.matters.includes('ANY')) return isCounty ? 'dispatcher' : 'bureau'
  if (agency.matters.includes('EMERGENCY')) return 'duty'
  if (agency.matters.includes('LABOUR')) return isCounty ? 'labour' : 'talent'
  return agency.matters.includes('DISCIPLINE') ? 'other' : 'department'
}
