/** A county goes live in production mode on an empty database, through `npm run setup` and pages only. */
import { execFile, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Page } from 'playwright-core'
import { expect, inject, onTestFinished, test } from 'vitest'
import { checkCharacter } from '#rules'
import { databaseUrl, onServer } from '../../server/test/database.ts'
import { buildWorkbook } from '../../server/test/importFile.ts'
import { launch } from './browser.ts'
import { keepPicture } from './faces.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const password = 'a long password'
const phones = { administrator: '19900000101', approver: '19900000102', secretary: '19900000201' }

/** A local gateway for SMS_URL. @returns its address and the texts it received, by number */
async function startGateway() {
  const texts: { phone: string; text: string }[] = []
  const gateway = createServer((request, response) => {
    void json(request).then((message) => {
      texts.push(message as (typeof texts)[number])
      return response.end()
    })
  }).listen(0, '127.0.0.1')
  await once(gateway, 'listening')
  onTestFinished(() => void gateway.close())
  return { url: `http://127.0.0.1:${(gateway.address() as AddressInfo).port}/`, texts }
}

/** Runs the set-up command and starts the server. @returns its address, and the set-up link on that address */
async function install(smsUrl: string) {
  const name = `live_${randomBytes(6).toString('hex')}`
  await onServer(inject('adminUrl'), `create database ${name}`)
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-live-'))
  const env = {
    PATH: process.env['PATH'],
    NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
    NODE_ENV: 'production',
    DATABASE_URL: databaseUrl(inject('adminUrl'), name),
    DATA_DIR: dataDir,
    MEMORY_DIR: dataDir,
    WEB_DIST: inject('demo').dist,
    SMS_URL: smsUrl,
    PORT: '0',
    LOG_LEVEL: 'error',
  }
  const { stdout } = await promisify(execFile)(process.execPath, ['start.mjs', 'server/setup.ts'], { cwd: root, env })
  const server = spawn(process.execPath, ['server/main.ts'], { cwd: root, env, stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(server, 'close')
  onTestFinished(async () => {
    server.kill('SIGKILL')
    await closed
    await onServer(inject('adminUrl'), `drop database if exists ${name} with (force)`)
    await rm(dataDir, { recursive: true, force: true })
  })
  let output = ''
  server.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
  await expect.poll(() => output).toContain('Ctrl-C')
  const origin = /http:\/\/localhost:\d+/.exec(output)?.[0] ?? ''
  return { origin, link: `${origin}${/\/console\/setup#\S+/.exec(stdout)?.[0]}` }
}

async function importWorkbook(page: Page, step: string, sheets: Parameters<typeof buildWorkbook>[0], rows: number): Promise<void> {
  await page.getByRole('button', { name: `下一步：${step}` }).click()
  await page.getByRole('heading', { name: step, exact: true }).waitFor()
  const buffer = await buildWorkbook(sheets)
  await page.locator('input[type=file]').setInputFiles({ name: `${step}.xlsx`, mimeType: 'application/octet-stream', buffer })
  const state = (text: string) => page.getByRole('status').getByText(text, { exact: true })
  await state('待匹配列').or(state('待确认导入')).waitFor()
  if (await state('待匹配列').isVisible()) {
    for (const checkbox of await page.getByRole('checkbox', { name: '我已核对' }).all()) await checkbox.check()
    await page.getByRole('button', { name: '开始校验' }).click()
  }
  await state('待确认导入').waitFor()
  await keepPicture(page, `go-live-import-${rows}`)
  await page.getByRole('button', { name: `确认导入（${rows} 行）` }).click()
  await state('已导入').waitFor()
}

function member(name: string, birthday: string, joined: string, phone: string, office = ''): string[] {
  const digits = `532530${birthday}991`
  return [name, digits + checkCharacter(digits), '瑶族', '高中', joined, phone, office]
}

test('a county is set up, imports its workbooks, approves its posts, and a secretary signs in', { timeout: 400_000 }, async () => {
  const gateway = await startGateway()
  const { origin, link } = await install(gateway.url)
  const browser = await launch()
  onTestFinished(() => browser.close())
  async function open(address: string, viewport = { width: 1440, height: 900 }): Promise<Page> {
    const device = await browser.newContext({ viewport, locale: 'zh-CN', reducedMotion: 'reduce', serviceWorkers: 'block' })
    device.setDefaultTimeout(60_000)
    const page = await device.newPage()
    await page.goto(address)
    return page
  }

  const admin = await open(link)
  await admin.getByLabel('服务区域').fill('金平苗族')
  await admin.getByText('云南省 / 红河哈尼族彝族自治州').click()
  await expect.poll(() => admin.getByLabel('党组织简称').inputValue()).toBe('金平县委')
  await keepPicture(admin, 'go-live-top')
  await admin.getByRole('button', { name: '下一步' }).click()
  await admin.getByLabel('平台名称').fill('金平先锋')
  await admin.getByRole('button', { name: '下一步' }).click()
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
  await keepPicture(admin, 'go-live-administrators')
  await admin.getByRole('button', { name: '保存并继续' }).click()

  const organisations = [
    ['金平县党组织一览表'],
    ['党组织名称', '上级党组织', '所在行政区划', '成立日期'],
    ['金水河村党支部', '金水河镇党委', '金水河村', '1985年3月'],
    ['金水河镇党委', '金平县委', '金水河镇', '1988-05-01'],
  ]
  await importWorkbook(admin, '党组织', organisations, 2)
  const roster = [
    ['姓名', '身份证号码', '族别', '文化程度', '入党时间', '联系方式', '党内职务'],
    member('李 文', '19700312', '1995年7月', phones.secretary, '支部书记'),
    member('盘春华', '19810520', '2005-07-01', '19900000202', '组织委员'),
    member('邓新民', '19850820', '2010/7/1', '19900000203'),
  ]
  await importWorkbook(admin, '党员名册', { 封面: [['党员名册'], ['填报单位：金水河镇党委']], 金水河村党支部: roster }, 3)

  const approver = await open(`${origin}/console/post-batches`)
  const byPassword = approver.getByRole('button', { name: '用密码登录' })
  await byPassword.click()
  await approver.getByLabel('手机号').fill(phones.approver)
  await approver.getByLabel('密码', { exact: true }).fill(password)
  await approver.getByRole('button', { name: '登录', exact: true }).click()
  await approver.getByRole('button', { name: '审批', exact: true }).click()
  await approver.getByRole('button', { name: '审批通过' }).click()
  await keepPicture(approver, 'go-live-approval')
  await approver.getByRole('button', { name: '确认授予' }).click()
  await expect.poll(() => approver.getByRole('grid', { name: '授岗名单' }).getByText('已授予').count()).toBe(2)

  await admin.goto(`${origin}/console/setup`)
  await admin.getByRole('row', { name: /党员名册.*已完成.*已有党员 3 人/ }).waitFor()
  await admin.getByRole('row', { name: /岗位.*已完成/ }).waitFor()
  await admin.getByRole('row', { name: /办事机构.*待办理/ }).waitFor()
  await keepPicture(admin, 'go-live-checklist')

  const secretary = await open(origin, { width: 360, height: 780 })
  await secretary.getByText('金平先锋').waitFor()
  await secretary.getByLabel('手机号').fill(phones.secretary)
  await secretary.getByLabel('手机号').press('Enter')
  const code = () =>
    /验证码\D*(\d{6})/.exec(gateway.texts.flatMap(({ phone, text }) => (phone === phones.secretary ? [text] : [])).join())?.[1]
  await expect.poll(code).toBeDefined()
  await secretary.getByLabel('短信验证码').fill(code() ?? '')
  await secretary.getByRole('button', { name: '登录', exact: true }).click()
  await secretary.locator('option', { hasText: '支部书记 · 金水河村党支部' }).waitFor({ state: 'attached' })
  await keepPicture(secretary, 'go-live-secretary')
})
