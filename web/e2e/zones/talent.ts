/**
 * Test steps for a talent application that is filed on the extranet and judged on the intranet. The caller exchanges a disc between steps.
 */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import type { Role } from '#contract/roles'
import { demoId } from '#modules/directory/organisations'
import { deskOf } from '../../../server/test/fixtures/offices.ts'
import { checkTalent, reviewAll } from '../../../server/test/drivers/talent.ts'
import { checkPage } from '../testSite.ts'
import type { Scenario } from '../life/scenario.ts'
import type { TestZones } from './testZones.ts'

const name = '李阿香'

/**
 * Submits the application on a phone, then has it recommended and checked.
 * @returns the applicant's page, with the case open
 */
export async function applyOnExtranet({ outer }: TestZones): Promise<Page> {
  const phone = await outer.faces.openAs(name, '/services/talent/apply')
  const next = () => phone.locator('.foot button').click()
  await phone.getByLabel('居住地').fill('金水河村')
  await phone
    .getByRole('list', { name: '搜索结果' })
    .getByRole('button', { name: /^金水河村/ })
    .click()
  await next()
  await phone.getByLabel('姓名').fill(name)
  await phone.getByLabel('身份证号').fill('530000190001010010')
  await next()
  for (const answer of ['否', '首席技师']) {
    await phone.getByRole('radio', { name: answer }).check()
    await next()
  }
  await phone.getByLabel('公示内容').fill(`${name}，金水河村康复员`)
  await next()
  await phone.getByRole('searchbox').fill('金平县残疾人联合会')
  await phone.locator('.row-button', { hasText: '金平县残疾人联合会' }).click()
  await next()
  await phone.getByLabel('主要业绩').fill(`三年给四十名残疾人做了上门康复，“${name}康复法”在全县推广`)
  await next()
  await next()
  await phone.getByText('请勿上传身份证件').waitFor()
  await next()
  await next()
  await phone.getByText('当前由金平县残疾人联合会办理').waitFor()
  const caseId = new URL(phone.url()).pathname.split('/').at(-1) ?? ''
  const desk = async (who: string, area: string, matter: string) => deskOf(await outer.named(who, 'CASE_OFFICER'), agencyId(area, matter))
  const employer = await desk('普建民', '532530000000', 'DISABILITY')
  const [county, prefecture] = [await desk('钱晓敏', '532530000000', 'LABOUR'), await desk('孙国良', '532500000000', 'LABOUR')]
  await checkTalent({ employer, county, prefecture }, caseId)
  return phone
}

/** Opens the user's task from 工作台. */
async function openTask(inner: Scenario, who: string, role: Role, label: string): Promise<Page> {
  const page = await inner.open(await inner.named(who, role), '/console', { size: 'console' })
  await page.getByRole('listitem').filter({ hasText: '人才申报' }).getByRole('link', { name: label }).click()
  return page
}

/** Runs the expert review and the decision. The application must already be imported into the intranet. */
export async function judgeOnIntranet({ inner }: TestZones): Promise<void> {
  const [first, ...others] = ['苏文澜', '木建华', '刀玉兰']
  const office = await openTask(inner, '沈立群', 'PERSONNEL_OFFICER', '分配专家')
  for (const reviewer of [first, ...others]) await office.locator('.chip', { hasText: reviewer }).click()
  await checkPage(office, 'talent-giving')
  await office.getByRole('button', { name: '提交评审' }).click()
  await office.getByRole('button', { name: '更换专家' }).waitFor()
  await office.context().close()

  const reviewer = await openTask(inner, first, 'EXPERT', '去评审')
  await reviewer.locator('.beside-record').getByLabel('评审意见').selectOption('FOR')
  await reviewer.getByLabel('理由').fill('方法简单，村里学得会。')
  expect(await reviewer.locator('body').innerText()).not.toMatch(/李阿香|残疾人联合会|木建华/)
  await checkPage(reviewer, 'talent-reviewing')
  await reviewer.getByRole('button', { name: '提交意见' }).click()
  await reviewer.getByRole('row').filter({ hasText: '建议入选' }).waitFor()
  await reviewer.context().close()
  for (const other of others)
    await reviewAll(await inner.named(other, 'EXPERT'), demoId('committee', '530000000000'), 'FOR', '基层需要这样的人。')

  const head = await openTask(inner, '高云霞', 'PERSONNEL_HEAD', '去审定')
  await head.locator('.beside-record').getByLabel('评审结果').selectOption('CHOSEN')
  await checkPage(head, 'talent-deciding')
  await head.getByRole('button', { name: '审定…' }).click()
  await head.locator('.ask button').first().click()
  await head.locator('.beside-record .facts').getByText('评审通过').waitFor()
  await head.context().close()
}

/** Checks that the applicant sees the result but no reviewer details. The result must already be imported into the extranet. */
export async function checkResultOnExtranet({ outer }: TestZones, phone: Page): Promise<void> {
  await outer.catchUp()
  const { pathname } = new URL(phone.url())
  await phone.goto(`${outer.faces.url}/notices`)
  await phone.getByText('评审通过，待审核').first().waitFor()
  await phone.locator(`main a[href*="${pathname}"]`).first().click()
  await phone.locator('.time-line').getByText('评审通过', { exact: true }).waitFor()
  expect(await phone.locator('body').innerText()).not.toMatch(/苏文澜|高云霞|村里学得会/)
  await checkPage(phone, 'talent-told')
  await phone.context().close()
}
