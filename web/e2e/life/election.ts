/** Test steps in which a member is elected branch secretary and then uses the new post. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { getElectionOutlook } from '#contract/membership/elections'
import { getOrganisation } from '#contract/directory/organisations'
import { type Node, sql } from '#platform'
import { type Electing, letTermRunOut, paperOf, viewOf } from '../../../server/test/election.ts'
import { Person } from '../../../server/test/person.ts'
import { checkPage } from '../testSite.ts'
import type { Stage } from './stage.ts'

interface Cast {
  branch: Node
  /** The branch's secretary or recorder. `superior` is an administrator of the parent committee. */
  clerk: Person
  superior: Person
  /** A full member of the branch, who can sign in or has a telephone on record. */
  memberId: string
  /** The phone number that the member gives to the superior. */
  phone: string
}

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const follow = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).click()
const choose = (page: Page, among: string, name: string) =>
  page.getByRole('group', { name: among }).getByRole('button', { name, exact: true }).click()

/** Scrolls to the top before the check, so that content under the sticky bar is not reported as obscured. */
async function lookAt(page: Page, name: string): Promise<void> {
  await page.evaluate(() => scrollTo(0, 0))
  await checkPage(page, name)
}

/**
 * Opens the election task from the superior's 今天 page.
 * @returns the page, with this step's form open
 */
async function atDesk(stage: Stage, superior: Person, stands: string, step: string): Promise<Page> {
  const desk = await stage.open(superior, '/console', { size: 'console' })
  await desk
    .locator('li', { hasText: `换届选举：${stands}` })
    .getByRole('link')
    .click()
  await desk.locator('.election').waitFor()
  await lookAt(desk, `election-console-${step}`)
  await press(desk, step)
  return desk
}

/**
 * Runs an election with full attendance. The first three candidates win, including this member.
 * @returns the new secretary, signed in with that post
 */
export async function electionChapter(stage: Stage, { branch, clerk, superior, memberId, phone: told }: Cast): Promise<Person> {
  const params = { organisationId: branch.id }
  await letTermRunOut(branch, superior)
  await stage.catchUp()

  const phone = await stage.open(clerk, '/')
  const more = phone.getByRole('button', { name: /还有/ })
  await phone.locator('.duty-card').first().waitFor()
  if ((await more.count()) > 0) await more.first().click()
  await phone.getByRole('link', { name: '办选举' }).first().click()
  await phone.getByLabel('打算哪天选举？').fill(stage.today())
  const hasCommittee = (await phone.getByLabel('选几名委员').inputValue()) !== '0'
  if (hasCommittee) await phone.getByLabel('选几名委员').fill('3')
  for (const deputy of await phone.getByRole('button', { name: '副书记', pressed: true }).all()) await deputy.click()
  await lookAt(phone, 'election-request')
  await press(phone, '向上级报请示')
  await phone.getByRole('heading', { name: '请示待批复' }).waitFor()
  const { runningId } = await clerk.call(getElectionOutlook, { params })
  const election: Electing = {
    caseId: runningId ?? '',
    branch: { person: clerk, at: branch },
    superior: { person: superior, at: { id: branch.parentId ?? '' } },
  }
  await press(await atDesk(stage, superior, '请示待批复', '同意'), '同意')

  await follow(phone, '报候选人')
  const { names, day } = await viewOf(election)
  const [name = '', ...others] = [memberId, ...day.electable.filter((id) => id !== memberId)].map((id) => names[id] ?? '')
  const standing = hasCommittee ? [name, ...others.slice(0, 3)] : []
  for (const one of standing) await choose(phone, '委员候选人', one)
  await choose(phone, '书记候选人（几人的', name)
  await lookAt(phone, 'election-candidates')
  await press(phone, '报候选人')
  await phone.getByRole('heading', { name: '候选人待审查' }).waitFor()
  await press(await atDesk(stage, superior, '候选人待审查', '同意候选人'), '同意候选人')

  const printing = phone.waitForEvent('download')
  await press(phone, '书记选票')
  expect(await stage.keepPaper('书记选票', await readFile(await (await printing).path()))).toContain(name)
  await lookAt(phone, 'election-before-the-meeting')
  const sit = async (scrutineer: string) => {
    await follow(phone, '清点人数')
    await choose(phone, '监票人', scrutineer)
    await lookAt(phone, 'election-heads')
    await press(phone, '人数够了，开始投票')
    await phone.getByRole('heading', { name: '投票计票' }).waitFor()
  }
  const fillIn = async (returned: number, votes: readonly (readonly [name: string, votes: number])[]) => {
    await follow(phone, '填计票单')
    await phone.getByLabel('收回选票').click()
    const onBallot = await phone.locator('.election-line p:first-child b').allTextContents()
    for (const n of [returned, ...onBallot.map((one) => votes.find(([whose]) => whose === one)?.[1] ?? 0)]) {
      await phone.keyboard.type(`${n}`)
      await phone.keyboard.press('Enter')
    }
    await phone.getByText(/应选\d人，当选\d人。/).waitFor()
  }
  const send = async () => {
    await press(phone, '和签字的计票单一致，记下')
    await phone.getByRole('heading', { name: /待开委员会会议|选举结果待上报/ }).waitFor()
  }
  const all = day.electable.length
  if (hasCommittee) {
    await stage.keepPaper('委员选票', await paperOf(election, '委员选票'))
    await sit(others[3] ?? '')
    await stage.task('填计票单', phone, async () => {
      await fillIn(
        all,
        standing.map((one, n) => [one, [all, all, all - 1, 1][n] ?? 0]),
      )
      await send()
    })
  }
  await sit(others[0] ?? '')
  const voters = hasCommittee ? 3 : all
  await stage.task(hasCommittee ? '填书记的计票单' : '填计票单', phone, async () => {
    await fillIn(voters, [[name, voters]])
    await send()
  })

  await follow(phone, '报告选举结果')
  if (hasCommittee) await choose(phone, others[0] ?? '', '组织委员')
  await press(phone, '报告选举结果')
  await phone.getByRole('heading', { name: '选举结果待批复' }).waitFor()
  const desk = await atDesk(stage, superior, '选举结果待批复', '批复同意')
  await desk.getByLabel('批复的文号').fill(`党发〔${stage.today().slice(0, 4)}〕12号`)
  await desk.getByLabel('书记本人说的手机号').fill(told)
  await lookAt(desk, 'election-reply')
  await press(desk, '批复同意')
  await desk.getByText('已批复，新班子到任').first().waitFor()

  expect((await superior.call(getOrganisation, { params })).term?.seats[0]).toMatchObject({ role: '书记', memberId })
  const held = await stage.inside((ctx) =>
    ctx.get(sql<{ accountId: string; postId: string }>`
      select a.id as "accountId", p.id as "postId" from platform.post p join platform.account a on a.id = p.account_id
      where a.subject_id = ${memberId} and p.node_id = ${branch.id} and p.role = 'BRANCH_SECRETARY' and p.until_day is null`),
  )
  const secretary = await stage.again(new Person(stage.app.http, { ...held, memberId, token: '', deviceId: '' }))
  const own = await stage.open(secretary, '/')
  await own.getByText(`您担任${branch.name}的支部书记`).waitFor()
  await own.locator('a[href="/meetings/plan"]').first().click()
  await own.getByRole('heading', { name: '安排活动' }).waitFor()
  const filed = [
    '请示',
    '请示的批复',
    '候选人请示',
    '候选人批复',
    '选举办法',
    ...(hasCommittee ? ['委员计票结果'] : []),
    '书记计票结果',
    '选举结果报告',
    '任职批复',
  ]
  for (const paper of filed) await stage.keepPaper(`换届${paper}`, await paperOf(election, paper, { person: secretary, at: branch }))
  return secretary
}
