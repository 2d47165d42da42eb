/**
 * The main flow across all three apps. A village branch plans a meeting, and its members are notified and sign in. The recorder calls the
 * roll and writes the minutes, and the secretary confirms and archives them. The branch's duty is met, and the province's screen counts the
 * meeting and drills down to it.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listDuties } from '#contract/party-life/duties'
import { demoId, findNode } from '#modules/directory/organisations'
import { transact } from '#platform'
import { dayOf } from '#rules'
import { timeOf } from '../shared/dates.ts'
import { signInAs } from '../../server/test/harness/person.ts'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite } from './testSite.ts'

const secretary = '李阿普'
const recorder = '白云芬'
const patrolling = '盘文亮'
const province = '王海燕'
const branch = '隔界村党支部'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite({ dutyDue: true })
})
afterAll(() => site.close())

/** Fetches the branch's general-meeting duty for this quarter. */
async function getGeneralMeetingDuty() {
  const node = await transact(site.app.jobsPool, (ctx) => findNode(ctx, demoId('branch', '隔界村')), { reads: true })
  if (node === undefined) throw new Error('no branch')
  const person = await signInAs(site.app, { role: 'RECORDER', node })
  const today = dayOf(new Date())
  const { items } = await person.call(listDuties, {
    params: { organisationId: node.id },
    query: { ruleId: 'MEET-GENERAL', from: today, until: today },
  })
  return items[0]
}

/**
 * Waits until a figure on the page changes.
 * @returns the time of the change by the page's clock, in epoch milliseconds
 */
function waitForFigureChange(page: Page, testId: string): Promise<number> {
  return page.evaluate((id) => {
    const figure = document.querySelector(`[data-testid="${id}"] b`)
    if (figure === null) throw new Error(`no figure ${id}`)
    return new Promise<number>((done) => {
      const watcher = new MutationObserver(() => {
        watcher.disconnect()
        done(Date.now())
      })
      watcher.observe(figure, { characterData: true, childList: true, subtree: true })
    })
  }, testId)
}

test('a branch holds a meeting, and the province sees it', { timeout: 480_000 }, async () => {
  // At the start, the phone shows which duties are due and why. This quarter has no general meeting yet.
  const phone = await site.openAs(secretary, '/')
  await phone.getByRole('link', { name: /^全部 \d+ 项/ }).click()
  await phone.locator('.duty-card').first().waitFor()
  await saveScreenshot(phone, 'story-1-what-is-due')
  await phone.getByRole('button', { name: '政策依据' }).first().click()
  await phone.getByRole('dialog').getByText('条例').first().waitFor()
  await saveScreenshot(phone, 'story-1-why')
  await phone.keyboard.press('Escape')
  expect(await getGeneralMeetingDuty(), 'before').toMatchObject({ done: 0, required: 1 })

  // On the phone, the secretary plans a general meeting with a lecture and notifies the members.
  await phone.getByRole('navigation', { name: '主导航' }).getByRole('link', { name: '党务' }).click()
  await phone.getByRole('link', { name: '三会一课', exact: true }).click()
  await phone.getByRole('link', { name: '发起', exact: true }).first().click()
  await phone.getByRole('checkbox', { name: '支部党员大会' }).check()
  await phone.getByRole('checkbox', { name: '党课' }).check()
  await phone.getByLabel('标题').fill('支部党员大会：巡边排班和边疆治理党课')
  await phone.getByRole('radio', { name: '线上线下结合' }).check()
  await phone.getByLabel('开始时间').fill(timeOf(new Date().toISOString()))
  await phone.getByLabel('地点').fill('隔界村党员活动室')
  await phone.getByRole('button', { name: '添加议题' }).click()
  await phone.getByLabel('第 1 项议题').fill('讨论并通过冬季巡边排班')
  expect(await a11yViolations(phone)).toEqual([])
  await saveScreenshot(phone, 'story-2-plan')
  await phone.getByRole('button', { name: '发布通知' }).click()
  await phone.getByText('已通知').first().waitFor()
  await saveScreenshot(phone, 'story-2-notified')
  const address = new URL(phone.url()).pathname

  // The member on patrol receives the notification.
  const member = await site.openAs(patrolling, '/')
  await member.goto(`${site.url}/notices`)
  await member.getByText('支部党员大会：巡边排班和边疆治理党课').first().waitFor()
  await saveScreenshot(member, 'story-3-told')

  // The recorder starts the meeting in the console, which fixes its roster.
  const desk = await site.openAs(recorder, '/console', { size: 'console' })
  const [, , organisationId = '', gatheringId = ''] = address.split('/')
  await desk.goto(`${site.url}/console/o/${organisationId}/gatherings/${organisationId}/${gatheringId}`)
  await desk.getByRole('button', { name: '开始考勤' }).click()
  const roll = desk.getByRole('grid', { name: '考勤登记' })
  await roll.locator('tbody tr').nth(10).waitFor()
  expect(await roll.locator('tbody tr').count(), 'eleven members are expected').toBe(11)

  // The member signs in remotely with one tap.
  await member.goto(`${site.url}${address}/sign-in`)
  await member.getByRole('button', { name: '线上签到' }).click()
  await member.getByText('签到方式：线上参会').waitFor()
  await saveScreenshot(member, 'story-4-signed-in')

  // The recorder calls the roll by keyboard. The heading shows the quorum that is still missing, and then the verdict with its article.
  await desk.reload()
  await roll.locator('tbody tr[data-mark="PRESENT_ONLINE"]').waitFor()
  await roll.locator('tbody tr').first().focus()
  for (let row = 0; row < 3; row += 1) await desk.keyboard.press('1')
  await desk.getByText(/已签到 [1-5]\/11 人，满 6 人方可表决/).waitFor()
  await saveScreenshot(desk, 'story-5-too-few')
  await desk.getByRole('button', { name: /其余 \d+ 人记为到会/ }).click()
  await desk.getByText('已全部保存 ✓').waitFor()
  await desk
    .getByText(/第十一条/)
    .first()
    .waitFor()
  await saveScreenshot(desk, 'story-5-roll')

  // The recorder writes the minutes per agenda item, with a resolution and its vote count.
  await desk.getByLabel('议题 1 讨论情况').fill('商定十二月巡边分三组，每组三至四人，雨天由护边员带队。')
  await desk.getByRole('region', { name: '议题 1' }).getByRole('button', { name: '添加表决' }).click()
  await desk.getByLabel('主持人').selectOption({ label: secretary })
  await desk.getByLabel('会议内容').fill('会议由李阿普主持，学习边疆治理党课，讨论通过冬季巡边排班。')
  await desk.keyboard.press('Control+s')
  await desk.getByText('记录已保存').waitFor()
  await desk.locator('.vote-result', { hasText: '决议通过' }).waitFor()
  expect(await a11yViolations(desk)).toEqual([])
  await saveScreenshot(desk, 'story-6-record')
  await desk.getByText(/^待.+确认，已发送通知/).waitFor()

  // The secretary confirms as the second person. The province's counter updates a moment later.
  const bigScreen = await site.openAs(province, `/screen/o/${demoId('committee', '530000000000')}`, { size: 'screen', theme: 'dark' })
  await bigScreen.getByTestId('counter-gatherings').waitFor()
  await bigScreen.locator('.just li').first().waitFor()
  const before = Number((await bigScreen.getByTestId('counter-gatherings').locator('b').textContent())?.replaceAll(/\D/g, ''))
  const moved = waitForFigureChange(bigScreen, 'counter-gatherings')
  await phone.goto(`${site.url}${address}`)
  await phone.getByRole('button', { name: '确认', exact: true }).click()
  await saveScreenshot(phone, 'story-7-confirm')
  const answered = phone.waitForResponse((response) => response.url().endsWith('/confirmation') && response.ok()).then(() => Date.now())
  await phone.getByRole('dialog').getByRole('button', { name: '确认', exact: true }).click()
  const milliseconds = (await moved) - (await answered)
  console.log(`the province's screen moved ${milliseconds} ms after the confirmation was answered`)
  const after = Number((await bigScreen.getByTestId('counter-gatherings').locator('b').textContent())?.replaceAll(',', ''))
  expect(after).toBe(before + 1)
  await saveScreenshot(bigScreen, 'story-8-counted')

  // The page shows that the branch's duty is met.
  await phone.getByRole('heading', { name: '本次完成事项' }).waitFor()
  await phone.getByText(/支部党员大会已开展 1 次（要求 1 次）/).waitFor()
  await phone.getByRole('button', { name: '归档', exact: true }).click()
  await phone.getByText('已归档').first().waitFor()
  expect(await a11yViolations(phone)).toEqual([])
  await saveScreenshot(phone, 'story-9-fulfilled')
  expect(await getGeneralMeetingDuty(), 'after').toMatchObject({ state: 'MET', done: 1, required: 1 })

  // The screen drills down from the province to the record.
  for (const [area, name] of [
    ['5325', '红河'],
    ['532530', '金平'],
    ['532530102', '金水河镇'],
    ['532530102201', '金水河村'],
  ] as const) {
    await bigScreen.locator(`[data-area^="${area}"]`).first().click()
    await bigScreen.locator('h1', { hasText: name }).waitFor()
  }
  await bigScreen.locator('tr', { hasText: branch }).getByRole('link').click()
  await bigScreen.locator('tr', { hasText: '支部党员大会：巡边排班和边疆治理党课' }).first().getByRole('link').click()
  const record = bigScreen.getByTestId('record')
  await record.waitFor()
  expect(await record.textContent()).toContain('讨论并通过冬季巡边排班')
  expect(await record.textContent()).toMatch(/应到 11 人/)
  expect(await a11yViolations(bigScreen)).toEqual([])
  await saveScreenshot(bigScreen, 'story-10-record')

  // The meeting also appears in the member's attendance list.
  await member.goto(`${site.url}/me/attendance`)
  await member.getByText('支部党员大会：巡边排班和边疆治理党课').waitFor()
  await saveScreenshot(member, 'story-11-my-attendance')
})
