/**
 * Test steps for a transfer from 隔界村 to 彝人古镇 in 楚雄, another prefecture. The member applies on the phone, and each officer finds
 * the next step in the to-do list.
 */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { getMyMember } from '#contract/directory/members'
import { demoId } from '#modules/directory/organisations'
import type { Node } from '#platform'
import type { Person } from '../../../server/test/harness/person.ts'
import { confirmTransfer, downloadStepDocument } from '../../../server/test/drivers/transfer.ts'
import { checkPage } from '../testSite.ts'
import type { Scenario } from './scenario.ts'
import { openAllTasks } from './tasks.ts'

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const clickLink = (page: Page, name: string | RegExp) => page.getByRole('link', { name }).first().click()

/** Locates the link of the task that contains this text. */
const taskLink = (page: Page, text: string) => page.locator('li, article').filter({ hasText: text }).last().getByRole('link').last()

/**
 * Completes the transfer without advancing the clock.
 * @param member signed in as a member of 隔界村
 * @returns the new branch and committee, and their officers
 */
export async function moveToAnotherPrefecture(
  stage: Scenario,
  member: Person,
): Promise<{ branch: Node; committee: Node; secretary: Person; admin: Person }> {
  const committee = await stage.nodeOf(demoId('village', '532301102006'))
  const branch = await stage.nodeOf(demoId('branch', '532301102006', '5'))
  const [oldSecretary, sender] = [await stage.named('李阿普', 'BRANCH_SECRETARY'), await stage.named('周丽萍', 'COMMITTEE_ADMIN')]
  const [admin, secretary] = [await stage.named('普秀兰', 'COMMITTEE_ADMIN'), await stage.named('鲁永康', 'BRANCH_SECRETARY')]
  const signedInMember = await stage.again(member)
  const { name } = (await signedInMember.call(getMyMember)) ?? expect.unreachable('no member')

  const phone = await stage.open(signedInMember, '/services', { size: 'phone' })
  await phone.getByRole('searchbox').waitFor()
  await stage.task('申请转接组织关系', phone, async () => {
    await phone.getByRole('searchbox').fill('转接')
    await clickLink(phone, /^组织关系转接/)
    await clickLink(phone, '开始申请')
    await phone.getByRole('radio', { name: '本平台内的党组织' }).click()
    await press(phone, '下一步')
    await phone.getByLabel('接收党委').fill('彝人古镇')
    await phone.getByRole('button', { name: new RegExp(`^${committee.name}`) }).click()
    await press(phone, '下一步')
    await phone.getByRole('radio', { name: '工作变动' }).click()
    await press(phone, '下一步')
    await press(phone, '提交')
    await phone.getByRole('heading', { name: '待支部核对' }).waitFor()
  })
  const caseId = new URL(phone.url()).pathname.split('/').at(-1) ?? ''
  await confirmTransfer({ who: oldSecretary, at: stage.village }, caseId)

  const desk = await stage.open(sender, '/console', { size: 'console' })
  await taskLink(desk, '待转出党委审批').waitFor()
  await stage.task('审批转出', desk, async () => {
    await taskLink(desk, '待转出党委审批').click()
    await press(desk, '同意转出')
    await desk.getByText('待接收党委接收').filter({ visible: true }).first().waitFor()
  })
  await checkPage(desk, 'transfer-approved')
  const township = { who: sender, at: stage.township }
  const letter = await stage.keepPaper('组织关系介绍信', await downloadStepDocument(township, caseId, 'issue'))
  for (const part of [`${name}同志系中共正式党员`, `${committee.name}：`, '有效期30天', '党费已交至']) expect(letter).toContain(part)

  const receiverPhone = await stage.open(admin, '/', { size: 'phone' })
  await openAllTasks(receiverPhone)
  await taskLink(receiverPhone, '待接收党委接收').click()
  await clickLink(receiverPhone, '接收并编入支部')
  await receiverPhone.getByRole('button', { name: branch.name }).click()
  await press(receiverPhone, '提交')
  await receiverPhone.getByRole('heading', { name: '待党员报到' }).waitFor()
  expect(await signedInMember.call(getMyMember)).toMatchObject({ organisationId: stage.village.id })

  const secretaryPhone = await stage.open(secretary, '/', { size: 'phone' })
  await secretaryPhone.getByRole('region', { name: '待办事项' }).waitFor()
  await stage.task('确认党员报到', secretaryPhone, async () => {
    await openAllTasks(secretaryPhone)
    await taskLink(secretaryPhone, '待党员报到').click()
    await clickLink(secretaryPhone, '确认报到')
    await press(secretaryPhone, '提交')
    await secretaryPhone.getByRole('heading', { name: '已报到，转接完成' }).waitFor()
  })
  await checkPage(secretaryPhone, 'transfer-arrived')
  expect(await signedInMember.call(getMyMember)).toMatchObject({ organisationId: branch.id, branchSince: stage.today() })
  expect(await stage.keepPaper('介绍信回执', await downloadStepDocument(township, caseId, 'arrive'))).toContain(`到${branch.name}报到`)
  await stage.catchUp()
  return { branch, committee, secretary, admin }
}
