import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { listPastSheets } from '#contract/public-services/pastCases'
import { type TestApp, createTestApp } from '#test-app'
import { importFile, undoFile } from '../../../../test/drivers/importFile.ts'
import { deskAt, seedOffices } from '../../../../test/fixtures/offices.ts'

vi.setConfig({ testTimeout: 120_000 })

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
})
afterAll(() => testApp.close())

test('past cases come from every sheet under other headings, are imported once, and can be undone', async () => {
  const { person, organisationId } = await deskAt(testApp, '马局长', '532530000000', 'CIVIL_AFFAIRS', 'AGENCY_HEAD')
  const headings = ['办件编号', '事项名称', '申请人姓名', '身份证号码', '受理日期', '办结时间', '办理结果', '所在村或乡镇']
  const row = (former: string, closedOn: string, item = '高龄津贴') => [
    former,
    item,
    '测　甲',
    '无',
    new Date('2019-03-01'),
    closedOn,
    '已办结',
    '金水河镇',
  ]
  const file = {
    封面: [['填表说明']],
    上半年: [headings, row('A1', '2019/3/8'), row('A2', '2018-03-08')],
    下半年: [headings, row('A3', '2019.9.1'), row('A4', '2019.9.1', '发大财')],
  }
  const load = () => importFile(testApp, person, { kind: 'past-cases', into: { id: organisationId }, file })
  const listSheets = async () => (await person.call(listPastSheets, { params: { organisationId } })).items

  const first = await load()
  expect(first.outcomes).toEqual(['added', 'failed', 'added', 'failed'])
  expect(first.rows[0]?.display).toMatchObject({ name: '测甲', receivedOn: '2019-03-01', closedOn: '2019-03-08', result: '办结' })
  expect(first.rows.flatMap(({ problems }) => problems.map(({ field }) => field))).toEqual(['closedOn', 'item'])
  expect((await load()).outcomes).toEqual(['unchanged', 'failed', 'unchanged', 'failed'])
  expect(await listSheets()).toMatchObject([{ cases: 2 }])
  expect((await undoFile(testApp, person, first.id)).outcomes).toEqual(['undone', 'failed', 'undone', 'failed'])
  expect(await listSheets()).toEqual([])
})

test('a place may lack its ending, such as 乡 or 村', async () => {
  const { person, organisationId } = await deskAt(testApp, '李局长', '532530000000', 'CIVIL_AFFAIRS', 'AGENCY_HEAD')
  const file = [
    ['办件编号', '事项名称', '申请人姓名', '受理日期', '办结时间', '办理结果', '所在村或乡镇'],
    ...['铜厂', '南科', '没有'].map((place, n) => [`B${n}`, '高龄津贴', '测乙', '2019-03-01', '2019-03-08', '办结', place]),
  ]
  const { outcomes } = await importFile(testApp, person, { kind: 'past-cases', into: { id: organisationId }, file })
  expect(outcomes).toEqual(['added', 'added', 'failed'])
})
