/**
 * Main console flows: a recorder runs a meeting by keyboard and the secretary confirms it, the member form shows errors at the field, and
 * the county founds a branch by document. Also checks page states and accessibility.
 */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { timeOf } from '../shared/dates.ts'
import { a11yViolations, type TestSite, checkBothThemes, saveScreenshot, createTestSite, goToConsolePage } from './testSite.ts'

/** Each test visits many pages, which load slowly on a busy machine. */
const testTimeoutMs = 300_000

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
}, 180_000)
afterEach(() => site.closePages())
afterAll(() => site.close())

const wide = { size: 'console' } as const

async function openConsole(person: string, appearance: { theme?: 'light' | 'dark' } = {}, path = '/console'): Promise<Page> {
  const page = await site.openAs(person, path, { ...wide, ...appearance })
  await page.locator('.selected-head h1').waitFor()
  return page
}

/** Returns the accessible name of the focused element. */
const focusedName = (page: Page) =>
  page.evaluate(() => {
    const element = document.activeElement as HTMLInputElement | null
    return element?.getAttribute('aria-label') ?? element?.labels?.[0]?.textContent ?? element?.textContent ?? ''
  })

/**
 * Presses Tab until the element with this name has focus.
 * @throws Error if Tab never reaches it
 */
async function tabTo(page: Page, name: string | RegExp, key = 'Tab'): Promise<void> {
  for (let n = 0; n < 120; n += 1) {
    const here = await focusedName(page)
    if (typeof name === 'string' ? here.trim().startsWith(name) : name.test(here)) return
    await page.keyboard.press(key)
  }
  throw new Error(`no key leads to ${String(name)}`)
}

/** Dispatches the keys within one animation frame, then waits two frames. */
const pressAtOnce = (page: Page, ...keys: string[]) =>
  page.evaluate(async (all) => {
    for (const key of all) document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
    for (let n = 0; n < 2; n += 1) await new Promise((resolve) => void requestAnimationFrame(resolve))
  }, keys)

/** Waits until the page has finished loading data. */
const waitForIdle = async (page: Page) => {
  await page.waitForLoadState('networkidle')
  await page.locator('[data-state="loading"]').waitFor({ state: 'detached' })
}

test(
  'a recorder plans, notifies, calls the roll and writes minutes by keyboard, and the secretary confirms and archives',
  async () => {
    const page = await openConsole('白云芬')
    await page.keyboard.press('Control+k')
    await page.keyboard.type('三会一课')
    await page.keyboard.press('Enter')
    await page.locator('.month').waitFor()
    await tabTo(page, /^\d{4}-\d\d-\d\d，\d+ 场/)
    await page.keyboard.press('n')

    await page.locator('form.plan').waitFor()
    await tabTo(page, '支部党员大会')
    await page.keyboard.press('Space')
    await tabTo(page, '主题党日')
    await page.keyboard.press('Space')
    await tabTo(page, '时间')
    await page.keyboard.press('Control+a')
    await page.keyboard.type(timeOf(new Date().toISOString()))
    await tabTo(page, '地点')
    await page.keyboard.type('党员活动室')
    await tabTo(page, '添加议题')
    await page.keyboard.press('Enter')
    await page.keyboard.type('学习边疆治理')
    await page.keyboard.press('Control+Enter')
    await page.locator('.gathering-head', { hasText: '支部党员大会 + 主题党日' }).waitFor()

    await tabTo(page, '发布通知')
    await page.keyboard.press('Enter')
    await page.locator('.gathering-head', { hasText: '已通知' }).waitFor()
    await tabTo(page, '开始考勤')
    await page.keyboard.press('Enter')
    await page.locator('.roll-table').waitFor()
    await tabTo(page, /，应到$/)
    for (const key of ['1', '2', '4']) await page.keyboard.press(key)
    // If the user types faster than the page renders, focus does not jump back to the leave reason. A user who waits can choose the reason.
    await pressAtOnce(page, '3', 'Enter')
    expect(await focusedName(page)).toMatch(/，应到$/)
    await page.keyboard.press('ArrowUp')
    await page.keyboard.press('3')
    await expect.poll(() => focusedName(page)).toMatch(/的请假事由$/)
    await page.keyboard.press('Enter')
    await expect.poll(() => focusedName(page)).toMatch(/，应到$/)
    const arithmetic = page.locator('.arithmetic')
    await arithmetic.getByText('应到 11 人，实到 2 人', { exact: true }).waitFor()
    await arithmetic.getByText('已签到 2/11 人，满 6 人方可表决').waitFor()
    expect(await a11yViolations(page)).toEqual([])
    // The accessibility check may have moved focus. Return to the next unmarked member.
    await tabTo(page, /，应到$/)
    for (const key of ['1', '1', '1', '1', '1', '1', '1']) await page.keyboard.press(key)
    await arithmetic.getByText('应到 11 人，实到 9 人').waitFor()
    await arithmetic.getByText('支部党员大会 有效').waitFor()
    await saveScreenshot(page, 'console-roll-call')

    await tabTo(page, '主持人')
    await page.keyboard.press('ArrowDown')
    await tabTo(page, '议题 1 讨论情况')
    await page.keyboard.type('李阿普领学，九人讨论。')
    await page.reload()
    await page.locator('textarea').first().waitFor()
    expect(await page.locator('textarea').first().inputValue()).toBe('李阿普领学，九人讨论。')
    await tabTo(page, '添加表决')
    await page.keyboard.press('Enter')
    await page.keyboard.press('Control+s')
    await page.locator('.vote-result').getByText('决议通过').waitFor()
    await page
      .locator('.confirming')
      .getByText(/^待.+确认，已发送通知/)
      .waitFor()
    await saveScreenshot(page, 'console-minutes')
    expect(await a11yViolations(page)).toEqual([])

    const secretary = await openConsole('李阿普', { theme: 'dark' }, new URL(page.url()).pathname)
    await tabTo(secretary, '确认记录')
    await secretary.keyboard.press('Enter')
    await secretary.locator('.gathering-head', { hasText: '已确认' }).waitFor()
    await secretary
      .locator('.fulfilled')
      .getByText(/20\d\d/)
      .first()
      .waitFor()
    await saveScreenshot(secretary, 'console-confirmed-dark')
    expect(await a11yViolations(secretary)).toEqual([])
    await tabTo(secretary, '添加更正')
    await secretary.keyboard.press('Enter')
    await tabTo(secretary, '更正为')
    await secretary.keyboard.type('会议延长十分钟。')
    await tabTo(secretary, '更正原因')
    await secretary.keyboard.type('漏记')
    await secretary.keyboard.press('Enter')
    await secretary.getByText(/^已提交，待复核人/).waitFor()
    // Changing a confirmed record needs two people. On a phone, the approval must open in the phone app, because the console does not fit
    // the screen.
    const other = await site.openAs('白云芬', '/')
    await other.getByRole('region', { name: '待办事项' }).getByRole('link', { name: /^全部/ }).click()
    await other.waitForURL('**/tasks')
    await other.locator('a[href*=agreements]').filter({ hasText: '去办理' }).click()
    await other.getByText(/会议延长十分钟.*理由：漏记/).waitFor()
    expect(await a11yViolations(other)).toEqual([])
    await saveScreenshot(other, 'mobile-agreements')
    await other.getByRole('button', { name: '同意并办理' }).click()
    await other.getByText('暂无待复核事项').waitFor()
    await secretary.reload()
    await secretary.locator('.amendments').getByText('漏记').waitFor()
    await tabTo(secretary, '归档')
    await secretary.keyboard.press('Enter')
    await secretary.locator('.gathering-head', { hasText: '已归档' }).waitFor()
  },
  testTimeoutMs,
)

test(
  'the member form shows errors at the field and shows a newer version before overwriting it',
  async () => {
    const page = await openConsole('李阿普')
    await goToConsolePage(page, '党员')
    const first = page.locator('.rows tbody tr').first()
    await first.focus()
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await page.locator('.member-name').waitFor()
    await page.locator('.reveal button', { hasText: '修改' }).click()
    await page.keyboard.press('Enter')
    const form = page.locator('.member-form')
    await form.waitFor()
    expect(await a11yViolations(page)).toEqual([])
    // Regression check: options must not show raw translation keys.
    expect(await form.innerText()).not.toContain('console.')

    // Regression check: Esc must keep the draft of a new member.
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: '登记党员' }).click()
    await form.getByLabel('姓名').fill('李小满')
    await page.keyboard.press('Escape')
    await form.waitFor({ state: 'detached' })
    await page.getByRole('button', { name: '登记党员' }).click()
    expect(await form.getByLabel('姓名').inputValue()).toBe('李小满')
    await form.locator('.buttons button', { hasText: '取消' }).click()
    await first.focus()
    await page.keyboard.press('Enter')
    await page.locator('.reveal button', { hasText: '修改' }).click()
    await page.keyboard.press('Enter')
    await form.waitFor()

    // A second tab of the same user. Each tab has its own drafts.
    const other = await page.context().newPage()
    await other.goto(page.url())
    await other.locator('.reveal button', { hasText: '修改' }).click()
    await other.keyboard.press('Enter')
    await other.getByLabel('工作岗位').fill('护林员')
    await other.keyboard.press('Enter')
    await other.getByText('的信息已保存').waitFor()

    await page.getByLabel('身份证号').fill('530000190001010003')
    await form.locator('.buttons button').first().click()
    await form.locator('.field[data-wrong] .wrong').first().waitFor()
    await saveScreenshot(page, 'console-member-wrong')
    await expect.poll(() => form.locator('.field[data-wrong]').count()).toBe(1)
    await form.locator('.buttons button', { hasText: '取消' }).click()
    await page.getByText('已放弃未保存的修改').waitFor()

    await other.locator('.reveal button', { hasText: '修改' }).click()
    await other.keyboard.press('Enter')
    await page.reload()
    await page.locator('.reveal button', { hasText: '修改' }).click()
    await page.keyboard.press('Enter')
    await page.getByLabel('工作岗位').fill('护边员')
    await page.keyboard.press('Enter')
    await page.getByText('的信息已保存').waitFor()
    await other.getByLabel('工作岗位').fill('村医')
    await other.keyboard.press('Enter')
    const conflict = other.locator('.conflict')
    await conflict.getByText('护边员').waitFor()
    await expect.poll(() => conflict.getByText('村医').count()).toBe(1)
    await saveScreenshot(other, 'console-conflict')
    await conflict.getByRole('button', { name: '保留我的版本' }).click()
    await other.locator('.member-form .buttons button').first().click()
    await other.getByText('的信息已保存').waitFor()
  },
  testTimeoutMs,
)

test(
  'the county founds a branch by document, with a preview and one confirmation',
  async () => {
    const page = await openConsole('杨志强')
    await page.keyboard.press('Control+k')
    await page.keyboard.type('jinshuihecundangzongzhi')
    await page.locator('.find-goals').getByText('金水河村党总支').first().waitFor()
    await page.keyboard.press('Enter')
    await page.locator('.selected-head', { hasText: '金水河村党总支' }).waitFor()
    await goToConsolePage(page, '党组织设置与调整')
    await page.getByRole('button', { name: '新建调整文件' }).first().click()
    await page.getByLabel('名称', { exact: true }).fill('金水河村边贸党支部')
    await page.getByLabel('简称').fill('边贸党支部')
    await page.locator('.change-preview').getByText('成立边贸党支部').waitFor()
    await page.getByLabel('类别').selectOption('LOCAL_COMMITTEE')
    await page.locator('.blockers').getByText('不能设在').waitFor()
    expect(await page.getByRole('button', { name: '办理生效' }).isDisabled()).toBe(true)
    await page.getByLabel('类别').selectOption('BRANCH')
    await page.getByLabel('文号').fill('金平组发〔2026〕8号')
    await page.locator('.blockers').waitFor({ state: 'detached' })
    await saveScreenshot(page, 'console-change-preview')
    expect(await a11yViolations(page)).toEqual([])
    await page.getByRole('button', { name: '办理生效' }).click()
    await page.locator('.ask').getByText('生效后不可撤回').waitFor()
    await page.getByRole('button', { name: '确认生效' }).click()
    await page.locator('.rows').getByText('金平组发〔2026〕8号').first().waitFor()
    await page.getByRole('button', { name: /^切换党组织，当前为金水河村党总支/ }).click()
    await page.getByRole('treeitem', { name: /^金水河村党总支/, selected: true }).waitFor()
    await page.getByRole('tree').focus()
    await page.keyboard.press('ArrowRight')
    await page.getByRole('treeitem', { name: '边贸党支部' }).first().waitFor()
  },
  testTimeoutMs,
)

test(
  'every page has no errors or accessibility violations in light and dark themes',
  async () => {
    const page = await openConsole('周丽萍')
    const errors: string[] = []
    page.on('pageerror', (error) => errors.push(error.message))
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
    const look = (name: string) => checkBothThemes(page, `console-${name}`)
    await look('today')
    await goToConsolePage(page, '党组织概况')
    await look('organisation')
    await goToConsolePage(page, '党员')
    await look('members')
    await page.locator('.rows tbody tr').nth(1).click()
    await page.locator('.member-name').waitFor()
    await look('member')
    await goToConsolePage(page, '三会一课与主题党日')
    await look('calendar')
    await page.locator('.month-line').first().click()
    await page.locator('.day').waitFor()
    await look('day')
    await page.locator('.day a').first().click()
    await page.locator('.sheet').waitFor()
    await look('record')
    await goToConsolePage(page, '组织生活督办')
    await page.getByRole('button', { name: '组织生活预警' }).click()
    await look('to-help')
    await page.getByRole('button', { name: '全部事项' }).click()
    await page.locator('.rows tbody tr').first().click()
    await look('duties')
    await goToConsolePage(page, '党组织设置与调整')
    await look('changes')
    for (const section of ['通知', '个人信息查阅记录', '登录设备', '登录密码']) {
      await page.keyboard.press('Control+k')
      await page.keyboard.type(section)
      await page.keyboard.press('Enter')
      await page.locator('.tabs a[aria-current]', { hasText: section }).waitFor()
      await look(`me-${section}`)
    }
    expect(errors).toEqual([])
  },
  testTimeoutMs,
)

test(
  'pages show the empty, offline, not-found and wrong-post states',
  async () => {
    const page = await openConsole('周丽萍')
    await goToConsolePage(page, '党员')
    await page.getByLabel('姓名、拼音、首字母').fill('没有这个人')
    await page.locator('[data-state="empty"]').getByText('暂无符合条件的党员').waitFor()
    await page.getByLabel('姓名、拼音、首字母').fill('')
    await page.locator('.rows').waitFor()

    await page.route('**/api/organisations/*/duties*', (route) => route.abort())
    await page.route('**/api/organisations/*/duty-summary*', (route) => route.abort())
    await page.route('**/api/organisations/*/to-help*', (route) => route.abort())
    await goToConsolePage(page, '组织生活督办').catch(() => {})
    await page.locator('[data-state="offline"]').first().waitFor()
    await saveScreenshot(page, 'console-offline')
    await page.unroute('**/api/organisations/*/duties*')
    await page.unroute('**/api/organisations/*/duty-summary*')
    await page.unroute('**/api/organisations/*/to-help*')
    const retry = page.locator('[data-state="offline"] button').first()
    while (await retry.isVisible()) {
      await retry.click()
      await waitForIdle(page)
    }
    await page.locator('[data-state="offline"]').first().waitFor({ state: 'detached' })

    await page.goto(`${page.url().replace(/\?.*$/, '')}/nowhere`)
    await page.locator('[data-state="empty"]').getByText('页面不存在').waitFor()
    await saveScreenshot(page, 'console-no-such-page')

    await page.goto(`${site.url}/console/o/00000000-0000-4000-8000-000000000000`)
    await page.locator('[data-state="error"]').getByText('内容不存在或无权查看').waitFor()
    await saveScreenshot(page, 'console-not-found')

    const adminPage = await site.openAs('何明辉', '/console', wide)
    await adminPage.getByText('本岗位不查看业务数据').waitFor()
    expect(await a11yViolations(adminPage)).toEqual([])
  },
  testTimeoutMs,
)
