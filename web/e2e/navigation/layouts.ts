/** Which users get the same components and requests on a page. */
import { holds } from '#contract/roles'
import { audienceOf } from '../../console/ui/audience.ts'
import { casePageOf } from '../../console/ui/casePages.ts'
import type { PageId } from '../../console/ui/navigation.ts'
import type { MenuPage } from './menu.ts'
import { listPageFiles } from './pageSources.ts'
import { isInBranch, kind, type PostTrait, readTraits, role } from './traits.ts'
import type { Post, User } from './users.ts'

const eachPost: PostTrait = (post) => post.id

/** The differences that a page's code does not show, because they come from a response or a table. */
const listedTraits: Partial<Record<PageId, PostTrait[]>> = {
  // The console starts here, so a visit for each user costs little.
  today: [eachPost],
  // It prepares for offline work with requests that are not recorded.
  counter: [eachPost],
  partyOverview: [isInBranch],
  floating: [kind],
  registers: [audienceOf],
  resources: [audienceOf],
  reports: [(post) => post.county.endsWith('00')],
  map: [kind],
  imports: [role],
  setup: [role],
}

/** Every page has another frame for posts with an organisation tree. */
const hasTree = (post: Post): boolean => holds(post.role, 'read:organisation')

const traitsByPage = new Map<PageId, PostTrait[]>()

async function listTraits(id: PageId): Promise<PostTrait[]> {
  const traits = traitsByPage.get(id) ?? [
    ...new Set([hasTree, ...(listedTraits[id] ?? []), ...(await listPageFiles(id)).flatMap(readTraits)]),
  ]
  traitsByPage.set(id, traits)
  return traits
}

/** Identifies a page and its layout for this user. Call it for one page at a time. */
export async function layoutOf({ id, path }: MenuPage, { post, waitingProcedures }: User): Promise<string> {
  // A page with several procedures opens on one that has a waiting case.
  const waiting = waitingProcedures.filter((procedure) => casePageOf(procedure) === id).map(({ code }) => code)
  return JSON.stringify([path, waiting, (await listTraits(id)).map((trait) => trait(post))])
}
