/**
 * Usability regressions: a meeting started too early, minutes that no user could confirm, two plans for one month, a long roll call, and
 * merging two branches.
 *
 * Each test was confirmed to fail before its fix.
 */
import { randomUUID } from 'node:crypto'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { dayOf } from '../shared/dates.ts'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite, goToConsolePage } from './testSite.ts'
import { callApi } from './phone.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
}, 180_000)
afterEach(() => site.closePages())
afterAll(() => site.close())

const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString()

interface PlanOptions {
  kind?: string
  at?: string
  guests?: object[]
}

/**
 * Plans a gathering for the signed-in secretary's branch.
 * @returns its API `path`, its `href` in the phone app, and the host's ID
 */
async function planGathering(page: Page, { kind = 'THEME_DAY', at = inDays(0), guests = [] }: PlanOptions = {}) {
  const { member } = await callApi<{ member: { memberId: string; organisationId: string } }>(page, 'GET', '/me')
  const id = randomUUID()
  const path = `/organisations/${member.organisationId}/gatherings/${id}`
  await callApi(page, 'PUT', path, {
    title: '商量修水渠',
    segments: [{ id: randomUUID(), kind }],
    mode: 'ONSITE',
    plannedStart: at,
    hostId: member.memberId,
    guests,
  })
  return { path, href: `/meetings/${member.organisationId}/${id}`, hostId: member.memberId }
}

test('a gathering cannot be started early, and a mistaken start can be undone', { timeout: 480_000 }, async () => {
  const phone = await site.openAs('李阿普', '/')
  const later = await planGathering(phone, { at: inDays(40) })
  await phone.goto(`${site.url}${later.href}`)
  await phone.getByText(/起可开始会议/).waitFor()
  expect(await phone.getByRole('button', { name: '开始会议', exact: true }).count()).toBe(0)
  await saveScreenshot(phone, 'use-not-yet')

  const now = await planGathering(phone)
  await phone.goto(`${site.url}${now.href}`)
  await phone.getByRole('button', { name: '开始会议', exact: true }).click()
  await phone.getByRole('link', { name: '考勤登记' }).waitFor()
  await saveScreenshot(phone, 'use-started')
  await phone.getByRole('button', { name: '撤销开始' }).click()
  await phone.getByRole('button', { name: '开始会议', exact: true }).waitFor()

  // If the month already has a gathering, the form offers to combine the two and asks for the lecturer.
  await phone.goto(`${site.url}/meetings/plan?kind=PARTY_LECTURE&day=${dayOf(new Date(inDays(40)))}`)
  await phone.getByText(/已安排主题党日，是否与党课合并召开？/).waitFor()
  expect(await a11yViolations(phone)).toEqual([])
  await saveScreenshot(phone, 'use-same-month')
  await phone.getByRole('link', { name: '合并召开' }).click()
  await phone.getByRole('checkbox', { name: '党课' }).waitFor()
  expect(await phone.getByRole('checkbox', { name: '党课' }).isChecked()).toBe(true)
  await phone.getByLabel('授课人').fill('普志华')
  await saveScreenshot(phone, 'use-lecturer')
  await phone.getByRole('button', { name: '保存', exact: true }).click()
  await phone.locator('.agenda').getByText('党课：普志华').waitFor()
  expect(new URL(phone.url()).pathname).toBe(later.href)

  // The console offers the same with one button.
  const [, , branch = ''] = later.href.split('/')
  const day = dayOf(new Date(inDays(40)))
  const path = `/console/o/${branch}/gatherings/${branch}/new?kind=GENERAL_MEETING&day=${day}`
  const desk = await site.openAs('李阿普', path, { size: 'console' })
  await desk.getByText(/已安排.*主题党日.*，是否与支部党员大会合并召开？/).waitFor()
  expect(await a11yViolations(desk)).toEqual([])
  await saveScreenshot(desk, 'use-same-month-console')
  await desk.getByRole('button', { name: '合并召开' }).click()
  await desk.getByLabel('授课人').waitFor()
  expect(await desk.getByLabel('授课人').inputValue()).toBe('普志华')
  expect(await desk.getByRole('checkbox', { name: '支部党员大会' }).isChecked()).toBe(true)
})

test('when the secretary writes the minutes, another committee member is asked on 首页 to confirm them', { timeout: 480_000 }, async () => {
  const phone = await site.openAs('李阿普', '/')
  const { path, href, hostId } = await planGathering(phone)
  const at = inDays(0)
  await callApi(phone, 'PUT', `${path}/notice`)
  const { version } = await callApi<{ version: number }>(phone, 'PUT', `${path}/start`, { at })
  const body = { actualStart: at, actualEnd: inDays(0), hostId, agenda: [], minutes: '先修上段。', version }
  await callApi(phone, 'PUT', `${path}/record`, body)
  await phone.goto(`${site.url}${href}`)
  await phone.getByText(/待.*陶正学.*确认/).waitFor()
  await saveScreenshot(phone, 'use-who-confirms')

  // 陶正学 has a seat in the committee and no post.
  const seated = await site.open('/sign-in')
  await seated.getByLabel('手机号').fill('19900000003')
  await seated.getByRole('button', { name: '获取验证码' }).click()
  await seated.getByRole('status').getByText(/\d{6}/).waitFor()
  await seated.getByRole('button', { name: '登录', exact: true }).click()
  const taskCard = seated.locator('.todo-line', { hasText: '会议记录待确认：商量修水渠' })
  await taskCard.waitFor()
  expect(await a11yViolations(seated)).toEqual([])
  await saveScreenshot(seated, 'use-her-turn')
  await taskCard.getByRole('link').click()
  await seated.getByRole('button', { name: '确认', exact: true }).click()
  // No attendance was recorded, so the dialog warns about it before the final confirmation.
  const sheet = seated.getByRole('dialog')
  await sheet.getByText(/人中仅 0 人登记到会/).waitFor()
  await saveScreenshot(seated, 'use-look-before')
})

test('a long roll call can be filtered to unmarked people and searched by name', { timeout: 480_000 }, async () => {
  const guests = Array.from({ length: 30 }, (_, n) => ({ id: randomUUID(), name: `群众代表${n + 1}`, capacity: 'OBSERVER' }))
  const phone = await site.openAs('李阿普', '/')
  const { path, href } = await planGathering(phone, { guests })
  await callApi(phone, 'PUT', `${path}/start`, { at: inDays(0) })
  await phone.goto(`${site.url}${href}/roll`)
  const names = phone.locator('.names li')
  await names.nth(40).waitFor()
  await phone.getByLabel('搜索姓名').fill('盘文')
  await expect.poll(() => names.count()).toBe(1)
  await names.first().getByRole('button').click()
  await phone.locator('.name-present_onsite').waitFor()
  await phone.getByRole('button', { name: /^未登记/ }).click()
  await expect.poll(() => names.count()).toBe(40)
  // Verdicts are dimmed while a mark is being sent.
  await phone.locator('.arithmetic .stale').waitFor({ state: 'detached' })
  await saveScreenshot(phone, 'use-roll')
  expect(await a11yViolations(phone)).toEqual([])

  const desk = await site.openAs('李阿普', `/console${href.replace(/\/meetings\/([^/]+)/, '/o/$1/gatherings/$1')}`, { size: 'console' })
  await desk.getByRole('button', { name: /^未登记/ }).waitFor()
  expect(await desk.locator('.roll-table tbody tr').count()).toBe(40)
  await saveScreenshot(desk, 'use-roll-console')
  expect(await a11yViolations(desk)).toEqual([])
})

test('a merge at a township asks for both organisations and never defaults to the township', { timeout: 480_000 }, async () => {
  const desk = await site.openAs('周丽萍', '/console', { size: 'console' })
  await desk.locator('.selected-head h1').waitFor()
  await goToConsolePage(desk, '党组织设置与调整')
  await desk.getByRole('button', { name: '新建调整文件' }).first().click()
  const preview = desk.locator('.change-preview')
  await desk.getByLabel('调整类型').selectOption('DISSOLVE')
  await desk.getByLabel('拟撤销党组织').waitFor()
  await preview.getByText('填写后显示调整影响').waitFor()
  await desk.getByLabel('调整类型').selectOption('MERGE')
  for (const [label, name] of [
    ['被合并党组织', '隔界村党支部'],
    ['拟并入党组织', '金水河村第一党支部'],
  ] as const) {
    await desk.getByLabel(label).fill(name)
    await desk.locator('.ant-select-item-option-active', { hasText: name }).waitFor()
    await desk.keyboard.press('Enter')
  }
  await preview.getByText(/隔界村党支部的11名党员自.*编入金水河村第一党支部/).waitFor()
  expect(await preview.textContent()).not.toContain('金水河镇党委')
  expect(await a11yViolations(desk)).toEqual([])
  await saveScreenshot(desk, 'use-merging')
})
