/** The organiser's and the secretary's day, on an installation without the demo. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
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

test('the county reminds its branches in three clicks, and a secretary gets one reminder', async () => {
  expect(await remindBranches(county)).toBe(3)
  await seeOneReminder(county)
})

test('the county sends a notice, a secretary signs it offline, and the others are reminded', async () => {
  await sendAnnouncement(county)
  await signAnnouncementOnPhone(county)
  await remindUnsignedBranches(county)
})

test('the county designs a form, a secretary answers offline, and the county exports the totals', async () => {
  await designAndSendForm(county)
  await answerFormOffline(county)
  await exportFormTotals(county)
})

test('an anonymous reply written offline is sent without the identity of its author', async () => {
  await answerSurveyAnonymously(county)
})

test('the reminded secretary files a 主题党日 with photos in eight taps and two fields', async () => {
  await fileThemeDay(county)
})

test('the township edits two members at once, and undoes it', async () => {
  await editRosterAndUndo(county)
})
