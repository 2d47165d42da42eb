/** Tests catalogue amendments from an exported workbook: who may amend, what is rejected, and the effect on running cases. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listAgreements } from '#contract/portal/agreements'
import { getCase, openCase } from '#contract/core/cases'
import { getCatalogueBook, getItemRecord, putAmendment, readAmendmentFile, tryAmendment } from '#contract/public-services/catalogue'
import { getItem, listItems } from '#contract/public-services/services'
import { type TestApp, createTestApp } from '#test-app'
import { setClock } from '#platform'
import { getItemVersions } from '#procedures/definitions'
import { formatWorkbookError, type ItemRow } from '#procedures/services'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { getSheet, loadWorkbook, saveWorkbook, setCell } from '../../../test/readers/workbook.ts'

const [province, county, town, village] = ['530000000000', '532530000000', '532530102000', '532530102201']
const allowance = 'service.old-age-allowance'
let testApp: TestApp
let head: Desk
let deputy: Desk

beforeAll(async () => {
  setClock('2026-03-02T10:00:00+08:00')
  testApp = await createTestApp()
  await seedOffices(testApp)
  await signInHeads()
})
afterAll(() => testApp.close())

/** Signs both heads in again, because two-person approval needs a recent sign-in. */
async function signInHeads() {
  head = await deskAt(testApp, '杨局长', province, 'ANY', 'AGENCY_HEAD')
  deputy = await deskAt(testApp, '和副局长', province, 'ANY', 'AGENCY_HEAD')
}

/** Exports the workbook, edits cells and parses it again. Each edit is [sheet, row, column heading, new text]. */
async function exportAndEdit(q: string, ...edits: [string, number, string, string | null][]): Promise<ItemRow[]> {
  const { body } = await head.person.ask(getCatalogueBook, { params: { agencyId: head.organisationId }, query: { q } })
  const book = await loadWorkbook(body)
  for (const [name, line, column, text] of edits) setCell(getSheet(book, name), line, column, text)
  const { rows, lacks } = await head.person.call(readAmendmentFile, {
    params: { agencyId: head.organisationId },
    body: await saveWorkbook(book),
  })
  expect(lacks).toEqual([])
  return rows
}

const dryRun = async (rows: ItemRow[]) =>
  (await head.person.call(tryAmendment, { params: { agencyId: head.organisationId }, body: { rows } })).verdicts
const faultsOf = async (rows: ItemRow[]) =>
  (await dryRun(rows)).flatMap(({ faults }) => faults.map((fault) => formatWorkbookError(fault).zh))
const amendment = (rows: ItemRow[], from: string, agencyId = head.organisationId) => ({
  params: { agencyId, amendmentId: randomUUID() },
  body: { rows, from, source: '云政务发〔2026〕3号' },
})

async function amend(rows: ItemRow[], from: string) {
  const request = amendment(rows, from)
  const { items } = await withApproval(deputy.person, () => head.person.call(putAmendment, request))
  for (const { code, version } of items) await expect.poll(() => getItemVersions(code).at(-1)?.version).toBe(version)
  return items
}

test('an exported workbook reimports without changes', async () => {
  const rows = await exportAndEdit('登记')
  const verdicts = await dryRun(rows)
  expect(verdicts.length).toBeGreaterThan(20)
  expect(new Set(verdicts.map(({ verdict }) => verdict))).toEqual(new Set(['same']))
})

test('unlawful entries are rejected with their sheet, row and column, and nothing is saved', async () => {
  const rows = await exportAndEdit(
    '出生登记（上户口）',
    ['事项', 2, '承诺时限', '90个工作日'],
    ['受理条件', 2, '依据', '本局内部规定'],
    ['申请材料', 3, '已由哪个领域掌握（免交）', null],
    ['申请材料', 5, '材料名称', '其他相关材料'],
    ['表单问题', 3, '答案类型', '文字'],
  )
  expect(await faultsOf(rows)).toEqual([
    '“受理条件”表第2行“依据”：条件“子女尚未登记户口”缺少法律依据',
    expect.stringMatching(/^“申请材料”表第3行“已由哪个领域掌握（免交）”：材料“户口簿.*可由部门共享/),
    '“申请材料”表第5行“材料名称”：材料“其他相关材料”属兜底条款，请逐项列明',
    '“事项”表第2行“承诺时限”：承诺时限不能长于法定时限',
    expect.stringMatching(/^“表单问题”表第3行：.*“出生医学证明”设置不一致/),
  ])
  expect(await head.person.refusal(putAmendment, amendment(rows, '2026-03-03'))).toMatchObject({ fields: [{ path: 'body.rows' }] })
  expect((await deputy.person.call(listAgreements)).others).toEqual([])
})

test('only the head of the provincial bureau can amend the catalogue, effective from tomorrow at the earliest', async () => {
  const rows = await exportAndEdit('高龄津贴', ['事项', 2, '状态', '暂停'])
  const officer = await deskAt(testApp, '小李', province, 'ANY')
  expect((await officer.person.refusal(putAmendment, amendment(rows, '2026-03-03'))).status).toBe(403)
  for (const [area, matter] of [[county, 'ANY'], [province, 'LABOUR'], [province]] as const) {
    const other = await deskAt(testApp, '别的负责人', area, matter, 'AGENCY_HEAD')
    const agencyId = matter === undefined ? head.organisationId : other.organisationId
    expect((await other.person.refusal(putAmendment, amendment(rows, '2026-03-03', agencyId))).code).toBe('KIND_NOT_APPLICABLE')
  }
  for (const from of ['2026-03-02', '2062-03-03'])
    expect(await head.person.refusal(putAmendment, amendment(rows, from))).toMatchObject({ fields: [{ path: 'body.from' }] })
})

test('a new item is listed for officials before its start date and offered from that date', async () => {
  const copy = await exportAndEdit('高龄津贴', ['事项', 2, '事项名称', '百岁慰问金'])
  const coded = copy.map((row) => ({ ...row, cells: { ...row.cells, code: 'centenarian' } }))
  expect(await faultsOf(coded)).toEqual([expect.stringContaining('目录中无此代码')])
  const rows = coded.map((row) => ({ ...row, cells: { ...row.cells, version: '' } }))
  expect(await amend(rows, '2026-03-03')).toEqual([{ code: 'centenarian', version: 1 }])
  expect((await deputy.person.call(listAgreements)).decided[0]?.about.zh).toMatch(
    /新增“百岁慰问金”：.*法定时限：20个工作日.*增加受理条件“年满80周岁”/,
  )
  const listed = async (view: 'all' | 'offered') =>
    (await testApp.stranger.call(listItems, { query: { q: 'bsww', view } })).items.map(({ status }) => status)
  expect([await listed('all'), await listed('offered')]).toEqual([['AHEAD'], []])
  setClock('2026-03-03T10:00:00+08:00')
  expect(await listed('offered')).toEqual(['IN_USE'])
})

test('a running case keeps its version when the item is changed and then cancelled', async () => {
  await signInHeads()
  const counter = await deskAt(testApp, '罗窗口', town)
  const examiner = await deskAt(testApp, '杨民政', county, 'CIVIL_AFFAIRS')
  const decider = await deskAt(testApp, '马局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD')
  const applicant = { name: '李老根', identityNumber: '530000190001010010', phone: '' }
  const answers = { applicant, account: '6230000000001234', delivery: 'ELECTRONIC' }
  const caseId = await counter.open(allowance, answers, village)
  const only = (rows: ItemRow[]) => rows.filter(({ cells }) => cells['code'] === 'old-age-allowance')
  const changed = async (column: string, text: string) => only(await exportAndEdit('高龄津贴', ['事项', 2, column, text]))
  const promised = async () => (await testApp.stranger.call(getItem, { params: { code: allowance } })).promised?.zh
  const was = await promised()

  const [mistaken, stale] = [await changed('承诺时限', '1个工作日'), await changed('状态', '暂停')]
  const request = amendment(mistaken, '2026-03-05')
  expect((await head.person.refusal(putAmendment, request)).code).toBe('AGREEMENT_NEEDED')
  expect((await deputy.person.call(listAgreements)).others[0]?.about.zh).toMatch(
    /^自2026年3月5日起.*承诺时限由“\d+个工作日”改为“1个工作日”。依据：云政务发/,
  )
  await withApproval(deputy.person, () => head.person.call(putAmendment, request))
  await expect.poll(() => getItemVersions('old-age-allowance').length).toBe(2)
  expect(await faultsOf(stale), 'an outdated workbook').toEqual([expect.stringContaining('当前为第2版，表格为第1版')])
  const corrected = await changed('承诺时限', '3个工作日')
  expect(await head.person.refusal(putAmendment, amendment(corrected, '2026-03-04'))).toMatchObject({ fields: [{ path: 'body.from' }] })
  await amend(corrected, '2026-03-05')
  await amend(await changed('承诺时限', '4个工作日'), '2026-09-01')
  await amend(await changed('状态', '取消'), '2026-03-06')
  expect(await promised()).toBe(was)

  setClock('2026-03-05T10:00:00+08:00')
  expect(await promised()).toBe('3个工作日')
  const replaced = { procedure: allowance, version: 2, areaCode: village, answers }
  const late = await counter.person.refusal(openCase, {
    params: { organisationId: counter.organisationId, caseId: randomUUID() },
    body: replaced,
  })
  expect(late.fields[0]?.path, 'a version that never took effect').toBe('body.version')
  setClock('2026-03-06T10:00:00+08:00')
  expect(await testApp.stranger.call(getItemRecord, { params: { code: allowance } })).toMatchObject({
    status: 'CANCELLED',
    versions: [
      { version: 5, from: '2026-03-06', difference: [{ zh: '状态由“在用”改为“取消”' }] },
      { version: 4 },
      { version: 3 },
      { version: 2 },
      { source: null },
    ],
  })
  const { organisationId } = counter
  const again = { params: { organisationId, caseId: randomUUID() }, body: { procedure: allowance, version: 3, areaCode: village, answers } }
  expect(await counter.person.refusal(openCase, again)).toMatchObject({ fields: [{ path: 'body.procedure' }] })
  const { warnings } = await counter.person.call(getCase, { params: { organisationId, caseId } })
  expect(warnings).toMatchObject([{ zh: expect.stringContaining('已于2026年3月6日取消') }])
  await counter.take(caseId, 'accept')
  await examiner.take(caseId, 'examine', { fits: true })
  await decider.take(caseId, 'grant', { amount: 5000 })
  const { version, entries } = await counter.person.call(getCase, { params: { organisationId, caseId } })
  expect([version, entries.map(({ step }) => step)]).toEqual([1, expect.arrayContaining(['grant'])])
})
