/**
 * Test steps for panels and scheduling (专家组和日程). The office invites experts, one expert declares a relative on the phone, and the
 * office draws six panels and schedules sixteen sessions on one day. Also covers the monitoring desk on that day.
 */
import { randomUUID } from 'node:crypto'
import { expect } from 'vitest'
import { answerAsExpert, getDesk, getSchedulePaper, putSchedule } from '#contract/appraisal/panels'
import type { Role } from '#contract/roles'
import { Scope, sql } from '#platform'
import { oneDaySchedule, inviteMembers, nextWorkingDay, type AssessmentParams, readPanels } from '../../../server/test/drivers/panels.ts'
import { Person } from '../../../server/test/harness/person.ts'
import { checkBothThemes, saveScreenshot, checkPage } from '../testSite.ts'
import type { Scenario } from '../life/scenario.ts'
import { openPhoneTask } from './phoneTasks.ts'

/** Thirty experts sit on panels. The rest are substitutes. */
const invitedCount = 33

/**
 * Opens a new session for the current holder of a role.
 * @param id the ID of the account, or of the node where the post is held
 */
export const signInPostHolder = (stage: Scenario, role: Role, id: string): Promise<Person> =>
  stage.inside(async (ctx) => {
    const holder = await ctx.get(sql<{ accountId: string; postId: string; memberId: string | null }>`
      select a.id as "accountId", p.id as "postId", a.subject_id as "memberId" from platform.account a join platform.post p on p.account_id = a.id
      where ${id} in (a.id, p.node_id) and p.role = ${role} and coalesce(p.until_day, 'infinity') >= platform.today() order by p.id limit 1`)
    const deviceId = randomUUID()
    const token = await stage.app.services.identity.openSession(ctx, holder.accountId, deviceId, '测试设备')
    return new Person(stage.app.http, { ...holder, token, deviceId })
  })

/** Lists members of the units who have an account, hold no office and have a unique name there. */
async function listExpertCandidates(stage: Scenario, organisationId: string) {
  const { path } = await stage.nodeOf(organisationId)
  return stage.inside((ctx) =>
    ctx.query(sql<{ memberId: string; accountId: string; name: string }>`
      select m.id as "memberId", a.id as "accountId", m.name from members.member m join platform.account a on a.subject_id = m.id
      where ${new Scope(path).covers(sql`m.path`)} and not exists (select from platform.post where account_id = a.id and role <> 'MEMBER')
        and not exists (select from members.member n where n.id <> m.id and starts_with(n.name, m.name) and ${new Scope(path).covers(sql`n.path`)})
      order by m.id limit ${invitedCount}`),
  )
}

/**
 * Draws the panels for a published scheme and announces the schedule.
 * @returns the day, and each unit with its session, seats and time
 */
export async function drawAndSchedule(stage: Scenario, office: Person, params: AssessmentParams, day = nextWorkingDay(stage.today())) {
  const [first = expect.unreachable('nobody can be invited'), ...others] = await listExpertCandidates(stage, params.organisationId)
  const desk = await stage.open(office, '/console', { size: 'console' })
  await desk.getByRole('link', { name: /去邀请/ }).click()
  await desk.getByRole('button', { name: '邀请专家' }).click()
  await desk.getByLabel('本级及下级党员').fill(first.name)
  await desk.locator('.ant-select-item-option').filter({ hasText: first.name }).first().click()
  await checkPage(desk, 'panels-invite')
  await desk.getByRole('button', { name: '发送邀请（1位）' }).click()
  await desk.getByRole('row', { name: first.name }).waitFor()
  await inviteMembers(
    office,
    params,
    others.map(({ memberId }) => memberId),
  )

  const phone = await stage.open(await signInPostHolder(stage, 'MEMBER', first.accountId), '/')
  await openPhoneTask(phone, '回复')
  await phone.getByText('本单位（系统识别）').waitFor()
  await phone.getByLabel('请选择其他回避单位').selectOption({ index: 1 })
  await phone.getByRole('button', { name: '亲属关系' }).click()
  await phone.getByText(`亲属关系（${first.name}申报）`).waitFor()
  await checkBothThemes(phone, 'panels-invitation')
  await phone.getByRole('button', { name: '接受邀请' }).click()
  await phone.getByText('您已确认担任').waitFor()
  for (const { accountId } of others)
    await (
      await signInPostHolder(stage, 'EXPERT', accountId)
    ).call(answerAsExpert, { params: { assessmentId: params.assessmentId }, body: { takesPart: true } })

  await desk.goto(`${stage.faces.url}/console/panels`)
  await desk.getByLabel('组数').fill('6')
  await desk.locator('.panels-form').getByText('基层党建').click()
  await desk.locator('.panels-form').getByText('工程技术').click()
  await checkPage(desk, 'panels-draw')
  await desk.getByRole('button', { name: /^抽\s?签$/ }).click()
  await desk.getByRole('heading', { name: '第6组' }).waitFor()
  await desk.locator('.panel-members button').first().click()
  await checkBothThemes(desk, 'panels-drawn')

  await desk.getByRole('link', { name: '编排日程' }).click()
  await desk.getByLabel('第1天').fill(day)
  await desk.getByLabel('考核室（间）').fill('3')
  await desk.getByRole('button', { name: '生成日程' }).click()
  await desk.getByText('3间考核室仅可安排12场').waitFor()
  await checkPage(desk, 'panels-obstacle')
  await desk.getByRole('button', { name: '考核室增至4间' }).click()
  await desk.locator('.slot').nth(15).waitFor()
  await office.call(putSchedule, { params, body: oneDaySchedule(day) })
  await desk.locator('.slot').first().click()
  await desk
    .getByRole('button', { name: /专家组场次冲突/ })
    .first()
    .click()
  await desk.getByRole('alert').getByText('场次时间冲突').first().waitFor()
  await checkBothThemes(desk, 'panels-clash')
  await desk.getByRole('button', { name: '自动调整' }).click()
  await desk.getByText('冲突已消除').waitFor()
  await desk.keyboard.press('Escape')
  await desk.getByRole('button', { name: '发布日程（16场）' }).click()
  await desk.getByText('已通知16场').waitFor()
  await desk.getByText('2,310小时').waitFor()
  await checkPage(desk, 'panels-schedule')
  expect(await stage.keepPaper('考核日程', await office.call(getSchedulePaper, { params }))).toMatch(/1天120小时.*11天2310小时.*4天840小时/)

  const { units } = await readPanels(office, params)
  const secretary = await stage.open(await signInPostHolder(stage, 'BRANCH_SECRETARY', units[0]?.unitId ?? ''), '/')
  await openPhoneTask(secretary, '回复')
  await secretary.getByRole('button', { name: '确认参加' }).waitFor()
  await checkBothThemes(secretary, 'panels-appointment')
  await secretary.getByRole('button', { name: '确认参加' }).click()
  await secretary.getByText('抽签记录').click()
  await secretary.getByRole('button', { name: '核验抽签结果' }).click()
  await secretary.getByText('核验一致').waitFor()
  await saveScreenshot(secretary, 'panels-repeated')
  return { day, units }
}

/**
 * Calls a late participant from the desk with one click. Run it on the day of the sessions while a participant is late. At 09:00, the
 * chairs and units of the 08:30 sessions are late unless they have joined.
 */
export async function checkMonitoringDesk(stage: Scenario, office: Person, params: AssessmentParams): Promise<void> {
  const desk = await stage.open(office, '/console', { size: 'console' })
  await desk.getByRole('link', { name: /进入考核调度台/ }).click()
  await desk.locator('.desk-late').getByRole('button', { name: /^呼叫/ }).first().click()
  await desk.locator('.desk-late').getByText('呼叫中').waitFor()
  expect((await office.call(getDesk, { params })).sessions.flatMap(({ people }) => people.map(({ ring }) => ring))).toContain('RINGING')
  await checkPage(desk, 'panels-desk')
  // The video desk has the same rooms, layouts and host controls.
  await desk.goto(`${stage.faces.url}/console/video-desk`)
  await desk.getByRole('link', { name: '考核连线' }).click()
  await desk.getByRole('button', { name: '9画面' }).click()
  await desk.locator('.desk-wall[data-size="9"]').getByRole('button', { name: /^进入/ }).first().click()
  await desk.getByRole('button', { name: '会控' }).click()
  await desk.getByRole('button', { name: '发起点名' }).waitFor()
  await checkPage(desk, 'panels-video-desk')
  await desk.context().close()
  const bigScreen = await stage.open(office, '/screen/desk', { size: 'screen' })
  await bigScreen.getByRole('heading', { name: /共16场/ }).waitFor()
  await checkPage(bigScreen, 'panels-wall')
  await bigScreen.context().close()
}
