/** The county's test users, each on their own device. */
import type { Browser, Page } from 'playwright-core'
import { expect } from 'vitest'
import { waitForBusyButtons } from '../testSite.ts'

export const password = 'a long password'

export const phones = {
  administrator: '19900000101',
  approver: '19900000102',
  secretary: '19900000201',
  recorder: '19900000202',
  member: '19900000203',
  communitySecretary: '19900000204',
  dispatcher: '19900000301',
  bureauHead: '19900000302',
  worker: '19900000303',
  clerk: '19900000304',
}

export const press = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('button', { name, exact: true }).last().click()

export interface County {
  /** Opens a path on a new device of the size that its app is made for. */
  open(path: string): Promise<Page>
  /** `open`, then signs in with the code that the SMS gateway received. */
  openAs(person: keyof typeof phones, path: string): Promise<Page>
}

export function createCounty(browser: Browser, origin: string, texts: readonly { phone: string; text: string }[]): County {
  async function open(path: string): Promise<Page> {
    const device = await browser.newContext({
      baseURL: origin,
      viewport: path.startsWith('/console') ? { width: 1440, height: 900 } : { width: 360, height: 780 },
      locale: 'zh-CN',
      timezoneId: 'Asia/Shanghai',
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    })
    device.setDefaultTimeout(90_000)
    await waitForBusyButtons(device)
    const page = await device.newPage()
    await page.goto(path)
    return page
  }

  async function openAs(person: keyof typeof phones, path: string): Promise<Page> {
    const page = await open(path)
    // The phone's home page is public; the other pages show the sign-in form themselves.
    if (path === '/') await page.getByRole('link', { name: '登录', exact: true }).click()
    await page.getByText('金平先锋').waitFor()
    await page.getByLabel('手机号').fill(phones[person])
    await page.getByLabel('手机号').press('Enter')
    const code = () => /验证码\D*(\d{6})/.exec(texts.flatMap(({ phone, text }) => (phone === phones[person] ? [text] : [])).join())?.[1]
    await expect.poll(code).toBeDefined()
    await page.getByLabel('短信验证码').fill(code() ?? '')
    await press(page, '登录')
    await page.locator('.sign-in').waitFor({ state: 'detached' })
    return page
  }

  return { open, openAs }
}
