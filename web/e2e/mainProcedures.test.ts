/** Runs the main procedure of each system from start to end. Each user takes the step from their task list. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import { addDays, dayOf } from '#rules'
import { catchUp, setClock, sql, transact } from '#platform'
import { runJobToEnd } from '../../server/test/harness/passTime.ts'
import {
  type TestSite,
  checkPage as lookedAt,
  createTestSite,
  showAllTasks,
  goToConsolePage,
  waitForLoaded,
  syncClock,
} from './testSite.ts'
import { type FormAnswers, fillForm } from './fillForm.ts'
import { addField } from './daily-work/forms.ts'
import { callApi } from './phone.ts'

let site: TestSite
const consolePages = new Map<string, Page>()
beforeAll(async () => {
  site = await createTestSite()
})
// Frees the phones for the next test. The consoles stay open, because sign-ins are rate-limited.
afterEach(async () => {
  const consoles = [...consolePages.values()].map((page) => page.context())
  for (const device of site.browser.contexts()) if (!consoles.includes(device)) await device.close()
})
afterAll(() => site.close())

const inDays = (n: number) => addDays(dayOf(new Date()), n)

/** Runs the nightly job for case deadlines only. A full day of all jobs takes about 15 seconds. */
const processDeadlines = () => runJobToEnd(site.app, 'cases.keepTime')

/** Advances the clock by `days`, and waits for deadlines and follow-up jobs to be processed. */
async function advanceDays(days: number): Promise<void> {
  setClock(new Date(`${inDays(days)}T09:00:00+08:00`))
  await Promise.all([...consolePages.values()].map((page) => syncClock(page.context())))
  await processDeadlines()
  await catchUp(site.app.jobsPool, site.app.projections)
  const following = sql`select from graphile_worker.jobs where task_identifier = 'cases.follow'`
  await expect.poll(() => transact(site.app.jobsPool, (ctx) => ctx.query(following))).toEqual([])
}

/** Backdates one person's cases of one procedure by `days`, then processes deadlines. */
async function backdateCases(days: number, procedure: string, name: string): Promise<void> {
  await transact(site.app.jobsPool, async (ctx) => {
    const about = sql`select c.case_id from cases.concerned c join cases.case k on k.id = c.case_id where k.procedure = ${procedure} and c.name = ${name}`
    await ctx.query(sql`update cases.entry set on_day = on_day - ${days}::int where case_id in (${about})`)
    await ctx.query(sql`update cases.case set look_on = platform.today() where id in (${about}) and closed_on is null`)
  })
  await processDeadlines()
}

const checkFormPage = (page: Page, name: string) => lookedAt(page, `first-${name}`)

/** Loads a path on the user's console, which is reused across tests. */
async function openConsole(who: string, path = ''): Promise<Page> {
  await consolePages.get(who)?.goto(`${site.url}/console${path}`)
  const page = consolePages.get(who) ?? (await site.openAs(who, `/console${path}`, { size: 'console' }))
  consolePages.set(who, page)
  return page
}

/**
 * Opens a user's task from 工作台 and takes a step. Tasks of one kind may be grouped into one row.
 * @param kind the task's label on 工作台
 */
async function takeStep(who: string, kind: string | RegExp, what: string, step: string, answers?: FormAnswers): Promise<Page> {
  const page = await openConsole(who)
  const lines = (await showAllTasks(page)).getByRole('listitem').filter({ hasText: kind })
  await lines.first().waitFor()
  const own = lines.filter({ hasText: what })
  const waiting = ((await own.count()) > 0 ? own : lines).first()
  await waiting.getByRole('link').first().click()
  const record = page.locator('.beside-record')
  await waitForLoaded(page)
  if ((await record.count()) === 0) await page.getByRole('row').filter({ hasText: what }).first().click()
  await record.getByRole('button', { name: step, exact: true }).click()
  if (answers !== undefined) {
    const form = record.locator('form').first()
    await fillForm(form, answers)
    await form.getByRole('button', { name: step, exact: true }).click()
  }
  await page.getByText(`操作成功：${step}`).waitFor()
  return page
}

/** Signs in on a phone and goes from the home page to the list of all tasks. */
async function openTasksOnPhone(who: string): Promise<Page> {
  const phone = await site.openAs(who, '/')
  await phone.getByRole('region', { name: '待办事项' }).getByRole('link', { name: /^全部/ }).click()
  await phone.getByRole('heading', { name: '待办事项', level: 1 }).waitFor()
  return phone
}

/**
 * Like `takeStep`, but on a phone and for a step without a form.
 * @param name prefix of the screenshots
 */
async function takeStepOnPhone(who: string, what: string, step: string, name: string): Promise<Page> {
  const phone = await openTasksOnPhone(who)
  const card = phone.getByRole('article').filter({ hasText: what })
  await card.waitFor()
  await checkFormPage(phone, `${name}-tasks`)
  await card.getByRole('link').click()
  await phone.getByRole('button', { name: step, exact: true }).click()
  await phone.locator('.time-line li').first().getByText(step, { exact: true }).waitFor()
  expect(await phone.locator('.time-line small').first().innerText(), 'the time of day').toMatch(/\d\d:\d\d/)
  await checkFormPage(phone, `${name}-on-a-phone`)
  return phone
}

/** Submits a new case from the page of its work area. */
async function submitCase(who: string, path: string, answers: FormAnswers): Promise<Page> {
  const page = await openConsole(who, path)
  await waitForLoaded(page)
  const form = page.locator('.beside-record form').first()
  await form.waitFor()
  await fillForm(form, answers)
  await form.locator('button[type=submit]').click()
  // A personal case belongs to the user and does not appear in the organisation's list.
  await page.locator('.beside-record .time-line, .class-heading').or(page.getByText('提交成功')).first().waitFor()
  return page
}

/** Opens a published item from one of the phone's lists. */
async function openNewsItem(phone: Page, title: string, list = '/news/notices'): Promise<void> {
  await phone.goto(`${site.url}${list}`)
  await phone.getByRole('link', { name: new RegExp(title) }).click()
  await phone.getByRole('heading', { name: title }).waitFor()
}

// Regression: demo accounts are created after demo cases, so 白云芬 was asked to review her own article.
test('no demo user is asked to review or take over their own case', async () => {
  const tasks = await transact(site.app.jobsPool, (ctx) =>
    ctx.query(sql`
      select a.name, k.procedure, a.id = any(t.hands) as apart from cases.turn t join cases.case k on k.county = t.county and k.id = t.case_id
      join cases.entry e on e.case_id = k.id and e.place = 1 join platform.account a on a.id = e.account_id
      where t.done_on is null and (k.procedure, k.state) in (('article', 'FIRST'), ('handover', 'HANDED_OVER'), ('shift-swap', 'ASKED')) order by 2`),
  )
  expect(tasks).toEqual([
    { name: '白云芬', procedure: 'article', apart: true },
    { name: '罗小琴', procedure: 'handover', apart: true },
    { name: '李建明', procedure: 'shift-swap', apart: true },
  ])
})

test('the demo has cases of each listed procedure in at least three counties', async () => {
  const found = await transact(site.app.jobsPool, (ctx) =>
    ctx.query(sql<{ procedure: string; counties: number }>`
      select procedure, count(distinct county) filter (where county not like '%00')::int as counties from cases.case group by 1`),
  )
  const counties = new Map(found.map((each) => [each.procedure, each.counties]))
  const rows = `article disclosure open-question film training-need training-class enrolment visit talent figure
    info-request info-answer info-objection`.split(/\s+/)
  expect(rows.filter((code) => (counties.get(code) ?? 0) < 3)).toEqual([])
  expect(counties.has('talent-objection'), 'objections always go to the province').toBe(true)
})

test('资讯: an article is written, reviewed by three others, published and recalled', { timeout: 480_000 }, async () => {
  const title = '草果收购价每公斤涨了两元'
  // The address of the former plain form leads to the editor.
  const writer = await openConsole('白云芬', '/making?kind=article&new=yes')
  await writer.getByRole('textbox', { name: '正文' }).fill('合作社今天起按新价收购，赶集天在村口过秤。带上身份证，当场付款，不打白条。')
  await writer.getByLabel('标题', { exact: true }).fill(title)
  await writer.getByLabel('栏目', { exact: true }).selectOption({ label: '便民提示' })
  await writer.getByRole('button', { name: '提交审核' }).click()
  await writer.locator('.beside-record .time-line').waitFor()
  await checkFormPage(writer, 'article')
  const passes = { 审校意见: ['通过（导向、事实、保密、隐私、文字均无问题）'] }
  await takeStep('李阿普', '资讯', title, '初审初校', passes)
  await takeStep('周丽萍', '资讯：待复审', title, '复审复校', passes)
  await takeStep('杨志强', '资讯：待终审', title, '终审终校', passes)
  const phone = await site.open('/')
  await openNewsItem(phone, title, '/news')
  await checkFormPage(phone, 'news')
  // The column filter works by keyboard and is restored when the user goes back from an article.
  await phone.goto(`${site.url}/news`)
  await phone.getByRole('button', { name: '便民提示' }).press('Space')
  await checkFormPage(phone, 'news-column')
  const listed = () => phone.locator('.feed-list a').allTextContents()
  const serviceTips = await listed()
  await phone.getByRole('link', { name: title }).click()
  await phone.getByRole('heading', { name: title }).waitFor()
  await phone.goBack()
  await phone.getByRole('button', { name: '便民提示', pressed: true }).waitFor()
  await expect.poll(listed).toEqual(serviceTips)
  await phone.getByRole('link', { name: title }).click()
  await phone.getByRole('heading', { name: title }).waitFor()
  const desk = await openConsole('李阿普', '/making?kind=article')
  await desk.getByRole('row').filter({ hasText: title }).click()
  const record = desk.locator('.beside-record')
  await record.getByRole('button', { name: '撤下', exact: true }).click()
  await fillForm(record.locator('form').first(), { 撤下原因: '价格写错了', 修改后重新发布: ['否'] })
  await record.locator('form').first().getByRole('button', { name: '撤下', exact: true }).click()
  await desk.getByText('操作成功：撤下').waitFor()
  await phone.reload()
  await phone.getByText('内容已撤下').waitFor()
  expect(await phone.getByRole('heading', { name: title }).count()).toBe(0)
})

test("党务村务财务公开: the village publishes a disclosure and publicly answers a resident's question", { timeout: 480_000 }, async () => {
  const title = '水管修好了，花了多少'
  await submitCase('白云芬', '/disclosures?kind=disclosure&new=yes', {
    标题: title,
    类别: ['村（居）务'],
    内容: '水管换了三百米，材料是镇里给的，误工每人每天一百二十元，一共九个工。',
    公布单位: '隔界村村民委员会',
    监督委员会审核人: '监督委员会三人都看过',
    公开截止日期: inDays(90),
  })
  await checkFormPage(await takeStep('李阿普', '财务公开', title, '审核通过并公开', { 已通过保密和隐私审查: ['是'] }), 'disclosure')
  const phone = await site.openAs('李阿香', '/')
  await openNewsItem(phone, title, '/news/disclosures')
  await phone.getByRole('link', { name: '对公开内容有疑问，可在线提问' }).click()
  await phone.getByLabel('问题描述').fill('误工是哪几个人？')
  await checkFormPage(phone, 'question')
  await phone.locator('.foot button').click()
  await phone.getByText('当前由隔界村党支部办理').waitFor()
  // Type one character at a time. The phone form must not advance after the first character.
  const village = await openTasksOnPhone('白云芬')
  await village.getByRole('article').filter({ hasText: '公开事项咨询' }).getByRole('link').click()
  await village.getByRole('link', { name: '答复', exact: true }).click()
  await village.getByLabel('答复内容').pressSequentially('名单贴在村委会，九个人都签了字。')
  await checkFormPage(village, 'answer')
  await village.locator('.foot button').click()
  await village.getByRole('radio', { name: '否' }).check()
  await village.locator('.foot button').click()
  await village.locator('.foot button').click()
  await village.getByRole('heading', { name: /^已答复/ }).waitFor()
  await openNewsItem(phone, title, '/news/disclosures')
  await phone.getByText('名单贴在村委会').waitFor()
  expect(await phone.getByText('李阿香').count(), 'the name of the questioner is hidden').toBe(0)
})

test('指挥调度: a case that a program opened is graded, handled on site, closed and reviewed', { timeout: 480_000 }, async () => {
  const what = '进村的路边塌方，压住一辆三轮车'
  const answers = { what, where: '隔界村三组路口', kind: 'NATURAL', source: 'CALL', level: 'IV' }
  const desk = await openConsole('罗小琴')
  const path = `/organisations/${agencyId('532530102000')}/cases/${crypto.randomUUID()}`
  await callApi(desk, 'PUT', path, { procedure: 'event', version: 1, answers })
  await desk.goto(`${site.url}/console/incidents`)
  await desk.getByRole('row').filter({ hasText: what }).click()
  await desk.getByRole('link', { name: /前往办理/ }).click()
  await desk.locator('.beside-record .time-line').waitFor()
  await takeStep('杨晓东', '待县级定级指派', what, '定级指派', {
    预计期限: '今天天黑前',
    牵头单位: '金平县民政局',
    处置任务: '先救人，再清石头。',
  })
  const county = await takeStep('杨晓东', '待上报', what, '登记上报情况', { 上报时间及单位: '17:05 电话报告州总值班室' })
  expect(new URL(county.url()).pathname).toBe('/console/governing')
  await takeStepOnPhone('杨丽红', what, '确认到场', 'event')
  await takeStep('杨丽红', '现场处置中', what, '提交处置结果', { 处置结果: '人送到卫生院了，没有大碍，路清开了。' })
  await takeStep('杨晓东', '待县级确认', what, '解除响应', { 终报时间及单位: '18:40 电话报告州总值班室' })
  const over = await takeStep('杨晓东', '待复盘', what, '复盘', {
    经过和原因: '连下三天雨',
    经验教训: '发现得早',
    改进措施: '雨天封路，镇里下月底前装好栏杆',
    总结报送时间及单位: '书面报州政府办公室',
  })
  await over.locator('.beside-record').getByText('已复盘').first().waitFor()
})

test('报表任务下发: an information request is approved, then stopped after a branch objects', { timeout: 480_000 }, async () => {
  const rest = '每个支部报一张展板照片'
  // The address of the former free-text request leads to the form designer.
  const desk = await openConsole('杨志强', '/figures?kind=info-request&new=yes')
  await desk.getByRole('button', { name: '创建空白表单' }).click()
  await desk.getByLabel('表单名称').fill(rest)
  await addField(desk, '图片', '展板')
  await desk.getByRole('button', { name: '发布表单' }).click()
  await desk.getByLabel('报送层级').selectOption({ label: '党支部' })
  await desk.getByLabel('报送频次').selectOption({ label: '每月' })
  await fillForm(desk.getByRole('dialog'), { 依据和用途: '年底汇报用', 首次报送期限: inDays(10), 停报日期: inDays(180), 单次用时: '30' })
  await desk.getByRole('button', { name: '提交审核' }).click()
  await desk.getByRole('link', { name: '查看审核详情' }).click()
  await desk.locator('.beside-record .time-line').waitFor()
  await checkFormPage(desk, 'burden')
  await takeStep('王海燕', '报表任务下发', rest, '同意下发')
  const phone = await openTasksOnPhone('白云芬')
  await phone.getByRole('article').filter({ hasText: rest }).scrollIntoViewIfNeeded()
  await checkFormPage(phone, 'burden-owed')
  await openNewsItem(phone, rest)
  await checkFormPage(phone, 'burden-on-a-phone')
  await phone.getByRole('link', { name: '减负问题反映' }).click()
  await phone.getByRole('radio', { name: '平台已有数据' }).check()
  await phone.locator('.foot button').click()
  await phone.getByLabel('说明', { exact: true }).fill('活动照片都在会议记录里。')
  await phone.locator('.foot button').click()
  await phone.getByRole('radio', { name: '否' }).check()
  await phone.locator('.foot button').click()
  await phone.locator('.foot button').click()
  await phone.getByText('当前由金平县委办理').waitFor()
  await takeStep('杨志强', '减负问题反映', rest, '采纳并停报')
  await phone.getByRole('heading', { name: '已采纳并停报' }).waitFor()
  await phone.goto(`${site.url}/news/notices`)
  await waitForLoaded(phone)
  expect(await phone.getByText(rest).count(), 'the stopped request is not listed').toBe(0)
})

test("培训: a class is announced, a branch enrols members, and an attendee's hours are recorded", { timeout: 480_000 }, async () => {
  const [need, subject] = ['老人不会用手机，我们也讲不清', '怎么用手机帮老人办事']
  await submitCase('白云芬', '/classes?kind=training-need&new=yes', { 培训内容: need, 预计人数: '6' })
  const desk = await submitCase('周丽萍', '/classes?kind=training-class&new=yes', {
    培训班名称: subject,
    培训对象: '在村里办事的党员',
    开班日期: inDays(0),
    结束日期: inDays(0),
    学时: '8',
    名额: '20',
    培训地点: '党员活动室',
  })
  await checkFormPage(desk, 'class')
  await takeStep('周丽萍', /培训需求.*：待答复/, need, '通知报名', { 培训班: subject })
  const branch = await openConsole('李阿普', '/news')
  await branch.getByRole('row').filter({ hasText: subject }).click()
  await branch.getByRole('button', { name: '培训报名' }).click()
  await branch.locator('.beside-record form').getByText(subject).filter({ visible: true }).first().waitFor()
  await waitForLoaded(branch)
  const form = branch.locator('.beside-record form').first()
  await fillForm(form, { 参训人员: '盘文亮' })
  await form.locator('button[type=submit]').click()
  await branch.locator('.beside-record .time-line').waitFor()
  await branch.getByRole('button', { name: '复制新建' }).click()
  await fillForm(form, { 参训人员: '刀玉香' })
  await form.locator('button[type=submit]').click()
  await branch.locator('.beside-record .time-line').waitFor()
  expect(await branch.getByRole('row').filter({ hasText: subject }).allInnerTexts(), 'the class is not chosen again').toEqual([
    expect.stringContaining('刀玉香'),
    expect.stringContaining('盘文亮'),
  ])
  await takeStep('白云芬', /培训需求.*：待报名/, need, '确认完成报名')
  await takeStep('周丽萍', /培训报名.*：待审核/, '盘文亮', '审核通过')
  const phone = await site.openAs('盘文亮', '/')
  await openNewsItem(phone, subject)
  await checkFormPage(phone, 'class-on-a-phone')
  await phone.context().close()
  await advanceDays(1)
  await takeStep('周丽萍', '待登记考勤', '盘文亮', '登记参训', {})
  const holder = consolePages.get('周丽萍') ?? expect.unreachable()
  await holder.locator('.beside-record').getByText('已参训（已计学时）').first().waitFor()
  // Long enough for the period in working days to end, also across a public holiday.
  await backdateCases(20, 'enrolment', '盘文亮')
  await holder.reload()
  await holder.locator('.beside-record').getByText('培训证明', { exact: true }).waitFor()
})

test('预约参观: a resident books a visit on a phone and the hall assigns a guide', { timeout: 480_000 }, async () => {
  const visitor = await site.open('/halls')
  await visitor.getByRole('link', { name: /省党建展示体验中心/ }).click()
  await visitor.getByRole('link', { name: /马背上的文件袋/ }).waitFor()
  await checkFormPage(visitor, 'hall')
  await visitor.getByRole('link', { name: /马背上的文件袋/ }).click()
  await visitor.getByText('袋子是后来照原样缝的').waitFor()
  await checkFormPage(visitor, 'exhibit')
  const desk = await openConsole('王海燕')
  await goToConsolePage(desk, '展品管理')
  await desk.getByRole('row').filter({ hasText: '马背上的文件袋' }).click()
  await desk.getByRole('img', { name: /参观二维码/ }).waitFor()
  await checkFormPage(desk, 'exhibit-code')
  const phone = await site.openAs('李阿香', '/services/visit/apply')
  const next = () => phone.locator('.foot button').click()
  await phone.getByLabel('参观团体').fill('金水河小学三年级')
  await next()
  await phone.locator('.row-button').first().click()
  await next()
  // The hall is closed on Mondays.
  const daysAhead = new Date(inDays(1)).getUTCDay() === 1 ? 2 : 1
  await phone.getByLabel('参观日期').fill(inDays(daysAhead))
  await next()
  await phone.getByRole('radio', { name: '上午' }).check()
  await next()
  await phone.getByLabel('参观人数').fill('32')
  await next()
  await phone.getByRole('radio', { name: '汉语' }).check()
  await next()
  await phone.getByRole('radio', { name: '否' }).check()
  await next()
  await phone.getByLabel('领队及电话').fill('罗老师 13800000000')
  await next()
  await checkFormPage(phone, 'visit')
  await next()
  await phone.getByText(/^当前由/).waitFor()
  const answers = { 讲解员: '段晓梅', 集合地点和电话: '正门，0871-65100000' }
  await checkFormPage(await takeStep('王海燕', '展厅预约', '金水河小学三年级', '确认预约', answers), 'visit-at-the-hall')
  await phone.getByRole('heading', { name: '已预约' }).waitFor()
  await checkFormPage(phone, 'visit-agreed')
  await phone.getByRole('region', { name: '当前环节' }).getByText('正门，0871-65100000').waitFor()
  expect(await phone.getByText(/^当前由/).count(), 'no step is pending').toBe(0)
  // The server refuses to record a visit before its booked day.
  await advanceDays(daysAhead)
  await takeStep('王海燕', '已预约', '金水河小学三年级', '登记参观人数', { 实到人数: '30' })
  await syncClock(phone.context())
  await phone.reload()
  await phone.getByRole('heading', { name: '已参观（可留言）' }).waitFor()
})

test('制播: a film is published after three reviews and an independent rights check', { timeout: 480_000 }, async () => {
  const title = '火塘边的党小组会'
  const maker = await submitCase('白云芬', '/films?kind=film&new=yes', {
    片名: title,
    类别: ['案例'],
    语言: ['汉语'],
    内容简介: '一次小组会从头到尾，给不常开会的党小组看。',
  })
  await checkFormPage(maker, 'film')
  await takeStep('李阿普', '党员教育片：选题待审批', title, '同意选题', { 交片日期: inDays(20) })
  await takeStep('白云芬', '党员教育片：采编中', title, '提交成片', { 片长: '12', 片源: '介质 GJ-01', 发布范围: ['所有人'] })
  const passes = { 审校意见: ['通过（导向、事实、保密、隐私、文字均无问题）'] }
  await takeStep('李阿普', '党员教育片：待初审', title, '初审初校', passes)
  await takeStep('周丽萍', '党员教育片：待复审', title, '复审复校', passes)
  await takeStep('杨志强', '党员教育片：待终审', title, '终审终校', passes)
  await takeStep('李阿普', '党员教育片：待核验授权', title, '核对授权并发布', {
    版权方: '隔界村党支部',
    授权书编号: '自有',
    授权有效期至: inDays(300),
    肖像均已授权: ['是'],
  })
  const phone = await site.open('/')
  await openNewsItem(phone, title, '/films')
  expect(await phone.getByText('自有').count(), 'the licence is not public').toBe(0)
  await checkFormPage(phone, 'film-on-a-phone')
})

test("数据纠错: the township disputes a village's figure and the recorder corrects the record", { timeout: 480_000 }, async () => {
  const figure = '去年第四季度党员大会，写着0场'
  const desk = await submitCase('周丽萍', '/corrections?kind=figure&new=yes', {
    数据所属单位: '隔界村党支部',
    指标及当前数值: figure,
    正确数值及依据: '1场，我去参加了',
  })
  await checkFormPage(desk, 'figure')
  await takeStep('白云芬', '数据纠错', figure, '登记更正', { 更正内容: '这个月主题党日的记录确认了' })
  const phone = await site.openAs('周丽萍', '/services')
  await phone.getByRole('link', { name: /数据纠错.*已更正/ }).click()
  await phone.getByRole('heading', { name: '已更正' }).waitFor()
  await expect.poll(() => phone.getByText('这个月主题党日的记录确认了').count()).toBeGreaterThan(0)
  await checkFormPage(phone, 'figure-on-a-phone')
})

test('值班: a shift is handed over, and a colleague takes a shift through a swap', { timeout: 480_000 }, async () => {
  const left = '明早八点再看一次水位'
  const desk = await submitCase('罗小琴', '/handovers?kind=handover&new=yes', { 值班情况: '金水河涨了三十厘米', 未完成事项: left })
  await checkFormPage(desk, 'handover')
  const phone = await takeStepOnPhone('李建明', left, '接班', 'handover')
  await phone.goto(`${site.url}/desk`)
  await phone.getByRole('link', { name: '事件调度', exact: true }).waitFor()
  await phone.getByRole('link', { name: '值班表' }).click()
  await phone
    .getByText(/夜班：李建明/)
    .first()
    .waitFor()
  await desk.keyboard.press('Control+k')
  await desk.getByRole('dialog').getByRole('combobox').fill('值班')
  await desk.getByRole('option', { name: /^交接班/ }).waitFor()
  await desk.getByRole('option', { name: /^值班表/ }).click()
  await desk
    .getByRole('button', { name: /班：(李建明|罗小琴)/ })
    .first()
    .waitFor()
  const swapRequest = '我替你值周日'
  const shift = await transact(site.app.jobsPool, (ctx) =>
    ctx.get(sql<{ name: string; day: string }>`
        select name, until_on - 1 as day from registers.entry where register = 'shifts' and answers ->> 'who' = '罗小琴' order by until_on desc limit 1`),
  )
  await submitCase('罗小琴', '/handovers?kind=shift-swap&new=yes', {
    班次: shift.name,
    值班日期: shift.day,
    换班意向: swapRequest,
  })
  await takeStep('赵国华', '换班申请：待负责人审批', swapRequest, '同意换班')
  const taken = await takeStep('李建明', '待替班', swapRequest, '确认替班')
  await expect.poll(() => taken.locator('.beside-record').getByText('已换班').count()).toBeGreaterThan(0)
  // The demo's handover is overdue, because earlier tests advanced the clock.
  await taken.goto(`${site.url}/console`)
  await taken
    .getByRole('listitem')
    .filter({ hasText: '巡边队' })
    .getByText(/已超(期|时)/)
    .waitFor()
  await checkFormPage(taken, 'overdue')
})

test('人才: an application from a phone is recommended, checked, selected, announced and awarded', { timeout: 600_000 }, async () => {
  const line = '李阿香，金水河村康复员'
  const phone = await site.openAs('李阿香', '/services/talent/apply')
  const next = () => phone.locator('.foot button').click()
  await phone.getByLabel('居住地').fill('金水河村')
  await phone
    .getByRole('list', { name: '搜索结果' })
    .getByRole('button', { name: /^金水河村/ })
    .click()
  await next()
  await phone.getByLabel('姓名').fill('李阿香')
  await phone.getByLabel('身份证号').fill('530000190001010010')
  await next()
  await phone.getByText('含党校、工会、妇联等单位').waitFor()
  await phone.getByRole('radio', { name: '否' }).check()
  await next()
  await phone.getByRole('radio', { name: '首席技师' }).check()
  await next()
  await phone.getByLabel('公示内容').fill(line)
  await next()
  await phone.getByText('请选择其主管部门').waitFor()
  await phone.getByRole('searchbox').fill('金平县残疾人联合会')
  await phone.locator('.row-button', { hasText: '金平县残疾人联合会' }).click()
  await next()
  await phone.getByLabel('主要业绩').fill('三年给四十名残疾人做了上门康复')
  await next()
  await next()
  await next()
  await checkFormPage(phone, 'talent')
  await next()
  await phone.getByText('当前由金平县残疾人联合会办理').waitFor()
  const kind = '兴滇英才'
  await takeStep('普建民', kind, line, '推荐', { 推荐意见: '属实，乡亲们都找她', 署名推荐: ['否'] })
  await takeStep('钱晓敏', kind, line, '审查通过')
  await takeStep('孙国良', kind, line, '审查通过并报省级')
  await takeStep('周文', kind, line, '评审通过')
  await checkFormPage(await takeStep('和志明', kind, line, '审核通过并公示'), 'talent-reviewed')
  await openNewsItem(phone, line)
  await backdateCases(12, 'talent', '李阿香')
  await takeStep('和志明', kind, line, '审定入选', { 审定日期及文号: '12月30日，云人才〔2026〕8号' })
  const signed = await takeStep('普建民', '待签协议', line, '确认签约')
  await expect.poll(() => signed.locator('.beside-record').getByText('已入选，支持中').count()).toBeGreaterThan(0)
  await backdateCases(370, 'talent', '李阿香')
  await takeStep('普建民', '待报送年度情况', line, '报送年度情况', { 年度情况: '又带出两名康复员，还在村里' })
})
