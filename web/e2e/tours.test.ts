/**
 * Finishes every guided tour on a demo that was first started on Sunday, 3 January at 07:00. With `CLOCK`, as in `npm run test:days`, the
 * demo starts at that time, and a second one is toured in English with the other input and window.
 */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, describe, expect, inject, test } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import { sql, transact } from '#platform'
import { dayOf } from '#rules'
import { modules } from '../../server/modules.ts'
import { seedDemoProvince } from '../../server/seed.ts'
import { startClock, workingDay } from '../../server/test/harness/testClock.ts'
import { checkPage, createTestSite, navigateInApp, saveScreenshot, type TestSite } from './testSite.ts'
import { followTour, guideOf, targetOf, waitForStep } from './tours/followTour.ts'

const hasOwnClock = inject('clockStart') !== workingDay

const tours = [
  { name: 'village', title: /边境村|border village/i, onPhone: true, byMouse: true, result: /党员大会已开展 1 次|general meeting/i },
  { name: 'floating', title: /流动党员|far from home/, onPhone: false, byMouse: false, result: /工地安全宣讲/ },
  { name: 'assessment', title: /年终考核|assessment/, onPhone: false, byMouse: true, result: /\d\d/ },
  { name: 'report', title: /随手拍|reports an issue/, onPhone: true, byMouse: false, result: /^(已解决|Resolved)[^]*垃圾已清运/ },
  { name: 'county', title: /组织员|organiser/, onPhone: false, byMouse: true, result: /已提醒 1 个党组织|reminded:? 1|1 organisation/i },
]

describe.each(hasOwnClock ? ['zh', 'en'] : ['zh'])('in %s', (language) => {
  const isChinese = language === 'zh'
  let site: TestSite
  beforeAll(async () => {
    startClock(hasOwnClock ? inject('clockStart') : '2027-01-03T07:00:00+08:00')
    site = await createTestSite({ isFirstStart: true })
    // A first start writes the assessment within seconds of its first page. The tours must not need anything later.
    const afterAssessment = new AbortController()
    const onProgress = (step: string) => step === 'assessments.tour' && afterAssessment.abort()
    await seedDemoProvince(site.databaseUrl, site.app, modules, onProgress, afterAssessment.signal)
  })
  afterEach(() => site.closePages())
  afterAll(() => site.close())

  async function startTour(title: RegExp, onPhone: boolean): Promise<Page> {
    const page = await site.open('/', { size: onPhone ? 'phone' : 'console' }, (device) =>
      device.addInitScript((chosen) => localStorage.setItem('yigongli.language', chosen), language),
    )
    // A wide window gets the front page, which has the tours.
    if (onPhone) await page.locator('.tour-invitation').click()
    await page.locator('.tour-cards b', { hasText: title }).click()
    return page
  }

  test.each(tours)('the tour $name ends on its result', async ({ name, title, onPhone, byMouse, result }) => {
    const page = await startTour(title, onPhone === isChinese)
    const input = byMouse === isChinese ? 'mouse' : 'keyboard'
    const target = await followTour(page, input, (step) => saveScreenshot(page, `tour-${language}-${name}-${step}`))
    expect(await target.innerText()).toMatch(result)
    await checkPage(page, `tour-${language}-${name}-result`)
    await guideOf(page)
      .getByText(/^(完成|Finish)$/)
      .click()
    await guideOf(page).waitFor({ state: 'detached' })
    await expect.poll(() => targetOf(page).count()).toBe(0)
  })

  test('both assessments of the highway bureau are about years with records', async () => {
    const rows = await transact(site.app.jobsPool, (ctx) =>
      ctx.query(sql<{ year: number; measured: unknown }>`
        select a.year, s.measured from assessments.assessment a join assessments.session s on s.assessment_id = a.id
        where s.unit_id = ${demoId('highways', '530100000000')} order by a.year desc`),
    )
    const [year = 0, month = 0] = dayOf(new Date(inject('clockStart')))
      .split('-')
      .map(Number)
    const assessed = month > 3 ? year : year - 1
    expect(rows.map((row) => row.year)).toEqual([assessed, assessed - 1])
    for (const { measured } of rows)
      for (const fact of ['generalMet', 'committeeMet', 'themeMet']) expect(JSON.stringify(measured)).toMatch(new RegExp(`"${fact}":[1-9]`))
  })

  test('a repeated assessment shows its results without the finished steps', async () => {
    const shown: number[] = []
    await followTour(await startTour(/年终考核|assessment/, false), 'keyboard', async (step) => void shown.push(step))
    expect(shown).toEqual([1, 3, 8, 11, 14, 16, 19, 20])
  })

  test('a visitor who reloads, leaves the page or uses a second tab continues at the same step', async () => {
    const page = await startTour(/边境村|border village/i, true)
    const first = await waitForStep(page)
    await targetOf(page).click()
    const second = await waitForStep(page, first)
    await page.reload()
    expect(await waitForStep(page)).toBe(second)
    await navigateInApp(page, '/me')
    const returnButton = guideOf(page).getByText(/^(返回本步|Return)$/)
    await returnButton.waitFor()
    expect(await guideOf(page).innerText(), 'later steps need this one').not.toMatch(/跳过|skip/i)
    await returnButton.click()
    expect(await waitForStep(page)).toBe(second)
    const otherTab = await page.context().newPage()
    await otherTab.goto(`${site.url}/portal`)
    await otherTab.locator('[data-section=modules] button').first().click()
    await otherTab.waitForURL(/console/)
    await otherTab.close()
    await returnButton.click()
    expect(await waitForStep(page)).toBe(second)
    await targetOf(page).click()
    await waitForStep(page, second)
    expect(await targetOf(page).locator('[type=date]').isEditable(), 'later steps need a meeting today').toBe(false)
  })

  test('a reload does not skip the choice of a place, and a second run does not join an abandoned report', async () => {
    const ids: (string | null)[] = []
    for (const reloads of [true, false]) {
      const page = await startTour(/随手拍|reports an issue/, true)
      let heading = await waitForStep(page)
      for (let mustReload = reloads; !heading.includes('6/16'); heading = await waitForStep(page, heading)) {
        if (mustReload && heading.includes('3/16')) {
          mustReload = false
          await page.reload()
          expect(await waitForStep(page)).toMatch(/[23]\/16/)
          heading = await waitForStep(page)
        }
        await page.keyboard.press('Enter')
      }
      ids.push(await targetOf(page).getAttribute('data-id'))
      expect(await page.locator('main').innerText()).not.toMatch(/已关注同一问题|same issue/i)
      await page.context().close()
    }
    expect(new Set(ids).size).toBe(2)
  })

  test('Back at any step of a meeting neither loses its form, nor answers for another meeting, nor stalls', async () => {
    const page = await startTour(/边境村|border village/i, true)
    const returnButton = guideOf(page).getByText(/^(返回本步|Return)$/)
    const pending = new Set([3, 6, 10, 13])
    const result = await followTour(page, 'keyboard', async (step) => {
      if (!pending.delete(step)) return
      const url = page.url()
      if (step === 13) await page.getByRole('button', { name: /^(退回|Return to|Send back)/ }).click()
      else await (step === 6 ? page.goto(`${site.url}/`) : page.goBack())
      if (step === 10) {
        await guideOf(page).getByText(/8\/14/).waitFor()
        await waitForStep(page)
        await targetOf(page).click()
      } else {
        await returnButton.waitFor()
        expect(await targetOf(page).count()).toBe(0)
        expect(await guideOf(page).innerText()).not.toMatch(/跳过|下一步|skip|next/i)
        await returnButton.click()
      }
      if (step === 13) {
        await guideOf(page).getByText('12/14').waitFor()
        await waitForStep(page)
        await targetOf(page).click()
      }
      await guideOf(page).getByText(`${step}/14`).waitFor()
      await waitForStep(page)
      expect(page.url()).toBe(url)
    })
    expect(await result.innerText()).toMatch(/党员大会已开展|general meeting/i)
    await navigateInApp(page, '/me')
    await returnButton.waitFor()
    expect(await guideOf(page).innerText(), 'a result is claimed only beside it').toMatch(/没有结果|does not show the result/)
    await guideOf(page)
      .getByText(/^(重新开始|Start again)$/)
      .click()
    await guideOf(page)
      .getByText(/\b1\/14/)
      .waitFor()
  })

  test('the browser’s Back does not put another meeting in place of the announced one, and signing out ends the tour', async () => {
    const page = await startTour(/边境村|border village/i, true)
    let heading = await waitForStep(page)
    for (let step = 1; step < 5; step += 1) {
      await page.keyboard.press('Enter')
      heading = await waitForStep(page, heading)
    }
    const meetingUrl = page.url()
    await page.goBack()
    await guideOf(page)
      .getByText(/^(返回本步|Return)$/)
      .click()
    expect(await waitForStep(page)).toBe(heading)
    expect(page.url()).toBe(meetingUrl)

    await navigateInApp(page, '/me')
    await page.getByRole('button', { name: /^(退出登录|Sign out)$/ }).click()
    await guideOf(page).waitFor({ state: 'detached' })
    expect(await page.evaluate(() => localStorage.getItem('yigongli.tour'))).toBeNull()
  })
})
