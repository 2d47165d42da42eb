/** A course that is finished offline, a class from its need to certificate and ledger, and a kiosk tour without a network. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import type { Hall } from '#contract/education/exhibition'
import type { QuizQuestion } from '#contract/party-life/quiz'
import type { Part } from '#contract/party-life/study'
import { demoId } from '#modules/directory/organisations'
import { setClock, sql, transact } from '#platform'
import { addDays, dayOf } from '#rules'
import { fillForm } from './fillForm.ts'
import { checkPage, createTestSite, goToConsolePage, type TestSite } from './testSite.ts'

let site: TestSite
const day = addDays(dayOf(new Date()), 1)
const setTime = (time: string) => setClock(new Date(`${day}T${time}:00+08:00`))

beforeAll(async () => {
  site = await createTestSite()
  setTime('08:30')
})
afterEach(() => site.closePages())
afterAll(() => site.close())

const query = <Row>(statement: ReturnType<typeof sql<Row>>) => transact(site.app.jobsPool, (ctx) => ctx.query(statement))
const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click()
const follow = (page: Page, name: string | RegExp) => page.getByRole('link', { name }).first().click()

async function goOffline(page: Page): Promise<void> {
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  await page.context().setOffline(true)
  await page.reload()
}

async function answerQuiz(page: Page, questions: readonly QuizQuestion[]): Promise<void> {
  for (const { type, key } of questions) {
    const inputs = page.locator('.question input')
    for (const [n, answer] of key.entries())
      await (type === 'FILL_IN' ? inputs.nth(n).fill(answer.replace(/\|.*/, '')) : inputs.nth(answer.charCodeAt(0) - 65).check())
    await press(page, '确认答案')
    await page.getByText('回答正确').waitFor()
    await press(page, /下一题|查看结果/)
  }
}

test('a course with a film, a PDF and a quiz is finished offline, and reaches the ledger once', async () => {
  const title = '三会一课怎么开'
  const packId = demoId('pack', title)
  const [pack] = await query(sql<{ parts: Part[] }>`select parts from study.pack where id = ${packId}`)
  const page = await site.openAs('盘文亮', '/study', { offline: true })
  await checkPage(page, 'mobile-study-home')
  await follow(page, title)
  await press(page, /^下载（/)
  await press(page, /^立即下载/)
  await page.getByRole('button', { name: `从手机删除${title}` }).waitFor()
  await goOffline(page)
  await follow(page, '要点讲解')
  await page.getByRole('img', { name: title }).waitFor()
  await checkPage(page, 'mobile-course-article')
  await press(page, '学完本节，下一节')
  await expect.poll(() => page.locator('video').evaluate((video: HTMLVideoElement) => video.duration)).toBeGreaterThan(1)
  await press(page, '学完本节，下一节')
  await page.locator('.zoomable img').waitFor()
  await checkPage(page, 'mobile-course-document')
  await press(page, '学完本节，下一节')
  await page.locator('.question').waitFor()
  await checkPage(page, 'mobile-course-quiz')
  await answerQuiz(page, pack?.parts.at(-1)?.questions ?? [])
  await press(page, '测验通过，返回课程')
  await page.reload()
  await page.getByText('联网后自动上传').waitFor()
  await checkPage(page, 'mobile-course-offline')
  const completions = () => query(sql`select minutes from study.completion where pack_id = ${packId}`)
  expect(await completions()).toEqual([])

  await page.context().setOffline(false)
  await expect.poll(completions).toEqual([{ minutes: 15 }])
  await page.goto(`${site.url}/study/ledger`)
  // 15 minutes, plus a course of last week unless that week lies in the previous year.
  await page.getByRole('heading', { name: /^网络学习（0\.[24] 学时/ }).waitFor()
  await checkPage(page, 'mobile-ledger-online')
})

const className = '边境村党员培训班'
const questions = `1. 边境村的党员大会多久召开一次？
A. 每月  B. 每季度  C. 每年
答案：Ｂ
2. 边境村党员的预备期是多久？
A. 一年  B. 两年
答案：a`

async function importQuestions(page: Page): Promise<void> {
  await goToConsolePage(page, '题库')
  await press(page, '导入考试题')
  await page.getByLabel('或粘贴试题文本').fill(questions)
  await press(page, '识别试题')
  await page
    .getByRole('region', { name: /对应|匹配/ })
    .locator('.ant-btn-primary')
    .click()
  await press(page, '确认导入（2 行）')
  await page
    .getByRole('row', { name: /边境村党员的预备期是多久/ })
    .first()
    .waitFor()
  await checkPage(page, 'console-question-bank')
}

async function planAndOpenClass(page: Page): Promise<void> {
  const pane = page.locator('.beside-record')
  await goToConsolePage(page, '培训计划')
  await press(page, '按台账统计需求')
  await page.getByRole('button', { name: /^党员学时未达标 [1-9]/ }).waitFor()
  await press(page, '添加计划班次')
  await pane.getByLabel('班次名称').fill(className)
  await pane.getByLabel('针对需求').selectOption({ label: '党员学时未达标' })
  await pane.getByLabel('学时', { exact: true }).fill('8')
  await press(page, '按需求分配名额')
  await checkPage(page, 'console-training-plan')
  await press(page, '保存')
  await page.getByRole('row', { name: className }).click()
  await press(page, '按计划开班')
  await fillForm(pane.locator('form'), { 培训对象: '学时未达标的党员', 开班日期: day, 结束日期: day, 培训地点: '党校教室' })
  await pane.locator('button[type=submit]').click()
  await page.getByRole('heading', { name: className }).waitFor()
}

async function prepareClass(page: Page): Promise<void> {
  const pane = page.locator('.beside-record')
  await press(page, '添加学员')
  await pane.getByRole('searchbox').fill('盘文亮')
  await pane.getByRole('checkbox', { name: '选择盘文亮' }).check()
  await press(page, '为所选 1 人报名')
  await pane.getByText('已办理 1 人').waitFor()
  await follow(page, /^学员$/)
  await page.getByRole('row', { name: /盘文亮.*已录取/ }).waitFor()
  await checkPage(page, 'console-class-learners')
  await follow(page, '课表')
  await press(page, '排课')
  await pane.getByLabel('课程名称').fill('怎样开好党员大会')
  await checkPage(page, 'console-class-lesson')
  await press(page, '保存')
  await page.getByRole('row', { name: /09:00.*怎样开好党员大会/ }).waitFor()
  await follow(page, /^考试$/)
  await press(page, '设置考试')
  for (const stem of ['边境村的党员大会多久召开一次？', '边境村党员的预备期是多久？']) {
    await pane.getByRole('combobox', { name: '试题' }).fill(stem)
    await page.getByTitle(stem).click()
  }
  await pane.getByLabel('考试名称').click()
  await checkPage(page, 'console-class-exam-form')
  await press(page, '保存')
  await page.getByRole('row', { name: /盘文亮.*未参加/ }).waitFor()
}

async function checkInAndTakeExam(code: string): Promise<void> {
  const phone = await site.openAs('盘文亮', '/training', { offline: true })
  await follow(phone, className)
  await phone.getByRole('link', { name: '签到' }).waitFor()
  await checkPage(phone, 'mobile-class')
  await goOffline(phone)
  await follow(phone, '签到')
  await phone.getByLabel('签到码').fill(code)
  await press(phone, '签到')
  await phone.getByText('联网后自动上传').waitFor()
  await phone.context().setOffline(false)
  await phone.getByText('已到', { exact: true }).waitFor()

  await press(phone, '开始考试')
  await phone.getByRole('dialog').getByRole('button', { name: '开始考试' }).click()
  await phone.getByLabel(/^[A-D]\. 每季度$/).check()
  await phone.getByText('已答 1 / 2 题，已保存').waitFor()
  await checkPage(phone, 'mobile-exam')
  await phone.context().setOffline(true)
  await phone.getByLabel(/^[A-D]\. 一年$/).check()
  await phone.reload()
  await expect.poll(() => phone.locator('.question input:checked').count()).toBe(2)
  await phone.context().setOffline(false)
  await phone.clock.setFixedTime(Date.now() - 3_600_000)
  await phone.reload()
  await phone
    .getByRole('timer')
    .filter({ hasText: /剩余时间 4[0-4]:/ })
    .waitFor()
  await press(phone, '交卷')
  await press(phone, '确认交卷')
  await phone.getByText('10 分（满分 10），合格').waitFor()
}

test('a class goes from a computed need to a certificate and the ledger', async () => {
  const desk = await site.openAs('周丽萍', '/console', { size: 'console' })
  await importQuestions(desk)
  await planAndOpenClass(desk)
  await prepareClass(desk)
  await follow(desk, '签到')
  await checkInAndTakeExam(await desk.locator('.check-in-code b').innerText())
  await desk.getByText('应到 1 人，已到 1 人').waitFor()
  await checkPage(desk, 'console-class-attendance')

  const address = desk.url().replace('tab=attendance', 'tab=certificates')
  await site.closePages()
  setTime('18:00')
  const evening = await site.openAs('周丽萍', address, { size: 'console' })
  await press(evening, '为 1 人办理结业')
  await press(evening, '确认结业')
  await evening.getByText('已办理 1 人').waitFor()
  await checkPage(evening, 'console-class-certificates')
  const phone = await site.openAs('盘文亮', '/training')
  await follow(phone, className)
  await follow(phone, '查看结业证书')
  await phone.getByText('结业证书').first().waitFor()
  await checkPage(phone, 'mobile-class-certificate')
  await phone.goto(`${site.url}/study/ledger`)
  await expect
    .poll(() => phone.getByRole('listitem').filter({ hasText: className }).allInnerTexts())
    .toEqual([expect.stringContaining('480')])
})

test('an organiser sets a resit after the exam has closed', async () => {
  await site.closePages()
  setTime('23:10')
  const desk = await site.openAs('周丽萍', '/console/training', { size: 'console' })
  await desk.getByRole('row').filter({ hasText: className }).click()
  await follow(desk, /^考试$/)
  await press(desk, '安排补考')
  await expect.poll(() => desk.getByLabel('可考次数').inputValue()).toBe('1')
  await checkPage(desk, 'console-class-resit-form')
  await press(desk, '保存')
  await desk.getByText('补考', { exact: true }).waitFor()
  await checkPage(desk, 'console-class-resit')
})

test('a kiosk follows its guide, shows every exhibit without a network, and returns to its start when idle', async () => {
  const visitor = await site.open('/exhibition')
  await checkPage(visitor, 'exhibition-list')
  await follow(visitor, '边境村寨展')
  await visitor.locator('.hall-tiles button').first().waitFor()
  await checkPage(visitor, 'exhibition-hall-phone')
  const hallId = visitor.url().split('/').at(-1)
  const hall = (await (await visitor.request.get(`${site.url}/api/halls/${hallId}`)).json()) as Hall

  const kiosk = await site.open(`/exhibition/kiosk/${hallId}`, { size: 'screen', offline: true }, (context) => context.clock.install())
  const code = (await kiosk.getByText('导览码').innerText()).slice(-6)
  await checkPage(kiosk, 'kiosk-start')
  const guide = await site.openAs('周丽萍', '/guided-tour')
  await guide.getByLabel('展厅', { exact: true }).selectOption({ label: hall.title })
  await guide.getByLabel('导览码').fill(code)
  await press(guide, '守边人的一天')
  await kiosk.getByRole('heading', { name: '守边人的一天' }).waitFor()
  await checkPage(guide, 'mobile-guided-tour')
  await press(guide, '结束导览')
  await kiosk.getByRole('heading', { name: hall.title }).waitFor()

  await goOffline(kiosk)
  await kiosk.getByRole('button', { name: '站在村口看一圈' }).click()
  const view = () => kiosk.locator('canvas[aria-busy=false]').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL())
  await expect.poll(async () => (await view()).length).toBeGreaterThan(30_000)
  const ahead = await view()
  await press(kiosk, '向右')
  await expect.poll(view).not.toBe(ahead)
  await checkPage(kiosk, 'kiosk-panorama')
  await press(kiosk, '下一项')
  await expect.poll(() => kiosk.locator('.zoomable img').evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(100)
  await checkPage(kiosk, 'kiosk-pictures')
  await press(kiosk, '下一项')
  await expect.poll(() => kiosk.locator('video').evaluate((video: HTMLVideoElement) => video.duration)).toBeGreaterThan(1)
  await press(kiosk, '下一项')
  await kiosk.getByText('党员（名）').waitFor()
  await checkPage(kiosk, 'kiosk-figures')
  await press(kiosk, 'English')
  await kiosk.getByText('Guide code').waitFor()
  await kiosk.clock.fastForward('02:01')
  await kiosk.getByText('导览码').waitFor()
  await kiosk.getByRole('heading', { name: hall.title }).waitFor()
})

test('a secretary books a half day for the branch from the calendar', async () => {
  const phone = await site.openAs('白云芬', '/halls')
  await follow(phone, '省党建展示体验中心')
  await press(phone, '下个月')
  await phone.getByRole('button', { name: /闭馆/ }).first().waitFor()
  // One of two days is not a Monday.
  await phone
    .getByRole('button', { name: /^1[56]$/, disabled: false })
    .first()
    .click()
  expect(await phone.getByRole('button', { name: /闭馆/, disabled: true }).count()).toBeGreaterThanOrEqual(4)
  await checkPage(phone, 'mobile-visit-calendar')
  await follow(phone, /1[56]日.*上午/)
  await expect.poll(() => phone.url()).toContain('/services/branch-visit/apply')
  await phone.getByRole('heading', { name: '组织党员参观展厅' }).waitFor()
})
