import { afterAll, beforeAll, expect, test } from 'vitest'
import { listCases } from '#contract/core/cases'
import { listHolidaySchedules, putHolidaySchedule } from '#contract/directory/holidays'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type TestApp } from '#test-app'
import { setClock } from '#platform'
import { checkCharacter, setEnteredSchedules, isWorkingDay } from '#rules'
import { deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs, runJobToEnd } from '../../../test/harness/passTime.ts'
import { smallTree } from '../../../test/harness/tree.ts'

let testApp: TestApp
beforeAll(async () => {
  setClock('2034-10-31T10:00:00+08:00')
  // No branches: their duties would have to be recomputed after each clock change.
  testApp = await createTestApp(smallTree.filter(({ kind }) => kind !== 'BRANCH'))
})
afterAll(() => testApp.close())

/** A fictional schedule based on the statutory holidays of 2035. */
const schedule = {
  source: '测试通知〔2034〕1号',
  holidays: [
    { name: '元旦', from: '2035-01-01', until: '2035-01-03' },
    { name: '春节', from: '2035-02-07', until: '2035-02-14' },
    { name: '清明节', from: '2035-04-05', until: '2035-04-07' },
    { name: '劳动节', from: '2035-05-01', until: '2035-05-05' },
    { name: '端午节', from: '2035-06-09', until: '2035-06-11' },
    { name: '中秋节', from: '2035-09-15', until: '2035-09-17' },
    { name: '国庆节', from: '2035-10-01', until: '2035-10-07' },
  ],
  workdays: ['2035-02-04'],
}
const paramsFor = (name: string, year = '2035') => ({ organisationId: testApp.node(name).id, year })

async function holidayTasks(role: 'SECURITY_ADMIN' | 'AUDITOR', organisation: string): Promise<string[]> {
  const { items } = await (await testApp.signIn(role, organisation)).call(listMyTasks)
  return items.filter(({ kind }) => kind === 'holidays.enter').map(({ title }) => title.zh)
}

test('top administrators have a task for a missing current year, and from 1 November for the next', async () => {
  expect(await holidayTasks('SECURITY_ADMIN', '省委')).toEqual(['录入2034年节假日安排'])
  setClock('2034-11-01T00:10:00+08:00')
  expect(await holidayTasks('SECURITY_ADMIN', '省委')).toEqual(['录入2034年节假日安排', '录入2035年节假日安排'])
  expect(await holidayTasks('SECURITY_ADMIN', '甲县委')).toEqual([])
  expect(await holidayTasks('AUDITOR', '省委')).toEqual([])
})

test('an invalid schedule, a distant year and a lower organisation are rejected, and nothing is stored', async () => {
  const [top, county] = [await testApp.signIn('ORG_DEPARTMENT', '省委'), await testApp.signIn('ORG_DEPARTMENT', '甲县委')]
  expect(
    await top.refusal(putHolidaySchedule, { params: paramsFor('省委'), body: { ...schedule, workdays: ['2035-02-05'] } }),
  ).toMatchObject({
    fields: [{ path: 'body.workdays.0' }],
  })
  expect(await top.refusal(putHolidaySchedule, { params: paramsFor('省委', '2053'), body: schedule })).toMatchObject({
    fields: [{ path: 'path.year' }],
  })
  expect((await county.refusal(putHolidaySchedule, { params: paramsFor('甲县委'), body: schedule })).code).toBe('KIND_NOT_APPLICABLE')
  expect((await testApp.stranger.call(listHolidaySchedules)).items).toEqual([])
})

test('an entered year ends the task and moves the deadline of an open case, also in a worker that has not reloaded @main', async () => {
  setClock('2034-12-29T10:00:00+08:00')
  await seedOffices(testApp)
  const desk = await deskAt(testApp, '罗窗口', '532530102000')
  const digits = '53000019400102001'
  const applicant = { name: '李老根', identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' }
  await desk.open('service.old-age-allowance', { applicant, account: '6230000000001234', delivery: 'ELECTRONIC' }, '532530102201')
  const due = async () =>
    (await desk.person.call(listCases, { params: { organisationId: desk.organisationId }, query: { view: 'waiting' } })).items[0]?.due
  await runJobToEnd(testApp.app, 'cases.watchCalendar')
  // Five working days after Friday 29 December; 1 January is a statutory holiday.
  expect(await due()).toBe('2035-01-08')

  const top = await testApp.signIn('SYSTEM_ADMIN', '省委')
  expect(await top.call(putHolidaySchedule, { params: paramsFor('省委'), body: schedule })).toMatchObject({ year: 2035, version: 1 })
  expect(await holidayTasks('SECURITY_ADMIN', '省委')).toEqual(['录入2034年节假日安排'])
  for (const run of [() => runJobToEnd(testApp.app, 'cases.watchCalendar'), () => runQueuedJobs(testApp.app, 'cases.reckon')]) {
    setEnteredSchedules([])
    await run()
  }
  expect(await due()).toBe('2035-01-10')
})

test('the same request again changes nothing, a correction needs the current version, and a new process loads it', async () => {
  const top = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const params = paramsFor('省委')
  expect(await top.call(putHolidaySchedule, { params, body: schedule })).toMatchObject({ version: 1 })
  const corrected = { ...schedule, workdays: ['2035-02-04', '2035-02-17'] }
  expect((await top.refusal(putHolidaySchedule, { params, body: corrected })).code).toBe('STALE_VERSION')
  await top.call(putHolidaySchedule, { params, body: { ...corrected, version: 1 } })
  expect((await testApp.stranger.call(listHolidaySchedules)).items).toMatchObject([{ ...corrected, year: 2035, version: 2 }])

  setEnteredSchedules([])
  expect(isWorkingDay('2035-02-17', '532530')).toBe(false)
  const second = await testApp.openBeside(testApp.dataDir)
  const works = isWorkingDay('2035-02-17', '532530')
  await second.close()
  expect(works).toBe(true)
})

test('the intranet stores its own schedule', async () => {
  const intranet = await createTestApp(undefined, { zone: 'intranet' })
  try {
    setClock('2034-12-29T10:00:00+08:00')
    const top = await intranet.signIn('SECURITY_ADMIN', '省委')
    await top.call(putHolidaySchedule, { params: { organisationId: intranet.node('省委').id, year: '2035' }, body: schedule })
    const { items } = await top.call(listMyTasks)
    expect(items.filter(({ kind }) => kind === 'holidays.enter').map(({ key }) => key)).toEqual(['holidays 2034'])
  } finally {
    await intranet.close()
  }
})
