/** Imports the catalogue's detailed workbook, as an administrator and as an amendment by the bureau that keeps the catalogue. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { commitImport, getFailedImportRows, getImportMapping, putImportRow, uploadImport } from '#contract/administration/imports'
import { getCatalogueBook, getItemRecord } from '#contract/public-services/catalogue'
import { setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from '../../../../test/drivers/approvals.ts'
import {
  commitPreview,
  type ImportInput,
  type ImportWithRows,
  previewFile,
  readImport,
  undoFile,
  uploadRequest,
} from '../../../../test/drivers/importFile.ts'
import { type Desk, deskAt, seedOffices } from '../../../../test/fixtures/offices.ts'
import { getSheet, loadWorkbook, saveWorkbook, setCell } from '../../../../test/readers/workbook.ts'

const province = '530000000000'
let testApp: TestApp
let admin: Person
let head: Desk

beforeAll(async () => {
  setClock('2026-03-02T10:00:00+08:00')
  testApp = await createTestApp()
  await seedOffices(testApp)
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委')
  head = await deskAt(testApp, '杨局长', province, 'ANY', 'AGENCY_HEAD')
})
afterAll(() => testApp.close())

/** Exports the matching items. An edit is [sheet, row, heading, text]; a new heading adds a column, and a name alone removes its sheet. */
async function exportItems(q: string, ...edits: ([string, number, string, string | null] | [string])[]): Promise<Buffer> {
  const { body } = await head.person.ask(getCatalogueBook, { params: { agencyId: head.organisationId }, query: q === '' ? {} : { q } })
  const book = await loadWorkbook(body)
  for (const [name, line, heading = '', text] of edits) {
    const sheet = getSheet(book, name)
    const [headings = []] = sheet.rows
    if (!headings.includes(heading)) setCell(sheet, 1, headings.length, heading)
    if (line === undefined) book.sheets = book.sheets.filter((each) => each !== sheet)
    else setCell(sheet, line, heading, text ?? null)
  }
  return saveWorkbook(book)
}

const preview = (file: ImportInput['file']) => previewFile(testApp, admin, { kind: 'items', into: testApp.node('省委'), file })
const messagesOf = ({ rows }: ImportWithRows) => rows.flatMap(({ problems }) => problems.map(({ message }) => message.zh))
const getAllowance = () => testApp.stranger.call(getItemRecord, { params: { code: 'service.old-age-allowance' } })

test('an exported workbook reimports without a change or a warning', async () => {
  const checked = await preview(await exportItems(''))
  expect(messagesOf(checked)).toEqual([])
  expect(checked.outcomes.length).toBeGreaterThan(100)
  expect(new Set(checked.outcomes)).toEqual(new Set(['unchanged']))
})

test('a bad list row fails only its item, names its cell, and can be corrected in the preview', async () => {
  const first = await preview(await exportItems('登记', ['申请材料', 2, '材料名称', '其他相关材料'], ['事项', 3, '承诺时限', '1']))
  expect(first.outcomes.slice(0, 3)).toEqual(['failed', 'changed', 'unchanged'])
  expect(messagesOf(first)[0]).toMatch(/^“申请材料”表第2行“材料名称”.*兜底条款/)
  const failedRows = (await admin.call(getFailedImportRows, { params: { importId: first.id } })) as Buffer
  expect(messagesOf(await preview(failedRows))).toEqual(messagesOf(first).slice(0, 1))

  const cells = { papersDetails: first.rows[0]?.cells.papersDetails?.replace('其他相关材料', '申请表') ?? '' }
  await admin.call(putImportRow, { params: { importId: first.id, rowId: 0 }, body: { cells } })
  const done = await commitPreview(testApp, admin, await readImport(testApp, admin, first.id))
  expect(done.counts).toMatchObject({ changed: 2, failed: 0 })
  expect((await undoFile(testApp, admin, done.id)).counts.undone).toBe(2)
})

test('missing sheets and empty cells keep the stored values, 无 removes one, and unused input is listed', async () => {
  const checked = await preview(
    await exportItems(
      '高龄津贴',
      ['申请材料'],
      ['事项', 2, '承诺时限', null],
      ['事项', 2, '事项名称（英文）', null],
      ['受理条件', 2, '备注', '待定'],
      ['受理条件', 30, '条件', '本地户籍'],
    ),
  )
  expect(checked.outcomes[0]).toBe('unchanged')
  expect(messagesOf(checked)[0]).toMatch(/承诺时限、申请材料.*保留原值/)
  const { notices } = await admin.call(getImportMapping, { params: { importId: checked.id } })
  expect(notices.map(({ zh }) => zh).join('')).toMatch(/“受理条件”.*“备注”.*“受理条件”.*第 30 行/)
  expect(
    messagesOf(
      await preview(
        await exportItems('高龄津贴', ['事项', 2, '申请材料要素', '无'], ['申请材料'], ['事项', 2, '情形要素', '无'], ['情形']),
      ),
    ),
  ).toContainEqual(expect.stringContaining('删除申请材料'))
})

test('a flat list that cites a law without its article keeps the stored article', async () => {
  const citing = (basis: string) =>
    preview([
      ['事项名称', '设定依据'],
      ['试验事项', basis],
    ])
  await commitPreview(testApp, admin, await citing('《试验条例》第三条'))
  expect((await citing('《试验条例》')).outcomes).toEqual(['unchanged'])
})

test('only the keeping bureau imports an amendment, which needs a future date and a second head', async () => {
  const edits = { 承诺时限: '3个工作日', 生效日期: '2026年3月2日', 依据文件: '政务发〔2026〕3号' }
  const file = await exportItems('高龄津贴', ...Object.entries(edits).map((edit): [string, number, string, string] => ['事项', 2, ...edit]))
  const input = ({ organisationId: id }: Desk) => ({ kind: 'items', variant: 'amendment', into: { id }, file }) as const
  const other = await deskAt(testApp, '别的负责人', province, 'LABOUR', 'AGENCY_HEAD')
  expect((await other.person.refusal(uploadImport, await uploadRequest(input(other)))).code).toBe('KIND_NOT_APPLICABLE')
  expect((await head.person.refusal(uploadImport, await uploadRequest({ ...input(head), variant: 'other' }))).status).toBe(403)

  const first = await previewFile(testApp, head.person, input(head))
  expect(messagesOf(first)[0]).toContain('明天至一年内')
  const params = { importId: first.id }
  await head.person.call(putImportRow, { params: { ...params, rowId: 0 }, body: { cells: { from: '2026.3.5' } } })
  const request = { params, body: { version: (await readImport(testApp, head.person, first.id)).version } }
  expect((await head.person.refusal(commitImport, request)).code).toBe('AGREEMENT_NEEDED')
  const deputy = await deskAt(testApp, '和副局长', province, 'ANY', 'AGENCY_HEAD')
  await withApproval(deputy.person, () => head.person.call(commitImport, request))
  expect((await readImport(testApp, head.person, first.id)).outcomes[0]).toBe('changed')
  expect((await getAllowance()).versions[0]).toMatchObject({ version: 2, from: '2026-03-05', source: edits.依据文件 })

  await undoFile(testApp, head.person, first.id)
  expect((await getAllowance()).versions[0]).toMatchObject({ version: 3, from: '2026-03-05' })
  expect(messagesOf(await preview(file))[0]).toContain('当前为第3版，表格为第1版')
})
