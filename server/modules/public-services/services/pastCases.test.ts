/**
 * Tests the import of a civil affairs office's closed cases from a spreadsheet with some bad rows, and that it has no side effects.
 * PAST_ROWS=50000 gives the spreadsheet used in docs/benchmarks.md.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cases as ofCases } from '#modules/core/cases'
import { getCasePaper } from '#contract/core/caseDocuments'
import * as cases from '#contract/core/cases'
import { countCases } from '#contract/portal/overview'
import { listPastSheets, mostPastRows, putPastCases, undoPastSheet } from '#contract/public-services/pastCases'
import { type TestApp, createTestApp } from '#test-app'
import { sql } from '#platform'
import { parseSheetAnswers, type Cell, getColumnHeader, splitRowsIntoBatches, type SheetRow } from '#procedures'
import { pastCaseColumns } from '#procedures/services'
import { addDays, checkCharacter, dayOf } from '#rules'
import { type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { afterRetention } from '../../../test/drivers/retention.ts'

const size = Number(process.env['PAST_ROWS'] ?? 600)
const timeout = 30_000 + size * 10
const [county, town, village] = ['532530000000', '532530102000', '532530102201']
const today = dayOf(new Date())
let testApp: TestApp
let desks: Record<'head' | 'officer' | 'chief' | 'government', Desk>

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  desks = {
    head: await deskAt(testApp, '马局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD'),
    officer: await deskAt(testApp, '杨民政', county, 'CIVIL_AFFAIRS'),
    chief: await deskAt(testApp, '镇主任', town, undefined, 'AGENCY_HEAD'),
    government: await deskAt(testApp, '县长', county, undefined, 'AGENCY_HEAD'),
  }
})
afterAll(() => testApp.close())

/** Builds an identity number that no real person has, because its area code is not used. */
function identityOf(n: number): string {
  const digits = `530000${addDays('1930-01-01', Math.floor(n / 1000)).replaceAll('-', '')}${String(n % 1000).padStart(3, '0')}`
  return `${digits}${checkCharacter(digits)}`
}

type Cells = Record<keyof typeof pastCaseColumns, Cell>

/** Builds a valid row. Row 0 was closed today, and the others within the last ten years. */
const validRow = (n: number): Cells => ({
  former: `民〔2019〕${n}号`,
  item: '高龄津贴',
  name: n === 0 ? '阿依·木呷' : `李${n}`,
  identityNumber: n % 5 === 1 ? null : identityOf(n),
  receivedOn: n === 0 ? today : new Date(addDays(today, -20 - (n % 3650))),
  closedOn: n === 0 ? `${today} 09:30:00` : addDays(today, -10 - (n % 3650)).replaceAll('-', '/'),
  result: ['办结', '办结', '不予批准', '撤回'][n % 4] ?? '',
  place: n === 0 ? '金水河镇金水河村' : '金水河镇',
})

const mistakes: [Partial<Cells>, column: string, says: string][] = [
  [{ former: null }, '原办件编号', '不能为空'],
  [{ item: '发大财' }, '事项', '事项不存在'],
  [{ item: '城乡居民医保参保登记' }, '事项', '非本单位事项'],
  [{ name: ' ' }, '申请人', '不能为空'],
  [{ identityNumber: 530_000_193_001_010_000 }, '身份证号', '单元格格式异常'],
  [{ former: '5.3253E+17' }, '原办件编号', '单元格格式异常'],
  [{ name: '#N/A' }, '申请人', '单元格格式异常'],
  [{ receivedOn: '2019年2月30日' }, '收件日期', '请填写日期'],
  [{ closedOn: addDays(today, 1) }, '办结日期', '不能晚于今天'],
  [{ closedOn: '1999.1.1' }, '办结日期', '早于收件日期'],
  [{ result: '在办' }, '办理结果', '请填写办结'],
  [{ place: '彝人古镇社区' }, '所在村或乡镇', '本辖区无此地点'],
]
const badRowCount = Math.max(mistakes.length, size * 0.006)
const mistakeByRow = new Map(
  Array.from({ length: badRowCount }, (_, n) => [5 + n * Math.floor(size / badRowCount), mistakes[n % mistakes.length]]),
)

const rowsOf = (all: readonly Cells[]) =>
  parseSheetAnswers(pastCaseColumns, [
    ['历年办件'],
    Object.values(pastCaseColumns).map(getColumnHeader),
    ...all.map((one) => Object.values(one)),
  ]).rows
const sheet = rowsOf(Array.from({ length: size }, (_, n) => ({ ...validRow(n), ...mistakeByRow.get(n)?.[0] })))

async function importRows({ person, organisationId }: Desk, rows: readonly SheetRow[], { trial = false, batchId = randomUUID() } = {}) {
  const verdicts = []
  for (const part of splitRowsIntoBatches(rows, mostPastRows)) {
    const body = { trial, name: '历年办件.xlsx', rows: part.map(({ line, answers }) => ({ line, answers })) }
    verdicts.push(...(await person.call(putPastCases, { params: { organisationId, batchId }, body })).verdicts)
  }
  return verdicts
}
const countVerdicts = (verdicts: readonly { verdict: string }[]) =>
  Object.fromEntries([...Map.groupBy(verdicts, ({ verdict }) => verdict)].map(([verdict, those]) => [verdict, those.length]))
const countRows = async (table: string) =>
  (await testApp.inside((ctx) => ctx.get(sql<{ n: number }>`select count(*)::int as n from ${sql.raw(table)}`))).n
const find = async ({ person, organisationId }: Desk, query: { q?: string; area?: string }) =>
  (await person.call(cases.listCases, { params: { organisationId }, query: { view: 'all', ...query } })).items
const firstBatchId = randomUUID()

test('a dry run reports each bad row with its column and a remedy, and saves nothing', { timeout }, async () => {
  const verdicts = await importRows(desks.head, sheet, { trial: true })
  expect(countVerdicts(verdicts)).toEqual({ added: size - badRowCount, wrong: badRowCount })
  for (const [n, [, column, says = ''] = []] of mistakeByRow)
    expect(verdicts[n]?.faults).toMatchObject([{ column, says: { zh: expect.stringContaining(says) } }])
  const twice = await importRows(desks.head, rowsOf([validRow(1), { ...validRow(2), former: '民〔２０１９〕 1号' }]), { trial: true })
  expect(twice[1]?.faults[0]?.says.zh).toContain('与第3行重复')
  expect(await countRows('cases.case')).toBe(0)
})

test('interrupted, concurrent and corrected imports create each case exactly once', { timeout }, async () => {
  const otherEvents = `platform.event where type <> 'services.pastCases.changed'`
  const events = await countRows(otherEvents)
  const begun = sheet.slice(0, 100)
  const both = await Promise.all([1, 2].map(() => importRows(desks.head, begun, { batchId: firstBatchId })))
  const { added = 0, same } = countVerdicts(both.flat())
  expect(same).toBe(added)
  expect(countVerdicts(await importRows(desks.head, sheet, { batchId: firstBatchId }))).toEqual({
    added: size - badRowCount - added,
    same: added,
    wrong: badRowCount,
  })
  expect(countVerdicts(await importRows(desks.head, rowsOf([validRow(0), ...[...mistakeByRow.keys()].map(validRow)])))).toEqual({
    added: badRowCount,
    same: 1,
  })
  const other = await importRows(desks.head, rowsOf([{ ...validRow(0), name: '别人' }]))
  expect(other[0]?.faults[0]?.says.zh).toContain('内容不一致')
  expect([await countRows('cases.case'), await countRows('cases.packed'), await countRows('cases.entry')]).toEqual([size, size, 0])
  // Only the analytics facts are told, so there are no messages, rating links or counter updates.
  expect(await countRows(otherEvents)).toBe(events)
})

test('an imported case is found by former number, name, identity number and area, and shows its source', async () => {
  for (const query of [{ q: '民〔2019〕0号' }, { q: '阿依.木' }, { q: identityOf(0) }, { area: village }])
    expect(await find(desks.officer, query)).toMatchObject([{ name: '阿依·木呷', words: { zh: '高龄津贴' }, due: null, late: false }])
  const caseId = (await find(desks.government, { q: '民〔2019〕0号' }))[0]?.id ?? ''
  expect(await find(desks.chief, { q: '民〔2019〕0号' })).toEqual([])
  const params = { organisationId: desks.officer.organisationId, caseId }
  const detail = await desks.officer.person.call(cases.getCase, { params })
  expect(detail).toMatchObject({ stateWords: { zh: '历史办件：办结' }, certified: false, steps: [], clocks: [], waitsFor: [] })
  expect(detail.entries.at(-1)).toMatchObject({
    words: { zh: expect.stringContaining('导入（非本平台办理）') },
    by: { zh: expect.stringMatching(/民政局 马局长$/) },
    on: today,
    answers: { sheet: { name: '历年办件.xlsx' } },
  })
  expect(JSON.stringify(detail)).not.toContain(identityOf(0))
  const receipt = await desks.officer.person.refusal(getCasePaper, { params: { ...params, entryId: detail.entries[0]?.id ?? '' } })
  expect(receipt.code).toBe('NOT_FOUND')
})

test('an imported case is in no statistics or task list, even if closed today, and cannot be opened manually', async () => {
  const { person, organisationId } = desks.head
  const { systems } = await person.call(countCases, { params: { organisationId } })
  expect(systems.flatMap(({ figures }) => Object.values(figures)).filter((n) => n !== 0)).toEqual([])
  for (const measure of ofCases.measures ?? [])
    expect(await testApp.inside((ctx) => ctx.query(measure.rows(undefined, '2000-01-01')))).toEqual([])
  expect(await desks.officer.waiting()).toEqual([])
  const answers = { former: '1', applicant: { name: '甲', identityNumber: identityOf(1), phone: '' }, place: '乙' }
  const body = { procedure: 'past.old-age-allowance', version: 1, answers }
  const refused = await person.refusal(cases.openCase, { params: { organisationId, caseId: randomUUID() }, body })
  expect(refused.code).toBe('NOT_ALLOWED')
})

test('a township can import any item, but only for its own villages', async () => {
  const rows = rowsOf([
    { ...validRow(1), item: '城乡居民医保参保登记' },
    { ...validRow(2), place: '金河镇' },
  ])
  expect((await importRows(desks.chief, rows)).map(({ verdict }) => verdict)).toEqual(['added', 'wrong'])
})

test('only the importing office can undo an import, including erased cases; import and undo are audited', { timeout }, async () => {
  const { person, organisationId } = desks.head
  const caseId = (await find(desks.head, { q: '民〔2019〕2号' }))[0]?.id ?? ''
  await afterRetention(testApp, caseId, () => person.call(cases.eraseCase, { params: { organisationId, caseId }, purpose: '本人要求删除' }))
  expect(countVerdicts(await importRows(desks.head, sheet.slice(2, 3)))).toEqual({ same: 1 })
  await desks.chief.person.call(undoPastSheet, { params: { organisationId: desks.chief.organisationId, batchId: firstBatchId } })
  expect(await countRows('cases.case')).toBe(size + 1)
  while ((await person.call(undoPastSheet, { params: { organisationId, batchId: firstBatchId } })).left > 0);
  for (const table of ['case', 'concerned', 'packed', 'turn']) expect(await countRows(`cases.${table}`)).toBe(badRowCount + 1)
  expect((await person.call(listPastSheets, { params: { organisationId } })).items).toMatchObject([
    { cases: badRowCount, byName: '马局长', on: today },
  ])
  await testApp.catchUp()
  const audited = await testApp.inside((ctx) =>
    ctx.query(
      sql`select operation, sum(row_count)::int as rows from platform.audit where subject_id = ${firstBatchId} group by 1 order by 1`,
    ),
  )
  expect(audited).toEqual(['services.putPastCases', 'services.undoPastSheet'].map((operation) => ({ operation, rows: size - badRowCount })))
})

test('an imported payment within the last year blocks a second grant and erasure; older and rejected cases do not block a grant', async () => {
  const recent = { receivedOn: addDays(today, -40), closedOn: addDays(today, -30), result: '办结' }
  const long = { receivedOn: addDays(today, -400), closedOn: addDays(today, -366) }
  const variants = [recent, { ...recent, ...long }, { ...recent, result: '不予批准' }]
  const cells = variants.map((one, n) => ({ ...validRow(0), ...one, former: `近${n}`, identityNumber: identityOf(800_000 + n) }))
  await importRows(desks.head, rowsOf(cells))
  const ids = []
  for (const { identityNumber } of cells) {
    const answers = { applicant: { name: '李老根', identityNumber, phone: '' }, account: '6230000000001234', delivery: 'ELECTRONIC' }
    const id = await desks.chief.open('service.old-age-allowance', answers, village)
    await desks.chief.take(id, 'accept')
    await desks.officer.take(id, 'examine', { fits: true })
    ids.push(id)
  }
  const [again = '', ...others] = ids
  for (const id of others) await desks.head.take(id, 'grant', { amount: 5000 })
  const { id: caseId = '', number = '' } = (await find(desks.head, { q: '近0' }))[0] ?? {}
  expect(await desks.head.refused(again, 'grant', { amount: 5000 })).toContain(`已获批准（${cases.numberInParts(number)}）`)
  const erasing = { params: { organisationId: desks.head.organisationId, caseId }, purpose: '本人要求删除' }
  expect((await afterRetention(testApp, caseId, () => desks.head.person.refusal(cases.eraseCase, erasing))).detail).toContain('核对期')
  await desks.head.take(again, 'distinguish', { difference: '满90岁，提高标准' })
  await desks.head.take(again, 'grant', { amount: 10_000 })
})
