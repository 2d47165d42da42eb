/**
 * Checks every entry and tab of the console's menu, for each distinct role of the demo. The browser opens each layout of a page once, and
 * its requests are replayed for the other users. `npm run test:navigation` opens every page for every user.
 */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { listKnowledgeDocuments } from '#contract/administration/knowledge'
import type { Role } from '#contract/roles'
import { layoutOf } from './navigation/layouts.ts'
import { listMenuPages } from './navigation/menu.ts'
import { stubResponse } from './navigation/stubResponse.ts'
import { findTraits } from './navigation/traits.ts'
import { listDistinctUsers, type User } from './navigation/users.ts'
import { type MenuResult, MenuWalk } from './navigation/walk.ts'
import { createTestSite, goToConsolePage, type TestSite } from './testSite.ts'

const timeout = 3_000_000
const isFull = process.env['NAVIGATION'] === 'full'

let site: TestSite
let users: User[]

beforeAll(async () => {
  site = await createTestSite()
  users = await listDistinctUsers(site)
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const getUser = (role: Role): User => users.find(({ post }) => post.role === role) ?? expect.unreachable(`the demo has no ${role}`)

const checkKnowledgePage = (walk: MenuWalk, user: User): Promise<MenuResult> =>
  walk.check(
    user,
    listMenuPages(user.post).filter(({ id }) => id === 'knowledge'),
  )

test('no menu entry of a demo role is blank, refused or empty', { timeout }, async ({ annotate }) => {
  const walk = new MenuWalk(site, { isFull })
  const checked = new Set<string>()
  let [visits, replays] = [0, 0]
  for (const user of users) {
    const { visited, replayed, faults } = await walk.check(user)
    expect.soft(faults.join('\n')).toBe('')
    const covered = isFull ? visited : [...visited, ...replayed]
    expect.soft(covered, `${user.name}'s pages`).toEqual(expect.arrayContaining(listMenuPages(user.post).map(({ path }) => path)))
    for (const path of covered) checked.add(path)
    visits += visited.length
    replays += replayed.length
  }
  expect([...checked], 'tabs inside a page').toEqual(expect.arrayContaining(['/o/:scope/dues?part=money', '/elections?kind=election']))
  await annotate(`${users.length} users, ${checked.size} pages, ${visits} visits, ${replays} replays`)
})

test('a page that throws is reported with its error', async () => {
  const user = getUser('BRANCH_SECRETARY')
  stubResponse(site, { user, operation: listKnowledgeDocuments, status: 200, body: { items: [null], next: null } })
  expect((await checkKnowledgePage(new MenuWalk(site), user)).faults).toEqual([
    expect.stringContaining('/knowledge: TypeError: Cannot read properties of null'),
    `${user.name} (BRANCH_SECRETARY) /knowledge: crashed`,
  ])
})

test.each([
  { state: 'refused', status: 403, body: { code: 'FORBIDDEN', title: 'Forbidden' } },
  { state: 'empty', status: 200, body: { items: [], next: null } },
])('a page that is $state only for a replayed role is reported', async ({ state, status, body }) => {
  const walk = new MenuWalk(site)
  const user = getUser('RECORDER')
  expect(await checkKnowledgePage(walk, getUser('BRANCH_SECRETARY'))).toEqual({ visited: ['/knowledge'], replayed: [], faults: [] })
  expect(await checkKnowledgePage(walk, user)).toEqual({ visited: [], replayed: ['/knowledge'], faults: [] })
  stubResponse(site, { user, operation: listKnowledgeDocuments, status, body })
  expect((await checkKnowledgePage(walk, user)).faults).toContain(`${user.name} (RECORDER) /knowledge: ${state}`)
})

test.each([
  ["useSession().post?.role === 'RECORDER' && <Hint />", true],
  ['const { role } = post', true],
  ["may('decide:review') && <Decision />", true],
  ["holds(post.role, 'decide:review', true)", true],
  ['holds(post.role, permission)', true],
  ["holds(post.role, 'read:organisation')", false],
  ['<p role="alert">{post.organisationName}</p>', false],
  ['seats.map(({ role }) => role)', false],
])('the code %s gives a recorder another layout than a secretary: %s', (source, differs) => {
  const [secretary, recorder] = [getUser('BRANCH_SECRETARY').post, getUser('RECORDER').post]
  expect(findTraits(source).some((trait) => String(trait(secretary)) !== String(trait(recorder)))).toBe(differs)
})

test('a check in a file that a page imports gives the page another layout', async () => {
  const [secretary, recorder] = [getUser('BRANCH_SECRETARY'), getUser('RECORDER')]
  const page = listMenuPages(recorder.post).find(({ id }) => id === 'reviews') ?? expect.unreachable()
  expect(await layoutOf(page, recorder)).not.toBe(await layoutOf(page, secretary))
})

test('an old address redirects with its query, and the big screen opens from the menu', async () => {
  const page = await site.openAs('王海燕', '/console/making?kind=training-class&view=waiting', { size: 'console' })
  await expect.poll(() => page.url()).toBe(`${site.url}/console/training?kind=training-class&view=waiting`)
  await goToConsolePage(page, '年度计划')
  await page.waitForURL(/\/year$/)
  await goToConsolePage(page, '大屏')
  await page.waitForURL(({ pathname }) => pathname.startsWith('/screen'))
})
