/** Test steps in which the demo's four exchange officers pair the zones and transfer packages. */
import { readFile } from 'node:fs/promises'
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { getExchange, type Zone } from '#contract/core/exchange'
import { sql } from '#platform'
import { transferPackages, applyImportedItems } from '../../../server/test/drivers/exchange.ts'
import { runJobToEnd } from '../../../server/test/harness/passTime.ts'
import { checkBothThemes } from '../testSite.ts'
import type { Scenario } from '../life/scenario.ts'
import type { TestZones } from './testZones.ts'

const officerNames = { extranet: ['木云生', '谭雪莲'], intranet: ['方志诚', '苏婉清'] } as const
const consoleSize = { size: 'console' } as const

/** Signs the officers in again, because sessions expire when the clock advances. */
async function signInOfficers(stage: Scenario) {
  const [maker, approver] = officerNames[stage.app.services.zone]
  return { maker: await stage.named(maker, 'EXCHANGE_OFFICER'), approver: await stage.named(approver, 'EXCHANGE_OFFICER') }
}

const sourceAndTarget = ({ outer, inner }: TestZones, from: Zone) =>
  from === 'extranet' ? ([outer, inner] as const) : ([inner, outer] as const)
const button = (page: Page, name: string) => page.getByRole('button', { name: new RegExp(`^${name.split('').join(' ?')}$`) })
const openTask = (page: Page, label: string) => page.getByRole('link', { name: label }).click()

async function download(page: Page, press: Locator) {
  const [file] = await Promise.all([page.waitForEvent('download'), press.click()])
  return { name: file.suggestedFilename(), mimeType: 'application/octet-stream', buffer: await readFile(await file.path()) }
}

/** Waits for projections and due jobs, so that all outbound data is ready to pack. */
async function waitForJobs(stage: Scenario): Promise<void> {
  const busy = async () => {
    await stage.catchUp()
    return stage.inside((ctx) =>
      ctx.query(sql`
        select t.identifier from graphile_worker._private_jobs j join graphile_worker._private_tasks t on t.id = j.task_id
        where t.identifier = any(${stage.app.jobs.map(({ name }) => name)}::text[]) and (j.locked_at is not null or j.attempts = 0)`),
    )
  }
  await expect.poll(busy, { timeout: 180_000 }).toEqual([])
  await stage.catchUp()
  // This job normally runs every minute, but scheduled jobs are off in browser tests.
  await runJobToEnd(stage.app, 'exchange.sendRosters')
}

/** Pairs the zones. In each, one officer uploads the other zone's card and a second types the fingerprint shown in the other zone. */
export async function pairZones({ outer, inner }: TestZones): Promise<void> {
  const downloadCard = async (stage: Scenario) => {
    const { maker, approver } = await signInOfficers(stage)
    const page = await stage.open(maker, '/console/exchange', consoleSize)
    const card = await download(page, button(page, '下载本网公钥'))
    return { stage, approver, page, card, fingerprint: await page.locator('.facts code').first().innerText() }
  }
  const [one, other] = await Promise.all([downloadCard(outer), downloadCard(inner)])
  const join = async (here: typeof one, there: typeof one) => {
    await here.page.getByLabel('导入对方公钥').setInputFiles(there.card)
    await here.page.getByText('须由其他人员核对校验码').waitFor()
    const page = await here.stage.open(here.approver, '/console', consoleSize)
    await openTask(page, '去核对')
    await page.getByLabel('对方显示的校验码').fill(there.fingerprint)
    if (here === other) await checkBothThemes(page, 'exchange-pairing')
    await page.getByLabel('对方显示的校验码').press('Enter')
    await page.locator('.facts code', { hasText: there.fingerprint }).waitFor()
    await Promise.all([page.context().close(), here.page.context().close()])
  }
  await Promise.all([join(one, other), join(other, one)])
}

/** Transfers all pending data through the UI: pack, second-person approval, download, import and receipt code. */
export async function exchangeViaUi(zones: TestZones, from: Zone): Promise<void> {
  const [source, target] = sourceAndTarget(zones, from)
  await waitForJobs(source)
  const [{ maker, approver }, { maker: receiver }] = await Promise.all([signInOfficers(source), signInOfficers(target)])
  expect((await maker.call(getExchange)).waiting, `pending exports in the ${from}`).not.toEqual([])
  const [making, receiving] = await Promise.all([
    source.open(maker, '/console', consoleSize),
    target.open(receiver, '/console/exchange', consoleSize),
  ])
  await openTask(making, '去打包')
  await button(making, '生成交换包').click()
  await making.getByText('暂无待打包数据').waitFor()
  const packages = (await maker.call(getExchange)).packages.filter(({ state }) => state === 'MADE').toReversed()

  const approving = await source.open(approver, '/console', consoleSize)
  await openTask(approving, '去审批')
  for (const [n, { number }] of packages.entries()) {
    const row = approving.locator('.exchange-row', { hasText: `第 ${number} 号包` })
    await approving
      .getByRole('complementary', { name: `第 ${number} 号包` })
      .getByRole('button', { name: '批准导出' })
      .waitFor()
    if (n === 0) await checkBothThemes(approving, `exchange-approving-${from}`)
    await button(approving, '批准导出').click()
    await receiving.getByLabel('导入交换包或回执').setInputFiles(await download(approving, row.getByRole('button', { name: /下 ?载/ })))
    await receiving.getByText(`已接收第 ${number} 号及之前的交换包`).waitFor()
  }
  await approving.getByLabel('对方回执码（8位）').fill(await receiving.locator('p', { hasText: '已接收第' }).locator('code').innerText())
  await approving.getByLabel('对方回执码（8位）').press('Enter')
  await approving.getByLabel('对方回执码（8位）').waitFor({ state: 'detached' })
  await Promise.all([making, approving, receiving].map((page) => page.context().close()))
  await applyImportedItems(target)
  expect((await receiver.call(getExchange)).refused).toEqual([])
  await target.catchUp()
}

/** Like `exchangeViaUi`, but through the API. Also works when no data is pending. */
export async function exchangeViaApi(zones: TestZones, from: Zone): Promise<void> {
  const [source, target] = sourceAndTarget(zones, from)
  await waitForJobs(source)
  await transferPackages(source, target, signInOfficers)
  await target.catchUp()
}
