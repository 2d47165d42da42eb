import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { listEntries, putEntry } from '#contract/directory/registers'
import { toCgcs2000 } from '#procedures'
import { type TestApp, createTestApp } from '#test-app'
import { importFile, type ImportInput, undoFile } from '../../../../test/drivers/importFile.ts'

vi.setConfig({ testTimeout: 120_000 })

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

test('entries come from every sheet, a second import changes nothing, and undo keeps what was edited since', async () => {
  const person = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const into = testApp.node('甲县委')
  const load = (file: ImportInput['file']) => importFile(testApp, person, { kind: 'registers', variant: 'equipment', into, file })
  const list = async () => (await person.call(listEntries, { params: { organisationId: into.id, register: 'equipment' }, query: {} })).items
  const file = {
    封面: [['填表说明']],
    甲村党支部: [
      ['名称', '类别', '状况', '启用时间'],
      ['广播', '应急广播', '能用', '2020.3.12'],
      ['电视', '彩电', '能用', '2020.3'],
    ],
    县里: [
      ['名称', '类别', '状况'],
      ['打印机', '打印复印', '待修'],
    ],
  }
  const first = await load(file)
  expect(first.outcomes).toEqual(['added', 'failed', 'added'])
  expect(first.rows[1]?.problems.map(({ field }) => field)).toEqual(['kind', 'boughtOn'])
  const speaker = (await list()).find(({ answers }) => answers['name'] === '广播')
  expect(speaker).toMatchObject({ organisationName: '甲村党支部', answers: { kind: 'SPEAKER', boughtOn: '2020-03-12' } })
  expect((await load(file)).outcomes).toEqual(['unchanged', 'failed', 'unchanged'])

  const params = { organisationId: testApp.node('甲村党支部').id, register: 'equipment', entryId: speaker?.id ?? '' }
  await person.call(putEntry, { params, body: { answers: { ...speaker?.answers, works: 'NO' }, version: 0 } })
  const stale = await load([
    ['名称', '类别', '状况', '所属单位', '版本（不要改）'],
    ['广播', '应急广播', '待修', '甲村党支部', 0],
  ])
  expect(stale.rows).toMatchObject([{ outcome: 'failed', problems: [{ field: '_version' }] }])
  expect((await undoFile(testApp, person, first.id)).outcomes).toEqual(['kept', 'failed', 'undone'])
  expect((await list()).map(({ answers }) => answers['name'])).toEqual(['广播'])
})

test('a second list warns that it overwrites, keeps what it leaves empty, and both are undone in turn', async () => {
  const person = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const into = testApp.node('甲县委')
  const load = (row: string[]) =>
    importFile(testApp, person, { kind: 'registers', variant: 'equipment', into, file: [['名称', '类别', '状况', '启用时间'], row] })
  const find = async () =>
    (await person.call(listEntries, { params: { organisationId: into.id, register: 'equipment' }, query: {} })).items.find(
      ({ answers }) => answers['name'] === '喇叭',
    )
  const first = await load(['喇叭', '应急广播', '能用', '2020.3.12'])
  const second = await load(['喇叭', '应急广播', '待修', ''])
  expect(second.rows).toMatchObject([{ outcome: 'changed', problems: [{ severity: 'warning' }] }])
  expect((await find())?.answers['boughtOn']).toBe('2020-03-12')
  for (const { id } of [second, first]) expect((await undoFile(testApp, person, id)).outcomes).toEqual(['undone'])
  expect(await find()).toBeUndefined()
})

test('the column 坐标系 converts a row’s coordinates, and an unknown system fails the row', async () => {
  const person = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const into = testApp.node('甲县委')
  const rows = ['', 'wgs-84', 'GCJ-02', '西安80'].map((system, n) => [`活动室${n}`, '一楼', 30, '103.15, 22.62', system])
  const file = [['名称', '地点', '座位', '经纬度', '坐标系'], ...rows]
  const result = await importFile(testApp, person, { kind: 'registers', variant: 'rooms', into, file })
  expect(result.rows.map(({ problems }) => problems.map(({ field }) => field))).toEqual([[], [], [], ['_coordinateSystem']])
  const { items } = await person.call(listEntries, { params: { organisationId: into.id, register: 'rooms' }, query: {} })
  const spot = [103.15, 22.62] as const
  expect(items.map(({ answers }) => answers['spot'])).toEqual([spot, spot, toCgcs2000(spot, 'GCJ02')])
})

test('a talent list with the usual headings and spellings is read', async () => {
  const person = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const into = testApp.node('甲县委')
  const file = [
    ['姓名', '出生年月', '工作单位', '人才层次', '专业领域', '学历', '手机号'],
    ['白建荣', '1980.03', '县人民医院', '省级', '医疗卫生', '硕士', '13800000001'],
    ['周玉燕', '1991年', '县农技站', '县级', '农业农村', '本科', ''],
    ['赵正东', '不详', '县一中', '县级', '教育', '', ''],
  ]
  const { outcomes } = await importFile(testApp, person, { kind: 'registers', variant: 'talents', into, file })
  expect(outcomes).toEqual(['added', 'added', 'failed'])
  const { items } = await person.call(listEntries, { params: { organisationId: into.id, register: 'talents' }, query: {} })
  expect(Object.fromEntries(items.map(({ answers }) => [answers['name'], answers]))).toMatchObject({
    白建荣: { born: '1980', unit: '县人民医院', education: '1', phone: '13800000001' },
    周玉燕: { born: '1991', education: '2' },
  })
})

test('a talent list tells namesakes apart by the year of birth, and a padded name is the same name', async () => {
  const person = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  const into = testApp.node('乙县委')
  const load = (...rows: string[][]) =>
    importFile(testApp, person, {
      kind: 'registers',
      variant: 'talents',
      into,
      file: [['姓名', '出生年份', '工作单位', '人才层次', '专业领域', '联系电话'], ...rows],
    })
  const first = await load(
    ['李 明', '1970', '县医院', '州级', '卫生', '+86 13800004444'],
    ['李明', '1992', '县文旅局', '市级', '文旅', '无'],
    ['王未来', '2150', '县医院', '县级', '卫生', ''],
  )
  expect(first.outcomes).toEqual(['added', 'added', 'failed'])
  expect(first.rows[1]?.problems[0]?.message.zh).toContain('李明（1992）')
  const second = await load(
    ['李明', '1995', '镇小学', '县级', '教育', ''],
    ['李明', '1970', '县医院', '州级', '卫生', ''],
    ['李明(1992)', '1992', '县文旅局', '市级', '文旅', ''],
  )
  expect(second.outcomes).toEqual(['added', 'unchanged', 'unchanged'])
  const { items } = await person.call(listEntries, { params: { organisationId: into.id, register: 'talents' }, query: {} })
  expect(items.map(({ answers }) => answers)).toMatchObject([
    { name: '李明', born: '1970', level: 'PREFECTURAL', field: 'HEALTH', phone: '13800004444' },
    { name: '李明（1992）', field: 'CULTURE' },
    { name: '李明（1995）' },
  ])
})
