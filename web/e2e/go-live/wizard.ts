/** The steps of docs/go-live.md. With PICTURES=1 they make its screenshots. */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { checkCharacter } from '#rules'
import { buildWorkbook } from '../../../server/test/fixtures/workbook.ts'
import { checkPage } from '../testSite.ts'
import { type County, password, phones, press } from './people.ts'

export const identityNumber = (birthday: string): string => `532530${birthday}991${checkCharacter(`532530${birthday}991`)}`

const organisations = [
  ['金平县党组织一览表'],
  ['党组织名称', '上级党组织', '所在行政区划', '成立日期', '上次换届时间'],
  ['金水河村党支部', '金水河镇党委', '金水河村', '1985年3月', '2026.2.10'],
  ['金水河镇党委', '金平县委', '金水河镇', '1988-05-01'],
  ['中共金平县金河镇委员会', '同上'],
  ['仙人洞社区党支部', '金河镇党委', '', '2003', '2026年3月'],
  ['填表人：周敏'],
]

const rosterHeadings = ['姓名', '身份证号码', '族别', '文化程度', '入党时间', '转正时间', '联系方式', '党内职务']
const roster = {
  封面: [['党员名册'], ['填报单位：县委组织部']],
  金水河村党支部: [
    rosterHeadings,
    ['李 文', identityNumber('19700312'), '瑶族', '高中', '1995年7月', '1996年7月', phones.secretary, '支部书记'],
    ['盘春华', identityNumber('19810520'), '瑶', '中专', '2005-07-01', '2006-07-01', phones.recorder, '组织委员'],
    ['邓新民', identityNumber('19850820'), '哈尼族', '初中', '2010/7/1', '', phones.member],
  ],
  仙人洞社区党支部: [
    rosterHeadings,
    ['陶建国', identityNumber('19780206'), '苗族', '党校大专', '2001.06', '2002.06', phones.communitySecretary, '书记'],
  ],
}

const staff = [
  ['单位', '姓名', '联系电话', '职务'],
  ['金平县政务服务管理局', '何晓云', phones.dispatcher, '派单员'],
  ['同上', '马志明', phones.bureauHead, '局长'],
  ['金平县城管局', '罗永华', phones.worker, ''],
  ['金水河村便民服务站', '赵秀英', phones.clerk, '代办员'],
]

const items = [
  ['事项名称', '行使层级', '承诺时限', '是否收费', '设定依据'],
  ['农机具借用登记', '村级', '即办', '否', '《金平县村级便民服务事项清单》'],
]

/** Opens the one-time link and saves the first three steps. @returns the page of the organisation department's administrator */
export async function initialise(county: County, link: string): Promise<Page> {
  const admin = await county.open(link)
  await admin.getByLabel('服务区域').fill('金平苗族')
  await admin.getByText('云南省 / 红河哈尼族彝族自治州').click()
  await expect.poll(() => admin.getByLabel('党组织简称').inputValue()).toBe('金平县委')
  await admin.getByRole('menu').waitFor({ state: 'hidden' })
  await checkPage(admin, 'go-live-top')
  await press(admin, '下一步')
  await admin.getByLabel('平台名称').fill('金平先锋')
  await press(admin, '下一步')
  for (const [role, name, phone] of [
    ['组织部管理员', '周敏', phones.administrator],
    ['安全管理员', '刘志', phones.approver],
  ] as const) {
    const person = admin.getByRole('group', { name: role })
    await person.getByLabel('姓名').fill(name)
    await person.getByLabel('手机号').fill(phone)
    await person.getByLabel('登录密码').fill(password)
    await person.getByLabel('确认密码').fill(password)
  }
  await checkPage(admin, 'go-live-administrators')
  await admin.getByRole('checkbox', { name: '启用工作人员登录策略', checked: true }).click()
  await press(admin, '保存并继续')
  return admin
}

async function importWorkbook(page: Page, step: string, sheets: Parameters<typeof buildWorkbook>[0], rows: number): Promise<void> {
  await press(page, `下一步：${step}`)
  await page.getByRole('heading', { name: step, exact: true }).waitFor()
  const picture = `go-live-${new URL(page.url()).searchParams.get('step')}`
  const buffer = await buildWorkbook(sheets)
  await page.locator('input[type=file]').setInputFiles({ name: `${step}.xlsx`, mimeType: 'application/octet-stream', buffer })
  const state = (text: string) => page.getByRole('status').getByText(text, { exact: true })
  await page.getByRole('button', { name: '开始校验' }).waitFor()
  for (const checkbox of await page.getByRole('checkbox', { name: '我已核对' }).all()) await checkbox.check()
  await checkPage(page, `${picture}-mapping`)
  await press(page, '开始校验')
  await state('待确认导入').waitFor()
  await checkPage(page, `${picture}-preview`)
  await press(page, `确认导入（${rows} 行）`)
  await state('已导入').waitFor()
}

async function approveBatch(approver: Page, posts: number): Promise<void> {
  await approver.goto('/console')
  await approver.getByRole('link', { name: /去审批/ }).click()
  await press(approver, '审批通过')
  await checkPage(approver, `go-live-approval-${posts}`)
  await press(approver, '确认授予')
  await expect.poll(() => approver.getByRole('grid', { name: '授岗名单' }).getByText('已授予').count()).toBe(posts)
}

async function adoptStarterContent(admin: Page): Promise<void> {
  await press(admin, '上一步：入门内容')
  await press(admin, /^党费的计算和交纳/)
  await admin.getByRole('dialog').getByText('4200').first().waitFor()
  await checkPage(admin, 'go-live-starter-course')
  await press(admin, '采用本项')
  await admin.getByRole('dialog').waitFor({ state: 'hidden' })
  await admin.getByRole('row', { name: /党费的计算和交纳.*已采用/ }).waitFor()
  await checkPage(admin, 'go-live-starter')
  await press(admin, /^全部采用/)
  await press(admin, '确认采用')
  await admin.getByRole('button', { name: '全部采用（0 项）' }).waitFor()
  await press(admin, '下一步：上线检查')
}

/** Imports the four workbooks, has the posts approved, and finishes the wizard. */
export async function loadCounty(county: County, admin: Page): Promise<void> {
  await importWorkbook(admin, '党组织', organisations, 4)
  await importWorkbook(admin, '党员名册', roster, 4)

  const approver = await county.open('/console')
  await press(approver, '密码登录')
  await approver.getByLabel('手机号').fill(phones.approver)
  await approver.getByLabel('密码', { exact: true }).fill(password)
  await press(approver, '登录')
  await approver.locator('.rail').waitFor()
  await approveBatch(approver, 3)

  await admin.goto('/console/setup')
  await admin.getByRole('row', { name: /党员名册.*已完成.*已有党员 4 人/ }).waitFor()
  await admin.getByRole('row', { name: /办事机构.*待办理/ }).waitFor()
  await admin
    .getByRole('row', { name: /岗位.*2 个党（工）委没有党委管理员/ })
    .getByRole('link')
    .click()
  await importWorkbook(admin, '办事机构', staff, 4)
  await approveBatch(approver, 4)
  await approver.context().close()
  await importWorkbook(admin, '事项目录', items, 1)

  await press(admin, '前往“事项管理”')
  await press(admin, '确认目录')
  await admin.getByRole('button', { name: '确认目录' }).waitFor({ state: 'detached' })
  await admin.getByRole('link', { name: '初始化向导' }).click()
  await admin.getByRole('row', { name: /事项目录.*已完成/ }).waitFor()
  expect(await admin.getByRole('row', { name: /待办理/ }).allInnerTexts()).toEqual([])
  await checkPage(admin, 'go-live-checklist')
  await adoptStarterContent(admin)
  await press(admin, '完成初始化')
  await admin.getByRole('button', { name: '完成初始化' }).waitFor({ state: 'detached' })
}
