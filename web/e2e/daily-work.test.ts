/** The organiser's and the secretary's day, on an installation without the demo. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { listForms } from '#contract/administration/forms'
import { getMember, listMembers } from '#contract/directory/members'
import { listDuties } from '#contract/party-life/duties'
import { listMyTasks } from '#contract/portal/tasks'
import { remindUnsignedBranches, sendAnnouncement, signAnnouncementOnPhone } from './daily-work/announcements.ts'
import { type County, createCounty } from './daily-work/county.ts'
import { answerFormOffline, answerSurveyAnonymously, designAndSendForm, exportFormTotals } from './daily-work/forms.ts'
import { editRosterAndUndo, remindBranches, seeOneReminder } from './daily-work/reminders.ts'
import { fileThemeDay } from './daily-work/themeDay.ts'

let county: County
beforeAll(async () => {
  county = await createCounty()
})
afterEach(() => county.closePages())
afterAll(() => county.close())

async function secretariesWithTask(kind: string): Promise<string[]> {
  const names: string[] = []
  for (const name of ['李建国', '吴天明', '杨建平'] as const)
    if ((await (await county.as(name)).call(listMyTasks)).items.some((task) => task.kind === kind)) names.push(name)
  return names
}

const at = async (name: Parameters<County['node']>[0]) => ({ organisationId: (await county.node(name)).id })

test('the county reminds its branches in three clicks, and a secretary gets one reminder', async () => {
  expect(await remindBranches(county)).toBe(3)
  await seeOneReminder(county)
})

test('the county sends a notice, a secretary signs it offline, and the others are reminded', async () => {
  await sendAnnouncement(county)
  await signAnnouncementOnPhone(county)
  await remindUnsignedBranches(county)
  expect(await secretariesWithTask('announcements.sign')).toEqual(['吴天明', '杨建平'])
})

test('the county designs a form, a secretary answers offline, and the county exports the totals', async () => {
  await designAndSendForm(county)
  await answerFormOffline(county)
  await exportFormTotals(county)
  expect(await secretariesWithTask('cases.owed')).toEqual(['杨建平'])
})

test('an anonymous reply written offline is sent without the identity of its author', async () => {
  await answerSurveyAnonymously(county)
  const { items } = await (await county.as('周敏')).call(listForms, { params: await at('蓝田县委') })
  expect(items[0]).toMatchObject({ anonymous: true, replies: 1 })
})

test('the reminded secretary files a 主题党日 with photos in eight taps and two fields', async () => {
  await fileThemeDay(county)
  await county.testApp.catchUp()
  const query = { ruleId: 'MEET-THEME', period: '2026-08' }
  const { items } = await (await county.as('周敏')).call(listDuties, { params: await at('沙河村党支部'), query })
  expect(items).toMatchObject([{ state: 'MET' }])
})

test('the township edits two members at once, and undoes it', async () => {
  await editRosterAndUndo(county)
  const [town, params] = [await county.as('罗组委'), await at('沙河村党支部')]
  const memberId = (await town.call(listMembers, { params })).items.find(({ name }) => name === '张德福')?.id ?? ''
  expect(await town.call(getMember, { params: { ...params, memberId } })).toMatchObject({ work: '' })
})
