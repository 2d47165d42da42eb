/** A wall is paired and steered from the console, loses its connection, follows a new deployment, and is unpaired from a phone. */
import type { Socket } from 'node:net'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { followWall, pairWall } from '#contract/command/walls'
import { placeOf } from '#contract/operation'
import { checkPage, saveScreenshot, signInDevice, type TestSite } from '../testSite.ts'

const display = { size: 'screen', theme: 'dark' } as const

const readCode = async (wall: Page) => ((await wall.locator('.wall-code').textContent()) ?? '').replace(' ', '')

/** Opens a wall and pairs it with the unit of a demo user. It stays on the command board; its alarms are `.alarm-strip li`. */
export async function openPairedWall(site: TestSite, user: string): Promise<Page> {
  const wall = await site.open('/screen/wall', display)
  const operator = await site.browser.newContext()
  const deviceId = await signInDevice(operator, site.url, user)
  await operator.request.post(site.url + placeOf(pairWall), {
    data: { code: await readCode(wall), name: '指挥中心大屏', board: 'command' },
    headers: { 'x-device-id': deviceId, origin: site.url },
    failOnStatusCode: true,
  })
  await operator.close()
  await wall.locator('.alarm-strip h2').waitFor()
  return wall
}

export async function steerWall(site: TestSite): Promise<void> {
  let streamSocket: Socket | undefined
  site.app.http.server.on('request', ({ url, socket }) => void (url?.split('?')[0] === placeOf(followWall) && (streamSocket = socket)))
  const wall = await site.open('/screen/wall', display, (device) => device.clock.install())
  const desk = await site.openAs('段永平', '/console/walls', { size: 'console' })
  await desk.getByRole('button', { name: '绑定大屏' }).click()
  await desk.getByLabel('配对码').fill(await readCode(wall))
  await desk.getByLabel('大屏名称', { exact: true }).fill('县指挥大厅')
  await desk.keyboard.press('Control+Enter')
  await wall.getByRole('heading', { name: '金平县 全县总览' }).waitFor()
  expect(await wall.locator('body').innerText(), 'a government’s wall has no party data').not.toContain('党')

  await desk.getByLabel('显示看板').selectOption({ label: '调度指挥' })
  await desk.getByLabel('显示地区').selectOption({ label: '金平县 › 金水河镇' })
  await desk.getByRole('button', { name: '应用到大屏' }).click()
  const steered = wall.getByRole('heading', { name: '金水河镇 调度指挥' })
  await steered.waitFor()
  await wall.getByRole('region', { name: '出动力量' }).getByText('金平县水务局').waitFor()
  await checkPage(desk, 'walls-console')
  await checkPage(wall, 'wall-steered')
  await desk.context().close()

  // A half-open connection: the server's events vanish, and no error is reported.
  const stale = wall.locator('.board-stale')
  await wall.route('**/api/wall/**', (route) => route.abort())
  streamSocket?.cork()
  streamSocket = undefined
  await wall.waitForTimeout(200)
  await wall.clock.fastForward('05:00')
  await expect.poll(() => stale.textContent()).toMatch(/连接中断，当前为5分钟前/)
  await saveScreenshot(wall, 'wall-stale')
  await wall.unrouteAll({ behavior: 'ignoreErrors' })
  await stale.waitFor({ state: 'detached' })
  // The wall looks for new scripts only before it opens a stream, so there must be one to close.
  await expect.poll(() => streamSocket !== undefined).toBe(true)

  // A new deployment: the server restarts and serves other scripts.
  await wall.route(
    '**/screen/wall',
    async (route) => route.fulfill({ response: await route.fetch(), body: '<script src="/assets/next.js"></script>' }),
    { times: 1 },
  )
  const reloaded = wall.waitForEvent('load')
  site.app.http.server.closeAllConnections()
  await reloaded
  await steered.waitFor()

  const phone = await site.openAs('段永平', '/walls')
  const card = phone.getByRole('region', { name: '县指挥大厅' })
  await card.getByRole('button', { name: '控制大屏' }).click()
  await phone.getByRole('dialog').getByLabel('显示看板').selectOption({ label: '便民服务' })
  await checkPage(phone, 'walls-phone')
  await phone.getByRole('button', { name: '应用到大屏' }).click()
  await wall.getByRole('heading', { name: '金水河镇 便民服务' }).waitFor()
  await card.getByRole('button', { name: '解除绑定' }).click()
  await phone.getByRole('dialog').getByRole('button', { name: '解除绑定' }).click()
  await wall.locator('.wall-code').waitFor()
}
