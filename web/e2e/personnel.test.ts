/** A county's organisation department starts on an empty intranet: it loads its cadres, searches them, and takes a batch to its notice. */
import { randomUUID } from 'node:crypto'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getBatch } from '#contract/intranet/batches'
import { addFact, listCadreFiles } from '#modules/intranet/cadres'
import { seedApplication } from '#modules/intranet/judging'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { buildPages } from '../../server/build.ts'
import { servePages } from '../../server/staticPages.ts'
import { defaultAppointmentAnswers, takeCadreStep } from '../../server/test/drivers/appointments.ts'
import { createPortrait } from '../../server/test/fixtures/approvalForm.ts'
import { buildWorkbook } from '../../server/test/fixtures/workbook.ts'
import { readPdf } from '../../server/test/readers/pdf.ts'
import { editorFile, positionRows, readWord, rosterRows } from '../../server/test/fixtures/personnel.ts'
import { connectDevices, type Devices } from './devices.ts'
import { fillForm } from './fillForm.ts'
import { expectPrintout } from './printout.ts'
import { shareSession } from './signInDevice.ts'
import { checkBothThemes, checkPage, goToConsolePage } from './testSite.ts'

let testApp: TestApp
let devices: Devices
let officer: Person
let desk: Page
let folder: string

const openConsole = (person: Person, path: string): Promise<Page> =>
  devices.open(path, { size: 'console' }, (device) => shareSession(device, devices.url, person))

beforeAll(async () => {
  testApp = await createTestApp(undefined, { zone: 'intranet' })
  await servePages(testApp.app.http, await buildPages('intranet'), 'intranet')
  await testApp.app.startWorker(false)
  devices = await connectDevices(testApp.app.http)
  folder = await mkdtemp(join(tmpdir(), 'yigongli-forms-'))
  officer = await testApp.signIn('PERSONNEL_OFFICER', '甲县委', { name: '陈思远' })
  desk = await openConsole(officer, '/console')
}, 600_000)

afterAll(async () => {
  await devices.close()
  await testApp.close()
  await rm(folder, { recursive: true })
})

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name: new RegExp(`^${name.split('').join(' ?')}`) })
const pane = (page: Page) => page.locator('.beside-record')

/** Downloads a file, and keeps it in test-results/papers for inspection. */
async function download(press: Locator): Promise<Buffer> {
  const [file] = await Promise.all([desk.waitForEvent('download'), press.click()])
  await file.saveAs(join('test-results/papers', file.suggestedFilename()))
  return readFile(await file.path())
}

async function commitImport(): Promise<void> {
  await button(desk, '确认导入').click()
  await desk.getByRole('status').getByText('已导入').waitFor()
}

test('the county is imported from two workbooks and a folder of forms', async () => {
  await goToConsolePage(desk, '人事数据导入')
  for (const [tab, rows] of Object.entries({ 编制职数: positionRows, 干部名册: rosterRows })) {
    await desk.locator('.ant-segmented').getByText(tab).click()
    await desk
      .locator('input[type=file]')
      .setInputFiles({ name: `${tab}.xlsx`, mimeType: 'application/octet-stream', buffer: await buildWorkbook(rows) })
    await desk.getByRole('region', { name: '匹配列' }).locator('.ant-btn-primary').click()
    await commitImport()
  }
  const forms = join(folder, '审计局')
  await mkdir(forms)
  await writeFile(join(forms, '普永祥.lrmx'), editorFile({}, await createPortrait()))
  await writeFile(
    join(forms, '张德贵.lrmx'),
    editorFile({
      XingMing: '张德贵',
      ChuShengNianYue: '197409',
      MinZu: '汉族',
      ShenFenZheng: '',
      XianRenZhiWu: '甲县审计局局长',
      JianLi: '',
    }),
  )
  await writeFile(join(forms, '损坏.lrmx'), editorFile().subarray(0, 200))
  await desk.locator('.ant-segmented').getByText('任免审批表').click()
  await desk.getByLabel('选择文件夹').setInputFiles(forms)
  await desk.getByText('审计局/损坏.lrmx：.lrmx 文件不完整').waitFor()
  await desk.getByRole('row', { name: /更新.*籍贯 — → 云南建水/ }).waitFor()
  await checkPage(desk, 'personnel-import')
  await commitImport()
  expect(await desk.locator('.import-history tbody tr').count()).toBe(3)
})

test('cadres are found by two conditions, compared, and the search is saved', async () => {
  await goToConsolePage(desk, '干部名册')
  await button(desk, '考察和任免').click()
  await desk.getByText('共8人').waitFor()
  await checkBothThemes(desk, 'personnel-roster')
  await button(desk, '组合查询').click()
  await pane(desk).getByLabel('毕业院校').fill('云南大学')
  await pane(desk).getByLabel('职务层次年限下限').fill('1')
  await pane(desk).getByLabel('现任职务', { exact: true }).fill('副局长')
  await pane(desk).getByLabel('查询名称').fill('云大副局长')
  await button(desk, '存为常用查询').click()
  await desk.getByText('共2人').waitFor()
  await pane(desk).getByRole('button', { name: '云大副局长', exact: true }).waitFor()
  await checkPage(desk, 'personnel-search')
  for (const name of ['马丽娟', '普永祥']) await desk.getByLabel(`选择${name}`).check()
  await button(desk, '对比').click()
  await pane(desk)
    .getByRole('row', { name: /民族.*回族.*彝族/ })
    .waitFor()
  await checkPage(desk, 'personnel-comparison')
  await button(desk, '栏目和导出').click()
  expect((await download(button(pane(desk).getByRole('group', { name: '任免审批表' }), 'Word'))).toString('latin1', 0, 2)).toBe('PK')
  await checkPage(desk, 'personnel-export')
})

const moves = { 张德贵: '甲县财政局局长', 刀建华: '勐拉镇党委书记', 杨美芳: '甲县审计局副局长', 杨建国: '' }

test('a simulated change shows before and after, and goes through the meeting to its notice and the new roster', async () => {
  await goToConsolePage(desk, '班子分析')
  await button(desk, '模拟调整').click()
  for (const [n, [name, position]] of Object.entries(moves).entries()) {
    if (n > 0) await button(desk, '添加人员').click()
    await fillForm(desk.getByRole('group', { name: `第${n + 1}人` }), { 调整人员: name, ...(position !== '' && { 拟任职位: position }) })
  }
  await button(desk, '核对').click()
  await desk
    .getByRole('img', { name: /实配: 调整前 7, 调整后 6/ })
    .locator('svg')
    .waitFor()
  await checkBothThemes(desk, 'personnel-analysis')
  // The officer's name is in the watermark.
  await expectPrintout('intranet/appointments/LeadershipPage.tsx', button(desk, '打印'), { has: ['实配', '调整前', '调整后', '陈思远'] })
  await button(desk, '整批动议').click()
  await desk.getByLabel('批次名称').fill('第1批干部任免')
  for (const name of Object.keys(moves)) await desk.getByLabel(`${name}的任免理由`).fill(name === '杨建国' ? '接近退休年龄' : '工作需要')
  await button(desk, '提交动议').click()
  await pane(desk)
    .getByRole('row', { name: /杨建国.*待讨论决定/ })
    .waitFor()

  // two-zones.test.ts fills in the vetting form on its page.
  const office = { organisationId: testApp.node('甲县委').id }
  const batchId = new URL(desk.url()).searchParams.get('batch') ?? randomUUID()
  const { inspect } = defaultAppointmentAnswers(dayOf(new Date()))
  for (const { caseId, toHold } of (await officer.call(getBatch, { params: { ...office, batchId } })).items)
    if (toHold !== '') await takeCadreStep(officer, { ...office, caseId }, 'inspectAtOnce', inspect)
  expect(readWord(await download(button(pane(desk), '上会材料')))).toContain('任职3人，免职1人')

  const head = await openConsole(await testApp.signIn('PERSONNEL_HEAD', '甲县委', { name: '罗文英' }), `/console/batches?batch=${batchId}`)
  await button(head, '登记会议决定').click()
  await head.getByLabel('应到人数').fill('11')
  for (const name of Object.keys(moves)) await head.getByLabel(`${name} 同意`).fill('10')
  await checkPage(head, 'personnel-votes')
  await head.getByRole('form').locator('[type=submit]').click()
  await button(head, '办理任免').waitFor()
  await head.context().close()

  await desk.reload()
  await button(desk, '办理任免').click()
  await desk.getByLabel('任免通知文号').fill('甲干任〔1〕号')
  await desk.getByLabel('任职谈话人').fill('罗文英')
  await desk.getByRole('form').locator('[type=submit]').click()
  await pane(desk)
    .getByRole('row', { name: /杨建国.*已免职/ })
    .waitFor()
  await checkPage(desk, 'personnel-batch')
  expect(readWord(await download(button(pane(desk), '任免通知')))).toMatch(
    /张德贵同志任甲县财政局局长.*刀建华同志任.*杨美芳同志任.*免去杨建国同志的/s,
  )

  await goToConsolePage(desk, '选拔任用')
  await desk.getByRole('row', { name: /勐拉镇党委书记.*刀建华.*已任职/ }).waitFor()

  await desk.goto(`${devices.url}/console/cadre-roster?purpose=KEEPING&export=yes`)
  const exports = pane(desk).getByRole('group', { name: '干部名册' })
  const newOrder = /甲县财政局（4人）.*张德贵.*马丽娟.*杨建国.*甲县审计局（2人）.*杨美芳.*勐拉镇（2人）.*刀建华\s*勐拉镇党委书记/s
  expect(readPdf(await download(button(exports, 'PDF'))).text).toMatch(newOrder)
  expect(readWord(await download(button(exports, 'Word')))).toMatch(newOrder)
})

test('the civil servants’ pages show the imported people, and no post title as a grade', async () => {
  await goToConsolePage(desk, '名册和职级')
  const row = desk.getByRole('row', { name: /^马丽娟/ })
  await expect.poll(async () => (await row.getByRole('gridcell').allInnerTexts()).slice(2, 4)).toEqual(['甲县财政局党组成员、副局长', '—'])
  await checkPage(desk, 'personnel-servants')
  await goToConsolePage(desk, '培训记录')
  await button(desk, '登记培训').click()
  for (const [label, text] of Object.entries({ 培训名称: '预算绩效管理培训班', 主办单位: '州财政局', 学时: '8' }))
    await pane(desk).getByLabel(label).fill(text)
  await desk.getByLabel('按单位添加全部人员').selectOption({ label: '甲县审计局' })
  await checkPage(desk, 'personnel-training')
  await button(pane(desk), '保存').click()
  await desk.getByRole('row', { name: /预算绩效管理培训班.*普永祥、杨美芳/ }).waitFor()
  await goToConsolePage(desk, '平时考核')
  await desk.getByLabel('马丽娟的等次').selectOption('GOOD')
  await checkPage(desk, 'personnel-quarterly')
  await button(desk, '报负责人确认').click()
  await desk.getByText('平时考核 · 待负责人审批').waitFor()
})

test('a grade below the post is a task, and its repair shows in the history and in the roster of that day', async () => {
  const office = testApp.node('甲县委')
  await testApp.inside(async (ctx) => {
    const { id: cadreId = '' } = (await listCadreFiles(ctx, office)).find(({ name }) => name === '刀建华') ?? {}
    await addFact(ctx, office, { cadreId, kind: 'GRADE', from: '2015-03-10', answers: { grade: 'PRINCIPAL_4' } })
  })
  const head = await openConsole(await testApp.signIn('PERSONNEL_HEAD', '甲县委', { name: '罗文英' }), '/console')
  await head.getByText('1份档案的任职记载待核对').waitFor()
  await goToConsolePage(head, '任职记载核对')
  await head.getByRole('row', { name: /刀建华.*低于.*记至2021年5月31日/ }).click()
  await pane(head)
    .getByRole('row', { name: /勐拉镇党委书记\s*四级主任科员/ })
    .waitFor()
  await checkPage(head, 'personnel-findings')
  await button(pane(head), '按建议更正').click()
  await head.getByText('记载均一致').waitFor()
  await goToConsolePage(head, '名册和职级')
  await head.getByRole('row', { name: /^刀建华.*党委书记\s*—/ }).waitFor()
  await head.goto(`${devices.url}/console/servants?on=2021-05-31`)
  await expect.poll(() => head.getByRole('row', { name: /^刀建华/ }).innerText()).toContain('四级主任科员')
  await checkPage(head, 'personnel-servants-past')
  await head.context().close()
})

test('a party sanction is entered in a file, which then shows its period', async () => {
  await desk.goto(`${devices.url}/console/files?purpose=KEEPING`)
  await desk.getByText('马丽娟', { exact: true }).click()
  const conduct = desk.getByRole('region', { name: '考核和奖惩' })
  await button(conduct, '＋处分').click()
  await conduct.getByRole('combobox', { name: '处分' }).selectOption({ label: '党内严重警告' })
  await fillForm(conduct, { 批准机关: '甲县纪委', 开始日期: dayOf(new Date()) })
  await button(conduct, '保存').click()
  const warning = desk.getByRole('alert').filter({ hasText: '党内严重警告处分影响期' })
  await warning.scrollIntoViewIfNeeded()
  expect(await warning.innerText()).toContain('不得晋升')
  await checkPage(desk, 'personnel-sanction')
})

test('a released page of a talent application must be released again after its covers change', async () => {
  await testApp.inside((ctx) => seedApplication(ctx, testApp.app.services))
  const page = await openConsole(await testApp.signIn('PERSONNEL_OFFICER', '省委'), '/console')
  await goToConsolePage(page, '人才评审')
  await page.getByText('邓秀芳', { exact: true }).click()
  await button(page, '本页送审').click()
  await page.getByText('已全部核对').waitFor()
  await button(page, '添加遮盖').click()
  await page.getByText('还有1页待核对').waitFor()
  await button(page, '本页送审').click()
  await page.getByText('已全部核对').waitFor()
  expect(await page.locator('.paper-cover').count()).toBe(1)
})
