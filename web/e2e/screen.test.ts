/**
 * The command centre screen: keyboard drill-down to a record and back, figure details, live updates, empty and error states, and running
 * for days.
 */
import type { CDPSession, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { putAttendance } from '#contract/party-life/attendance'
import { getGathering, notifyGathering, putGathering, startGathering } from '#contract/party-life/meetings'
import { confirmGathering, putRecord } from '#contract/party-life/record'
import { searchOrganisations } from '#contract/directory/organisations'
import { demoId, findNode } from '#modules/directory/organisations'
import { type Node, transact } from '#platform'
import { dayOf, momentOn } from '#rules'
import { registerMembers } from '../../server/test/drivers/membership.ts'
import { Person, signInAs } from '../../server/test/harness/person.ts'
import { submitTestReport } from '../../server/test/drivers/reporting.ts'
import { listOverflowingNumbers, showProvinceTotals } from './screenTotals.ts'
import { shareSession } from './signInDevice.ts'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite } from './testSite.ts'

/** The meetings of the province, which the boards link to. */
const provincePath = `/screen/o/${demoId('committee', '530000000000')}`

// Each test visits many pages, which take seconds to load on a busy machine.
vi.setConfig({ testTimeout: 240_000 })

let site: TestSite
/** Signs in once, because sign-ins are rate-limited. */
let viewer: Person
beforeAll(async () => {
  site = await createTestSite()
  viewer = await signInDepartment()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const openScreen = (theme: 'light' | 'dark' = 'dark', path = provincePath): Promise<Page> =>
  site.open(path, { size: 'screen', theme: 'dark' }, async (device) => {
    await shareSession(device, site.url, viewer)
    if (theme === 'light') await device.addInitScript(() => localStorage.setItem('yigongli.theme', 'light'))
  })

const heading = (page: Page) => page.locator('h1').textContent()
const waitForHeading = (page: Page, name: string) => page.locator('h1', { hasText: name }).waitFor()

/** Presses arrow keys until the link has focus. */
async function focusByArrowKeys(page: Page, link: string): Promise<void> {
  for (let step = 0; step < 60; step += 1) {
    const key = await page.evaluate((selector) => {
      const target = document.querySelector(selector)
      const active = document.activeElement
      if (target === null || target === active) return null
      if (active?.hasAttribute('data-way') !== true) return 'ArrowDown'
      const [from, to] = [active, target].map((element) => element.getBoundingClientRect())
      if (from === undefined || to === undefined) return null
      const down = to.top + to.height / 2 - from.top - from.height / 2
      const right = to.left + to.width / 2 - from.left - from.width / 2
      if (Math.abs(down) > to.height / 2) return down > 0 ? 'ArrowDown' : 'ArrowUp'
      return right > 0 ? 'ArrowRight' : 'ArrowLeft'
    }, link)
    if (key === null) break
    await page.keyboard.press(key)
  }
  expect(await page.evaluate((selector) => document.activeElement?.matches(selector), link), `the focus reaches ${link}`).toBe(true)
}

/** Signs in a user who may read the records of the whole province. */
const signInDepartment = async () => signInAs(site.app, { role: 'ORG_DEPARTMENT', node: await nodeOf(demoId('committee', '530000000000')) })

/** Returns the 隔界村 branch with a signed-in recorder and secretary. */
async function borderVillage(): Promise<{ branch: Node; recorder: Person; secretary: Person }> {
  const { items } = await (await signInDepartment()).call(searchOrganisations, { query: { q: '隔界村党支部', limit: 5 } })
  const branch = await nodeOf(items[0]?.id ?? '')
  return {
    branch,
    recorder: await signInAs(site.app, { role: 'RECORDER', node: branch }),
    secretary: await signInAs(site.app, { role: 'BRANCH_SECRETARY', node: branch }),
  }
}

/** Finds the first gathering with absentees, and their names. The result depends on the day the demo was seeded. */
async function findAbsentees(organisationId: string, gatheringIds: readonly string[]): Promise<{ gatheringId: string; away: string[] }> {
  const reader = await signInDepartment()
  for (const gatheringId of gatheringIds) {
    const { roster } = await reader.call(getGathering, { params: { organisationId, gatheringId } })
    const away = roster.filter(({ state }) => !state.startsWith('PRESENT')).map(({ name }) => name)
    if (away.length > 0) return { gatheringId, away }
  }
  throw new Error('at no archived gathering was anybody away')
}

async function nodeOf(id: string): Promise<Node> {
  const node = await transact(site.app.jobsPool, (ctx) => findNode(ctx, id), { reads: true })
  if (node === undefined) throw new Error(`no organisation ${id}`)
  return node
}

/** Creates a party lecture that has just ended and is recorded but not confirmed. */
async function createRecordedGathering(branch: Node, recorder: Person) {
  const gatheringId = crypto.randomUUID()
  const params = { organisationId: branch.id, gatheringId }
  // It must start today, because yesterday can be in another month than the screen's counter.
  const start = new Date(Math.max(Date.now() - 90 * 60_000, momentOn(dayOf(new Date()), '00:00'))).toISOString()
  const end = new Date().toISOString()
  await recorder.call(putGathering, {
    params,
    body: { title: '护边员的党课', segments: [{ id: crypto.randomUUID(), kind: 'PARTY_LECTURE' }], mode: 'ONSITE', plannedStart: start },
  })
  await recorder.call(notifyGathering, { params })
  const { roster } = await recorder.call(startGathering, { params, body: { at: start } })
  const rows = roster.map(({ memberId }) => ({ memberId, state: 'PRESENT_ONSITE' as const, deviceAt: start }))
  const { version } = await recorder.call(putAttendance, { params, body: { rows } })
  const recorded = await recorder.call(putRecord, {
    params,
    body: {
      actualStart: start,
      actualEnd: end,
      hostId: rows[0]?.memberId ?? '',
      agenda: [],
      minutes: '学习边境管理条例，讨论巡边排班。',
      version,
    },
  })
  return { params, title: recorded.title, present: rows.length, version: recorded.version }
}

describe('drill-down', () => {
  test('goes from the province to one record and back by keyboard', async () => {
    const page = await openScreen()
    await page.locator('.tiles-map [data-area]').nth(15).waitFor()
    expect(await page.locator('.tiles-map > [data-area]').count(), 'the map shows sixteen prefectures').toBe(16)
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-province-dark')

    const left: string[] = []
    const down = async (link: string, to: string) => {
      await focusByArrowKeys(page, link)
      left.push((await page.locator(link).first().getAttribute('data-way')) ?? '')
      await page.keyboard.press('Enter')
      await waitForHeading(page, to)
    }
    await down('[data-area^="5325"]', '红河')
    await saveScreenshot(page, 'screen-prefecture-dark')
    await down('[data-area^="532530"]', '金平')
    await down('[data-area^="532530102"]', '金水河')
    const village = await page.locator('.tile', { hasText: '金水河村' }).getAttribute('data-way')
    await down(`[data-way="${village}"]`, '金水河村')
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-village-dark')
    const branch = await page.locator('tr', { hasText: '隔界村党支部' }).locator('a').getAttribute('data-way')
    await down(`[data-way="${branch}"]`, '隔界村党支部')
    await page.locator('.duties li').first().waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-branch-dark')
    const [, organisationId = ''] = /o\/([^/]+)/.exec(page.url()) ?? []
    const archived = await page.locator('tr', { hasText: '已归档' }).locator('a').all()
    const { gatheringId: held, away } = await findAbsentees(
      organisationId,
      await Promise.all(archived.map(async (link) => (await link.getAttribute('data-way')) ?? '')),
    )
    await focusByArrowKeys(page, `[data-way="${held}"]`)
    await page.keyboard.press('Enter')
    await page.getByTestId('record').waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-record-dark')

    const shown = (await page.getByTestId('record').textContent()) ?? ''
    expect(
      away.filter((name) => shown.includes(name)),
      'absent members are not named',
    ).toEqual([])

    for (const part of [held, ...left.toReversed()]) {
      await page.keyboard.press('Escape')
      await page.locator(`[data-way="${part}"]`).first().waitFor()
      await expect
        .poll(() => page.evaluate(() => document.activeElement?.getAttribute('data-way') ?? document.activeElement?.tagName))
        .toMatch(part === held ? /./ : new RegExp(`^${part}$`))
    }
    expect(await page.locator('.tiles-map').count(), 'back at the province level').toBe(1)
    await page.keyboard.press('Escape')
    expect(new URL(page.url()).pathname, 'Esc does not leave the top level').toMatch(/^\/screen/)
  })

  test('the panel of a figure shows its chart in both themes', async () => {
    const page = await openScreen('light')
    await page.getByTestId('counter-duties').waitFor()
    await saveScreenshot(page, 'screen-province-light')
    await page.getByTestId('counter-duties').click()
    await page.locator('.chart svg').waitFor()
    await page.locator('.duties li').first().waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-duties-open-light')
    await page.getByRole('button', { name: '深色' }).click()
    await page.getByTestId('counter-gatherings').click()
    await page.locator('.kinds').waitFor()
    await page.locator('.chart svg').waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-gatherings-open-dark')
  })
})

describe('治理与服务', () => {
  test('the governance board works by keyboard, counts a new report and lists the rows behind a figure', async () => {
    const page = await openScreen()
    await page.getByRole('link', { name: '组织生活', exact: true }).focus()
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Enter')
    const inProgress = page.getByRole('button', { name: /^随手拍 在办/ })
    const before = Number(await inProgress.textContent())
    await submitTestReport(new Person(site.app.http))
    await expect.poll(async () => Number(await inProgress.textContent())).toBe(before + 1)
    await saveScreenshot(page, 'screen-governance-dark')
    await focusByArrowKeys(page, '[data-area^="5325"]')
    await page.keyboard.press('Enter')
    await waitForHeading(page, '红河')
    await page.getByRole('button', { name: /^培训 在办/ }).press('Enter')
    await page.locator('.records tbody tr').first().waitFor()
    expect(await page.locator('.records tbody tr').count()).toBe(Number(await page.locator('.opening h2 b').textContent()))
    expect(await a11yViolations(page)).toEqual([])
    await page.keyboard.press('Escape')
    expect(await page.evaluate(() => document.activeElement?.getAttribute('aria-label'))).toMatch(/^培训 在办/)
    await page.keyboard.press('Escape')
    await page.locator('.governance .tiles-map').waitFor()
  })

  test('a county head sees the same figure on this page and on 工作台', async () => {
    const page = await site.openAs('段永平', '/screen/governance', { size: 'screen', theme: 'dark' })
    const inProgress = await page.getByRole('button', { name: /^值班调度 在办事件/ }).textContent()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-county-head-dark')
    await page.goto(`${site.url}/console`)
    await page
      .locator('.today-figures li', { hasText: '值班调度' })
      .getByRole('link', { name: `在办事件 ${inProgress}` })
      .click()
    await expect.poll(() => page.getByRole('grid').getByRole('row').count()).toBe(1 + Number(inProgress))
  })
})

describe('live updates', () => {
  test('a confirmed gathering updates the counter, highlights its prefecture and can be opened', async () => {
    const { branch, recorder, secretary } = await borderVillage()
    const { params, title, version } = await createRecordedGathering(branch, recorder)
    const page = await openScreen()
    await page.getByTestId('counter-gatherings').waitFor()
    await page.locator('.just li').first().waitFor()
    await page.waitForTimeout(1000)
    const before = await page.getByTestId('counter-gatherings').locator('b').textContent()
    const moved = page.evaluate(async () => {
      const figure = document.querySelector('[data-testid="counter-gatherings"] b')
      if (figure === null) throw new Error('no figure')
      return new Promise<number>((done) => {
        const watcher = new MutationObserver(() => {
          watcher.disconnect()
          done(Date.now())
        })
        watcher.observe(figure, { characterData: true, childList: true, subtree: true })
      })
    })
    await secretary.call(confirmGathering, { params, body: { version } })
    const committed = Date.now()
    const milliseconds = (await moved) - committed
    console.log(`the screen moved ${milliseconds} ms after the confirmation was answered`)
    expect(await page.getByTestId('counter-gatherings').locator('b').textContent()).not.toBe(before)

    await page.locator('.tile.moved[data-area^="5325"]').waitFor()
    const line = page.locator('.just li').first()
    expect(await line.textContent()).toContain(title)
    await saveScreenshot(page, 'screen-just-happened-dark')
    await line.locator('a').click()
    await page.getByTestId('record').waitFor()
    expect(await heading(page)).toBe(title)
    expect(await page.getByTestId('record').textContent()).toContain('已确认')
  })

  test('over a long run, the stream reconnects automatically and memory does not grow', async () => {
    const { branch, secretary } = await borderVillage()
    const page = await openScreen()
    await page.locator('.just li').first().waitFor()
    const devtools = await page.context().newCDPSession(page)
    const members = page.getByTestId('fact-members').locator('b')
    const shown = async () => Number((await members.textContent())?.replaceAll(',', ''))
    const addMembers = async (times: number) => {
      const before = await shown()
      await registerMembers(secretary, branch, times)
      await expect.poll(shown).toBe(before + times)
    }
    await addMembers(60)
    const first = await measureMemory(devtools)
    for (let round = 0; round < 3; round += 1) {
      site.app.http.server.closeAllConnections()
      await addMembers(100)
    }
    const last = await measureMemory(devtools)
    console.log(
      `heap after 60 happenings ${first.megabytes.toFixed(2)} MB, after 360 ${last.megabytes.toFixed(2)} MB; nodes ${first.nodes} and ${last.nodes}; listeners ${first.listeners} and ${last.listeners}`,
    )
    expect(last.megabytes - first.megabytes).toBeLessThan(1.5)
    expect(last.nodes - first.nodes).toBeLessThan(200)
    expect(last.listeners - first.listeners).toBeLessThan(20)
    expect(await page.locator('.just li').count(), 'the list stays within its limit').toBeLessThanOrEqual(30)
  })
})

async function measureMemory(devtools: CDPSession): Promise<{ megabytes: number; nodes: number; listeners: number }> {
  await devtools.send('HeapProfiler.collectGarbage')
  const { usedSize } = await devtools.send('Runtime.getHeapUsage')
  const { nodes, jsEventListeners } = await devtools.send('Memory.getDOMCounters')
  return { megabytes: usedSize / 2 ** 20, nodes, listeners: jsEventListeners }
}

describe('empty and error states', () => {
  test('a post without overview access sees which posts have it', async () => {
    const page = await site.openAs('孙静', '/screen', { size: 'screen', theme: 'dark' })
    await page.locator('[data-state="no-post"]').waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-no-post-dark')
    await page.getByRole('button', { name: '退出' }).click()
    await page.getByRole('heading', { name: '登录' }).waitFor()
  })

  test('an unknown organisation shows an error, and Esc returns to the start', async () => {
    const page = await openScreen('dark', `/screen/o/${crypto.randomUUID()}`)
    await page.locator('[data-state="error"]').waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-error-dark')
    await page.keyboard.press('Escape')
    await page.locator('.tiles-map').waitFor()
  })

  test('a township without branches shows an empty state', async () => {
    // The small seed has no branches in 勐拉镇.
    const page = await openScreen('dark', `/screen/o/${demoId('committee', '532530000000')}`)
    await page.locator('[data-area]', { hasText: '勐拉' }).click()
    await page.locator('[data-state="empty"]').waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-empty-dark')
  })

  test('shows the loading and offline states, and recovers on reconnection', async () => {
    const page = await openScreen()
    await page.clock.install()
    await page.reload()
    await page.getByTestId('counter-duties').waitFor()
    let slow = true
    await page.route('**/overview*', async (route) => {
      if (slow) await new Promise((done) => setTimeout(done, 1500))
      await route.continue()
    })
    await page.getByRole('button', { name: '上个月' }).click()
    await page.locator('[data-state="loading"] .bars').waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-loading-dark')
    await page.getByTestId('counter-duties').waitFor()
    slow = false

    await page.context().setOffline(true)
    // The page notices at its next poll.
    await page.clock.fastForward(15_000)
    await page.locator('.head-fresh.late', { hasText: '连接中断' }).waitFor({ timeout: 30_000 })
    await saveScreenshot(page, 'screen-stale-dark')
    await page.getByRole('button', { name: '上个月' }).click()
    await page.locator('[data-state="offline"]').waitFor({ timeout: 15_000 })
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-offline-dark')
    await page.context().setOffline(false)
    await page.getByTestId('counter-duties').waitFor()
    await page.locator('.head-fresh:not(.late)').waitFor()
  })
})

test('the boards open from any other address, fit three sizes, drill down, explain a figure and rotate', async () => {
  const page = await openScreen('dark', '/screen/no/such/page')
  await waitForHeading(page, '全省总览')
  for (const [width, height] of [
    [3840, 1080],
    [3840, 2160],
    [1920, 1080],
  ] as const) {
    await page.setViewportSize({ width, height })
    const overflowing = () =>
      page
        .locator('html, .key-figures button, .board-panel')
        .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth || each.scrollHeight > each.clientHeight).length)
    await expect.poll(overflowing, { message: `${width} x ${height}` }).toBe(0)
  }
  await page.locator('.area-map').getByRole('button', { name: /^红河/ }).click()
  await waitForHeading(page, '全州总览')
  await page.locator('[data-figure=members]').press('Enter')
  expect(await page.getByRole('dialog').getByRole('link', { name: '查看明细' }).getAttribute('href')).toContain(
    `${demoId('committee', '532500000000')}/members`,
  )
  await page.keyboard.press('Escape')
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  expect(await a11yViolations(page)).toEqual([])
  await page.evaluate(() => localStorage.setItem('yigongli.rotation', JSON.stringify({ isOn: true, seconds: 1, skipped: ['party'] })))
  await page.reload()
  await waitForHeading(page, '调度指挥')
  await page.keyboard.press('Escape')
  await page.getByText('轮播已暂停').waitFor()
  await waitForHeading(page, '云南省')
})

describe('display sizes and language', () => {
  test('nothing overflows on a 4K display, a portrait display or a small projector', async () => {
    const page = await openScreen()
    for (const [name, width, height] of [
      ['4k', 3840, 2160],
      ['projector', 1366, 768],
      ['upright', 1080, 1920],
    ] as const) {
      await page.setViewportSize({ width, height })
      await page.locator('.tiles-map').waitFor()
      const over = () =>
        page.evaluate(() =>
          Math.max(document.documentElement.scrollWidth - innerWidth, document.documentElement.scrollHeight - innerHeight),
        )
      await expect.poll(over, { message: `${name}: pixels over the edge`, timeout: 10_000 }).toBeLessThanOrEqual(0)
      if (name !== '4k') await saveScreenshot(page, `screen-${name}-dark`)
    }
  })

  test.each([provincePath, '/screen/governance', '/screen/boards/overview'])(
    'the numbers on %s fit their tiles at the totals of a real province',
    async (path) => {
      const page = await openScreen('dark', path)
      await showProvinceTotals(page)
      await saveScreenshot(page, `screen-totals-${path.split('/').at(-1)}`)
      await expect.poll(() => listOverflowingNumbers(page), { timeout: 10_000 }).toEqual([])
      await page.unrouteAll({ behavior: 'ignoreErrors' })
    },
  )

  test("a counter's trend line stays below its name, on a wall and at phone width", async () => {
    const page = await openScreen()
    const counter = page.locator('.counter-gatherings')
    for (const width of [1920, 320]) {
      await page.setViewportSize({ width, height: 1080 })
      const gap = async () => {
        const [name, line] = [await counter.locator('.counter-name').boundingBox(), await counter.locator('.sparkline').boundingBox()]
        return name && line && line.y - name.y - name.height
      }
      await expect.poll(gap, { message: `${width} px`, timeout: 10_000 }).toBeGreaterThanOrEqual(0)
    }
  })

  test('all parts stay visible at 200% zoom and at phone width', async () => {
    const page = await openScreen()
    for (const width of [960, 320]) {
      await page.setViewportSize({ width, height: 540 })
      await page.getByTestId('counter-attendance').waitFor()
      const over = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
      await expect.poll(over, { message: `${width} px`, timeout: 10_000 }).toBeLessThanOrEqual(0)
      for (const part of ['.tiles-map', '.just', '.figures', '.switches', '.month', '.clock'])
        await page.locator(part).waitFor({ state: 'visible' })
    }
    await page.setViewportSize({ width: 960, height: 540 })
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-zoom-dark')
  })

  test('the screen can be switched to English', async () => {
    const page = await openScreen('light')
    await page.getByRole('button', { name: 'English' }).click()
    await page.getByText('Task progress').first().waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, 'screen-english-light')
  })
})
