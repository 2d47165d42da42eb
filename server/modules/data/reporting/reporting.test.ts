import { randomUUID } from 'node:crypto'
import { strFromU8, unzipSync } from 'fflate'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as contract from '#contract/data/reporting'
import { listMyTasks } from '#contract/portal/tasks'
import { setClock, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withFacts } from '../../../test/drivers/analytics.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'
import { deskOf, seedOffices } from '../../../test/fixtures/offices.ts'
import { buildWorkbook, type Rows } from '../../../test/fixtures/workbook.ts'
import { smallTree } from '../../../test/harness/tree.ts'
import { cellAt, loadWorkbook, type Sheet } from '../../../test/readers/workbook.ts'

const areas: Record<string, string> = { 甲镇党委: '532530102000', 甲村党支部: '532530102201', 乙村党支部: '532530102202' }
const period = { from: '2026-01', until: '2026-05' }
let testApp: TestApp
let township: Person
let secretaries: Person[]

beforeAll(async () => {
  setClock(new Date('2026-05-20T10:00:00+08:00'))
  testApp = await createTestApp(smallTree.map((each) => ({ ...each, ...(each.name in areas && { areaCode: areas[each.name] ?? '' }) })))
  await seedOffices(testApp)
  township = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  secretaries = [await testApp.signIn('BRANCH_SECRETARY', '甲村党支部'), await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')]
  await registerMembers(township, testApp.node('甲村党支部'), 5, { branchSince: '2020-01-01' })
  await registerMembers(township, testApp.node('甲村党支部'), 2, { branchSince: '2026-05-01', gender: '2' })
  await registerMembers(township, testApp.node('乙村党支部'), 3, { branchSince: '2020-01-01' })
})
afterAll(() => testApp.close())

function drawForm(rows: Rows, merges: string[] = []): Promise<Buffer> {
  return buildWorkbook({ 表一: { rows, merges, cells: new Map([['0,0', { style: { font: { size: 18 } } }]]) } })
}
const upload = (body: Buffer, name = '表.xlsx') =>
  township.call(contract.uploadForm, { params: { formId: randomUUID() }, query: { name }, body })
const bindingsOf = ({ columns }: contract.ReportForm) =>
  columns.map(({ kind, binding }) =>
    binding === null ? kind : `${binding.metric}${binding.filters.length > 0 ? JSON.stringify(binding.filters) : ''}`,
  )

async function fill(formId: string, body: { period: typeof period } | { requestId: string } = { period }) {
  const bytes = await withFacts<Buffer>(testApp.app, () => township.ask(contract.fillForm, { params: { formId }, body }))
  const [sheet, notes] = (await loadWorkbook(bytes)).sheets as [Sheet, Sheet]
  const read = ({ rows, cells, merges }: Sheet) =>
    rows.map((values, row) =>
      values
        .map((value, column) => {
          const merge = merges?.find(
            (each) => each.startRow <= row && row <= each.endRow && each.startCol <= column && column <= each.endCol,
          )
          if (merge && (merge.startRow !== row || merge.startCol !== column)) return '~'
          const formula = cells?.get(`${row},${column}`)?.formula
          return formula ? `=${formula}` : String(value ?? '')
        })
        .join('|'),
    )
  return { sheet, rows: read(sheet), notes: read(notes) }
}

describe('an office’s own form', () => {
  test('is bound by its headings and filled for every unit, keeping its title, merged cells, formulas and footer @main', async () => {
    const form = await upload(
      await drawForm(
        [
          ['党员情况统计表'],
          ['填报单位：', '', '', '填报日期：'],
          ['序号', '村（社区）', '党员', '', '', '困难党员数', '备注'],
          ['', '', '总 数', '其中女党员（人）', '60岁以下'],
          ['', '', '', '', '', '', { formula: 'D5/C5' }],
          ['合计', '', '', '', '', '', { formula: 'SUM(G5:G5)' }],
          ['填表人：'],
        ],
        ['A1:G1', 'A3:A4', 'B3:B4', 'C3:E3', 'F3:F4', 'G3:G4', 'A6:B6', 'A7:C7'],
      ),
    )
    expect(form).toMatchObject({ title: '党员情况统计表', level: 'village' })
    expect(bindingsOf(form)).toEqual(['SERIAL', 'UNIT', 'members', 'women', 'members[{"max":60,"dimension":"age"}]', 'ASKED', 'KEPT'])
    const { sheet, rows, notes } = await fill(form.id)
    expect(rows.slice(4)).toEqual([
      '1|甲村党支部|7|2|7||=D5/C5',
      '2|乙村党支部|3|0|3||=D6/C6',
      '合计|~|10|2|10||=SUM(G5:G6)',
      '填表人：|~|~||||',
    ])
    expect([cellAt(sheet, 'A1').style?.font?.size, cellAt(sheet, 'C5').value]).toEqual([18, 7])
    expect(notes).toContain('统计范围：甲镇党委')
  })

  test('keeps its own order of units, matches them by their area’s name, and names those that it cannot match', async () => {
    const { name } = await testApp.inside((ctx) =>
      ctx.get(sql<{ name: string }>`select short_name as name from areas.area where code = '532530102202'`),
    )
    const form = await upload(await drawForm([['单位', '党员数'], [name], ['不存在村']]))
    const { rows, notes } = await fill(form.id)
    expect(rows).toEqual(['单位|党员数', `${name}|3`, '不存在村|', '甲村党支部|7', '合计|10'])
    expect(notes[0]).toContain('不存在村')
  })

  test('may be a CSV file in GBK, and may mix party and service figures', async () => {
    // 单位,党员数,办结
    const form = await upload(Buffer.from('b5a5cebb2cb5b3d4b1cafd2cb0ecbde10d0a', 'hex'), '月报.csv')
    expect([form.title, ...bindingsOf(form)]).toEqual(['月报', 'UNIT', 'members', 'closed'])
    expect((await fill(form.id)).rows).toEqual(['单位|党员数|办结', '甲村党支部|7|0', '乙村党支部|3|0', '合计|10|0'])
  })

  test('leaves column numbers and an example alone, and puts the total last', async () => {
    const { id } = await upload(
      await drawForm([
        ['序号', '单位', '党员数'],
        ['甲', '乙', '1'],
        ['例', 'XX村', '100'],
        ['', '乙村党支部'],
        [''],
        [''],
        ['', '甲村党支部'],
      ]),
    )
    expect((await fill(id)).rows.slice(1)).toEqual(['甲|乙|1', '例|XX村|100', '1|乙村党支部|3', '||', '||', '2|甲村党支部|7', '|合计|10'])
  })

  test('grows its merged cells, print area, conditional formats and the references of other sheets with the added rows', async () => {
    const file = await buildWorkbook({
      表1: {
        rows: [['单位', '', '党员数', '两倍'], ['', '', '', { formula: 'C2*2' }], ['合计']],
        merges: ['A1:B1', 'A2:B2'],
        pageSetup: { printArea: 'A1:D3' },
        conditionalRules: [{ range: 'C2:C2', type: 'cellIs', operator: 'greaterThan', formula: '5', priority: 1, style: {} }],
      },
      汇总: [[{ formula: '表1!C3+C3' }]],
    })
    const form = await upload(file)
    expect(bindingsOf(form).slice(2)).toEqual(['members', 'KEPT'])
    const filled = await fill(form.id)
    expect(filled.rows.slice(1, 3)).toEqual(['甲村党支部|~|7|=C2*2', '乙村党支部|~|3|=C3*2'])
    expect([filled.sheet.pageSetup?.printArea, filled.notes]).toEqual(['A1:D4', ['=表1!C4+C3']])
    expect(filled.sheet.conditionalRules).toMatchObject([{ range: 'C2:C3' }])
  })

  test('does not bind a column under another year', async () => {
    const form = await upload(
      await drawForm(
        [
          ['单位', '2025年', ''],
          ['', '党员总数', '党支部数'],
        ],
        ['A1:A2', 'B1:C1'],
      ),
    )
    expect(bindingsOf(form)).toEqual(['UNIT', 'ASKED', 'ASKED'])
  })

  test.each(['去年党员数', '困难党员数', '党员和党支部'])('does not guess a metric for the heading %s', async (heading) => {
    expect(bindingsOf(await upload(await drawForm([['单位', heading]])))).toEqual(['UNIT', 'ASKED'])
  })

  test.each([
    ['an empty file', Buffer.alloc(0)],
    ['a damaged file', Buffer.from('PK\u0003\u0004 cut short')],
    ['a file without headings', Buffer.from('只有一句话')],
    ['a file without a column of units', Buffer.from('党员数,党支部数')],
    ['a file with the units across the top', Buffer.from('指标,甲村,乙村')],
    ['a file with too many columns', Buffer.from(Array.from({ length: 61 }, (_, n) => `列${n}`).join())],
  ])('is refused if it is %s', async (_what, body) => {
    expect(
      (await township.refusal(contract.uploadForm, { params: { formId: randomUUID() }, query: { name: 'a.xlsx' }, body })).status,
    ).toBe(400)
  })

  test('needs one column of names and a known metric, and belongs to its office', async () => {
    const { id: formId, title, level, columns, version } = await upload(await drawForm([['单位', '党员数']]))
    const detailFor = async (changed: typeof columns) =>
      (await township.refusal(contract.putForm, { params: { formId }, body: { title, level, version, columns: changed } })).detail
    expect(await detailFor(columns.with(0, { heading: '单位', kind: 'KEPT', binding: null }))).toContain('单位名称')
    expect(
      await detailFor(columns.with(1, { heading: '数', kind: 'METRIC', binding: { subject: 'members', metric: 'none', filters: [] } })),
    ).toContain('B 列')
    expect((await secretaries[0]?.refusal(contract.fillForm, { params: { formId }, body: { period } }))?.status).toBe(404)
  })
})

describe('a request for figures', () => {
  const request = (formId: string) => ({
    params: { requestId: randomUUID() },
    body: { formId, period, dueOn: '2026-05-27', purpose: '半年总结', minutes: 5 },
  })

  test('is refused for what the platform can compute', async () => {
    const { id: formId, title, level, columns, version } = await upload(await drawForm([['单位', '党员数']]))
    expect((await township.refusal(contract.putRequest, request(formId))).detail).toContain('无需下级填报')
    await township.call(contract.putForm, {
      params: { formId },
      body: { title, level, version, columns: columns.with(1, { heading: '党员数', kind: 'ASKED', binding: null }) },
    })
    expect((await township.refusal(contract.putRequest, request(formId))).detail).toContain('“党员数”平台已有数据')
  })

  test('is approved, asks each unit only for the missing columns, and adds up the replies', async () => {
    const { id: formId } = await upload(await drawForm([['单位', '党员数', '走访户数', '慰问金', '覆盖率']]))
    const input = request(formId)
    const { requestId } = input.params
    expect((await township.refusal(contract.putRequest, { ...input, body: { ...input.body, dueOn: '2026-05-01' } })).fields[0]?.path).toBe(
      'body.dueOn',
    )
    expect(await township.call(contract.putRequest, input)).toMatchObject({
      state: { zh: '待审核' },
      asked: ['走访户数', '慰问金', '覆盖率'],
      computed: ['党员数'],
    })
    await township.call(contract.putRequest, input)
    const [first, second] = secretaries as [Person, Person]
    const reply = (branch: string, values: number[]) => ({
      params: { organisationId: testApp.node(branch).id, requestId },
      body: { values },
    })
    const taskLinks = async () => (await first.call(listMyTasks)).items.flatMap(({ kind, href }) => (kind === 'cases.owed' ? [href] : []))
    expect([await taskLinks(), (await first.refusal(contract.putOwnReply, reply('甲村党支部', [1, 1]))).code]).toEqual([[], 'WRONG_STATE'])

    await deskOf(await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委'), testApp.node('甲镇党委').id).take(requestId, 'agree')
    expect(await taskLinks()).toEqual([`/figure-requests/${testApp.node('甲村党支部').id}/${requestId}`])
    expect((await first.refusal(contract.putOwnReply, reply('甲村党支部', [1]))).fields[0]?.path).toBe('body.values')
    await first.call(contract.putOwnReply, reply('甲村党支部', [99, 0.1, 80]))
    await first.call(contract.putOwnReply, reply('甲村党支部', [12, 0.1, 80]))
    expect(await taskLinks()).toEqual([])
    expect((await fill(formId, { requestId })).rows.slice(1)).toEqual([
      '甲村党支部|7|12|0.1|80',
      '乙村党支部|3|未报|未报|未报',
      '合计|10|12|0.1|—',
    ])
    await second.call(contract.putOwnReply, reply('乙村党支部', [8, 0.2, 90]))
    expect((await township.call(contract.getReplies, { params: { requestId } })).totals).toEqual([20, 0.3, null])
    const { params } = reply('乙村党支部', [])
    await expectNoLostUpdate({
      readVersion: async () => (await second.call(contract.getOwnReply, { params })).version,
      save: (which, version) => second.ask(contract.putOwnReply, { params, body: { values: [which, 0.2, 90], version } }),
    })

    const outsider = await testApp.signIn('BRANCH_SECRETARY', '丙村党支部')
    expect((await outsider.refusal(contract.putOwnReply, reply('丙村党支部', [1, 1]))).status).toBe(404)
    expect((await township.refusal(contract.deleteForm, { params: { formId } })).code).toBe('WRONG_STATE')
  })
})

test('the briefing is a Word file with the month’s figures, their changes and a chart', async () => {
  const parts = unzipSync(await withFacts<Buffer>(testApp.app, () => township.ask(contract.getBriefing, { params: { month: '2026-05' } })))
  const text = strFromU8(parts['word/document.xml'] ?? new Uint8Array()).replaceAll(/<[^>]+>/g, '')
  expect(text).toContain('甲镇党委2026年5月数据简报')
  expect(text).toContain('党员数10名（同比+25.0%，环比+25.0%）')
  expect(text).toContain('六、党费暂无数据')
  expect(Object.keys(parts).filter((name) => /^word\/charts\/chart\d+\.xml$/.test(name))).toHaveLength(2)
  expect((await township.refusal(contract.getBriefing, { params: { month: '2026-06' } })).fields[0]?.path).toBe('path.month')
})
