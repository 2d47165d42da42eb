/** Which users get the same components and requests on a page. */
import { holds, type Permission } from '#contract/roles'
import { isBranch } from '#rules/branches'
import { audienceOf, counters } from '../../console/ui/audience.ts'
import { casePageOf } from '../../console/ui/casePages.ts'
import type { PageId } from '../../console/ui/navigation.ts'
import type { MenuPage } from './menu.ts'
import type { Post, User } from './users.ts'

/** A property of a post on which a page branches. */
type Trait = (post: Post, user: User) => unknown

const may =
  (permission: Permission): Trait =>
  (post) =>
    holds(post.role, permission, true)
const eachPost: Trait = (post) => post.id
const role: Trait = (post) => post.role
const kind: Trait = (post) => post.organisationKind
const atBranch: Trait = (post) => isBranch({ kind: post.organisationKind })
const atLowestLevel: Trait = (post) => ['village', 'branch', ...counters].includes(audienceOf(post))
const aboveCounty: Trait = (post) => post.county.endsWith('00')

/** A page with several procedures opens on one that has a waiting case. */
const waitingOn =
  (page: PageId): Trait =>
  (_post, user) =>
    user.waitingProcedures.filter((procedure) => casePageOf(procedure) === page).map(({ code }) => code)

/** List a page here when it shows other components or sends other requests for some posts. */
const traits: Partial<Record<PageId, Trait[]>> = {
  // The console starts here, so a visit for each user costs little.
  today: [eachPost],
  // It prepares for offline work with requests that are not recorded.
  counter: [eachPost],
  partyOverview: [atBranch],
  organisation: [atBranch, may('end:post')],
  members: [atBranch, may('write:member')],
  gatherings: [atBranch, may('write:gathering')],
  year: [atBranch],
  reviews: [atBranch, may('write:review')],
  duties: [atBranch, may('remind:duty')],
  announcements: [(post) => post.role === 'ORG_DEPARTMENT'],
  floating: [kind, (post) => post.hostsFloatingOnly],
  dues: [may('change:organisation')],
  elections: [atBranch],
  study: [may('write:study')],
  making: [may('edit:content')],
  forms: [atLowestLevel],
  registers: [audienceOf],
  resources: [audienceOf],
  videoDesk: [may('run:assessment')],
  reports: [aboveCounty],
  cases: [may('take:case')],
  catalogue: [may('change:agency')],
  map: [kind],
  imports: [role],
  setup: [role],

  standing: [waitingOn('standing')],
  talent: [waitingOn('talent')],
  figures: [atLowestLevel, waitingOn('figures')],
  handovers: [waitingOn('handovers')],
  films: [waitingOn('films')],
  classes: [atLowestLevel, waitingOn('classes')],
  visits: [atLowestLevel, waitingOn('visits')],
  governing: [waitingOn('governing')],
  topics: [waitingOn('topics')],
  disclosures: [waitingOn('disclosures')],
}

/** Identifies a page and its layout for this user. Every page has another frame for posts with an organisation tree. */
export const layoutOf = ({ id, path }: MenuPage, user: User): string =>
  JSON.stringify([path, holds(user.post.role, 'read:organisation'), traits[id]?.map((trait) => trait(user.post, user))])
