/** Checks for exchanged data: the roster on the intranet, and a notice on the extranet. */
import type { Page } from 'playwright-core'

/** Checks, after an import, that the intranet console lists the member under this organisation and labels the list as a copy. */
export async function expectOnRoster(office: Page, organisationId: string, name: string): Promise<void> {
  await office.goto(new URL(`/console/o/${organisationId}/members`, office.url()).href)
  await office.getByText('数据由外网交换包同步').waitFor()
  await office.getByPlaceholder('姓名、拼音、首字母').fill(name)
  await office.getByRole('row', { name }).first().click()
  await office.locator('.member-name', { hasText: name }).waitFor()
}

/**
 * Opens a notice in the extranet's phone app. Sign-in is optional.
 * @returns the notice's text
 */
export async function readNotice(phone: Page, title: string): Promise<string> {
  await phone.goto(new URL('/news/notices', phone.url()).href)
  await phone.getByRole('link', { name: title }).first().click()
  return phone.locator('.article-text').innerText()
}
