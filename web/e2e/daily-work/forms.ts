/** The county designs a form and collects it from its branches. The first three steps that take a `County` build on each other. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import sharp from 'sharp'
import { expect } from 'vitest'
import { readRows } from '../../../server/test/readers/workbook.ts'
import { checkPage } from '../testSite.ts'
import type { County } from './county.ts'

const title = '党员活动室情况摸底'

const click = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()

/** Adds a field in the open designer. */
export async function addField(page: Page, type: string, label: string): Promise<void> {
  await page.getByRole('region', { name: '添加字段' }).getByRole('button', { name: type }).click()
  await page.getByLabel('字段名称').fill(label)
}

async function design(desk: Page): Promise<void> {
  await click(desk, '新建表单')
  await click(desk, '创建空白表单')
  await desk.getByLabel('表单名称').fill(title)
  await addField(desk, '单行文本', '联系人')
  await desk.getByLabel('自动填写').selectOption({ label: '填写人姓名' })
  await addField(desk, '数字', '面积（平方米）')
  await addField(desk, '单选', '房屋状况')
  await desk.getByRole('textbox', { name: '选项1' }).fill('完好')
  await desk.getByRole('textbox', { name: '选项2' }).fill('需要维修')
  await addField(desk, '表格', '维修项目')
  await desk.getByLabel('列名称').fill('部位')
  await click(desk, '添加列')
  await desk.getByLabel('列名称').last().fill('预算（元）')
  await desk.getByLabel('列类型').last().selectOption({ label: '数字' })
  await desk.getByLabel('显示条件').selectOption({ label: '房屋状况' })
  await desk.getByLabel('条件值').selectOption({ label: '需要维修' })
  await addField(desk, '图片', '现场照片')
}

/** 周敏 designs the form, and 孙部长 approves sending it to every branch. */
export async function designAndSendForm(county: County): Promise<void> {
  const desk = await county.open('周敏', '/console/forms')
  await design(desk)

  // Moved above the field that its condition reads, the table is refused.
  await desk.getByRole('region', { name: '表单结构' }).getByRole('button', { name: '维修项目' }).press('Alt+ArrowUp')
  await click(desk, '发布表单')
  await desk.getByRole('region', { name: '字段属性' }).getByText('显示条件须引用排在前面的').waitFor()
  await desk.keyboard.press('Control+z')
  const preview = desk.getByRole('region', { name: '手机预览' })
  await expect.poll(() => preview.getByText('维修项目').count()).toBe(0)
  await preview.getByRole('radio', { name: '需要维修' }).check()
  await preview.getByLabel('预算（元）').waitFor()
  await checkPage(desk, 'forms-designer')

  await addField(desk, '数字', '党员人数')
  await click(desk, '发布表单')
  await desk.getByLabel('依据和用途').fill('编制明年活动场所维修计划')
  await desk.getByLabel('报送层级').selectOption({ label: '党支部' })
  await checkPage(desk, 'forms-publish')
  await click(desk, '提交审核')
  // The server refuses a figure that the platform holds. The dialog keeps its values.
  await desk.getByRole('region', { name: '字段属性' }).getByText('平台已有该数据').waitFor()
  await desk.getByLabel('自动填写').selectOption({ label: '党员人数' })
  await click(desk, '发布表单')
  await click(desk, '提交审核')
  await desk.getByText('第1版减负审核：待审核').waitFor()

  const head = await county.open('孙部长', '/console')
  await head.getByRole('listitem').filter({ hasText: title }).last().getByRole('link').first().click()
  await head.getByRole('region', { name: '报送表单' }).getByText('部位、预算（元）').waitFor()
  await checkPage(head, 'forms-review')
  await click(head, '同意下发')
  await head.getByText('操作成功：同意下发').waitFor()
  await county.testApp.catchUp()
}

/** 李建国 loses the signal before he has opened the form, and answers with a table and a photo. */
export async function answerFormOffline(county: County): Promise<void> {
  const phone = await county.open('李建国', '/', { offline: true })
  await phone.getByRole('region', { name: '待办事项' }).waitFor()
  await phone.context().setOffline(true)
  await phone.goto(new URL('/forms', phone.url()).href)
  await phone.getByRole('link', { name: title }).click()
  expect(await phone.getByLabel('联系人').inputValue()).toBe('李建国')
  await phone.getByLabel('面积（平方米）').fill('85')
  await phone.getByRole('radio', { name: '需要维修' }).check()
  await phone.getByLabel('部位').fill('屋顶')
  await phone.getByLabel('预算（元）').fill('6000')
  await click(phone, '添加一行')
  await phone.getByLabel('部位').last().fill('门窗')
  const buffer = await sharp({ create: { width: 320, height: 240, channels: 3, background: '#7a9' } })
    .jpeg()
    .toBuffer()
  await phone.locator('input[type=file]').setInputFiles({ name: '屋顶.jpg', mimeType: 'image/jpeg', buffer })
  await phone.locator('.attached img').waitFor()
  await click(phone, '提交')
  await phone.getByRole('group', { name: '第2行' }).getByText('请填写：预算（元）').waitFor()
  await checkPage(phone, 'forms-fill')

  // The draft and its photo survive a restart.
  await phone.reload()
  await phone.locator('.attached img').waitFor()
  await phone.getByLabel('预算（元）').last().fill('1500')
  await click(phone, '提交')
  await phone.getByRole('main').getByText('已保存在本机，联网后自动提交').waitFor()
  await phone.context().setOffline(false)
  // This browser fires no `online` event on a page that was opened offline.
  await phone.evaluate(() => void window.dispatchEvent(new Event('online')))
  await phone.getByText('已提交', { exact: true }).waitFor()
  await checkPage(phone, 'forms-reply')

  // The request's notice leads to the form, and so to the reply.
  await phone.goto(new URL('/news/notices', phone.url()).href)
  await phone.getByRole('link', { name: title }).click()
  await phone.getByRole('link', { name: '材料报送' }).click()
  await phone.getByText('已提交', { exact: true }).waitFor()
}

async function answerInConsole(county: County): Promise<void> {
  const desk = await county.open('吴天明', '/console/forms?view=fill')
  await desk.getByRole('row', { name: title }).click()
  await desk.getByLabel('面积（平方米）').fill('60')
  await desk.getByRole('radio', { name: '完好' }).check()
  await checkPage(desk, 'forms-fill-console')
  await click(desk, '提交')
  await desk.getByRole('complementary', { name: '填写详情' }).getByText('已提交').waitFor()
}

/** A second branch answers in the console. 周敏 reads the results and exports the totals. */
export async function exportFormTotals(county: County): Promise<void> {
  await answerInConsole(county)
  const desk = await county.open('周敏', '/console/forms')
  await desk.getByRole('link', { name: title }).click()
  await desk.getByRole('row', { name: '面积（平方米） 145 72.5 60 85 2' }).waitFor()
  await desk.locator('.answer-chart svg').waitFor()
  await checkPage(desk, 'forms-totals')

  const [download] = await Promise.all([desk.waitForEvent('download'), click(desk, '导出汇总')])
  const rows = (await readRows(await readFile(await download.path()), '汇总')).map((cells) => cells.filter((cell) => cell !== null))
  expect(rows).toContainEqual(['面积（平方米）', 2, 145, 72.5, 60, 85])
  expect(rows).toContainEqual(['房屋状况', '需要维修', 1])
  expect(rows).toContainEqual(['维修项目：预算（元）', 2, 7500, 3750, 1500, 6000])

  await desk.getByRole('link', { name: '未报送单位', exact: true }).click()
  await expect.poll(() => desk.locator('tr[data-id]').allInnerTexts()).toEqual([expect.stringContaining('麻坡村')])
  await desk.getByRole('link', { name: '填写明细' }).click()
  await desk.getByRole('row', { name: '沙河村' }).click()
  await desk.getByRole('img', { name: '屋顶.jpg' }).waitFor()
  await checkPage(desk, 'forms-replies')
}

/** 周敏 publishes a survey over a colleague's newer draft. 王秀英 answers offline, and her phone later sends it without her identity. */
export async function answerSurveyAnonymously(county: County): Promise<void> {
  const desk = await county.open('周敏', '/console/forms?new=yes')
  await click(desk, '创建空白表单')
  await desk.getByLabel('表单名称').fill('党课意见征集')
  await desk.getByLabel('填写范围').selectOption({ label: '党员自愿填写' })
  await desk.getByLabel('匿名问卷').check()
  await addField(desk, '多行文本', '建议')
  const colleague = await county.open('赵主任', desk.url(), { size: 'console' })
  await colleague.getByLabel('表单名称').fill('问卷')
  await colleague.keyboard.press('Control+s')
  await colleague.getByText('草稿已保存').waitFor()
  await click(desk, '保存草稿')
  await click(desk, '保留我的版本')
  await click(desk, '保存草稿')
  await desk.getByText('草稿已保存').waitFor()
  await click(desk, '发布表单')
  await click(desk, '确认发布')
  await desk.getByText('收集中').waitFor()

  const phone = await county.open('王秀英', '/forms', { offline: true })
  await phone.getByRole('link', { name: '党课意见征集' }).click()
  await phone.getByLabel('建议').fill('多讲种植技术。')
  await phone.context().setOffline(true)
  await click(phone, '提交')
  await phone.getByText('已保存在本机，联网后自动提交').waitFor()
  const [response] = await Promise.all([phone.waitForResponse(/anonymous-replies/), phone.context().setOffline(false)])
  expect(Object.keys(await response.request().allHeaders()).filter((name) => /^(cookie|x-)/.test(name))).toEqual([])
  await phone.getByText('已匿名提交').waitFor()
}
