/** The flow that all kinds share, tried with the roster. */
import { randomUUID } from 'node:crypto'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import * as imports from '#contract/administration/imports'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { setClock, sql, transact } from '#platform'
import { checkCharacter } from '#rules'
import {
  acceptMapping,
  commitPreview,
  importFile,
  type ImportInput,
  previewFile,
  readImport,
  runImportJobs,
  undoFile,
  uploadRequest,
} from '../../../test/drivers/importFile.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { cellAt, getSheet, loadWorkbook, saveWorkbook, setCell } from '../../../test/readers/workbook.ts'
import { runImport } from './jobs.ts'
import { definitions } from './kinds/index.ts'
import { unpack } from './pack.ts'

vi.setConfig({ testTimeout: 120_000 })

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp(undefined, { logLevel: 'silent' })
})
afterEach(() => void vi.restoreAllMocks())
afterAll(() => testApp.close())

const headings = ['姓名', '身份证号', '所在党支部', '入党时间']
let people = 0

/** Rows of members that no other test has. */
const newRows = (count: number): string[][] =>
  Array.from({ length: count }, () => {
    people += 1
    const digits = `532530${1960 + Math.floor(people / 90)}0312${10 + (people % 90)}1`
    return [`李${String.fromCodePoint(0x4e00 + people)}`, digits + checkCharacter(digits), '甲村党支部', '2005-07-01']
  })

const signIn = () => testApp.signIn('ORG_DEPARTMENT', '甲县委')
const roster = (file: ImportInput['file']): ImportInput => ({ kind: 'roster', into: testApp.node('甲县委'), file })
const upload = async (person: Person, file: ImportInput['file']) => person.call(imports.uploadImport, await uploadRequest(roster(file)))
const tasksOf = async (person: Person) => (await person.call(listMyTasks)).items.filter(({ kind }) => kind.startsWith('imports.'))
const errorsOf = (row: imports.ImportRow | undefined) =>
  row?.problems.filter(({ severity }) => severity === 'error').map(({ message }) => message.zh)

async function countMembers(rows: readonly string[][]): Promise<number> {
  const names = rows.map(([name]) => name)
  return (await testApp.inside((ctx) => ctx.query(sql`select from members.member where name = any(${names}::text[])`))).length
}

/** Commits a preview and runs only its first batch. */
async function storeFirstBatch(person: Person, { id, version }: imports.ImportSummary): Promise<void> {
  await person.call(imports.commitImport, { params: { importId: id }, body: { version } })
  await runImport((work) => transact(testApp.app.pool, work), testApp.app.services, id, 0)
}

describe('template and upload', () => {
  test('a filled template imports with nothing left out, and has text columns, hints and lists @main', async () => {
    const person = await signIn()
    const template = await loadWorkbook(await person.call(imports.getImportTemplate, { query: { kind: 'roster' } }))
    const sheet = getSheet(template)
    const validationOf = (column: string) => sheet.dataValidations?.find(({ range }) => range.startsWith(`${column}2:`))
    expect(sheet.rows[0]).toEqual(expect.arrayContaining(['姓名*', '性别']))
    expect(sheet.columns?.[1]?.style?.numFmt).toBe('@')
    expect(validationOf('B')).toMatchObject({ inputMessage: expect.stringContaining('18位') as string })
    expect(validationOf('D')).toMatchObject({ type: 'list', formula1: "'填写说明'!$D$5:$E$5" })
    expect(['D5', 'E5'].map((cell) => cellAt(getSheet(template, '填写说明'), cell).value)).toEqual(['男', '女'])
    const [[name, number, branch] = []] = newRows(1)
    const joinedOn = (sheet.rows[0] ?? []).findIndex((heading) => /加入党组织|入党/.test(String(heading)))
    for (const [column, text] of [name, number, branch].entries()) setCell(sheet, 2, column, text ?? null)
    setCell(sheet, 2, joinedOn, '2005-07-01')
    const done = await importFile(testApp, person, roster(await saveWorkbook(template)))
    expect(done.outcomes).toEqual(['added'])
    const { sheets, notices } = await person.call(imports.getImportMapping, { params: { importId: done.id } })
    const notInTemplate = ['asOf', 'leftOn', 'diedOn']
    expect([...(sheets[0]?.columns ?? []).map(({ field }) => field), ...notInTemplate]).toEqual(done.fields.map(({ key }) => key))
    expect(notices).toEqual([])
  })

  test('the same request twice is one import, and another file under its id is refused', async () => {
    const person = await signIn()
    const request = await uploadRequest(roster([headings, ...newRows(1)]))
    const [first, second] = await Promise.all([1, 2].map(() => person.call(imports.uploadImport, request)))
    expect(second).toEqual(first)
    expect((await person.call(imports.listImports)).items).toHaveLength(1)
    expect(await person.refusal(imports.uploadImport, { ...request, body: Buffer.from('姓名\n张三') })).toMatchObject({ code: 'ID_TAKEN' })
    expect(await (await signIn()).refusal(imports.uploadImport, request)).toMatchObject({ code: 'ID_TAKEN' })
  })

  test('an empty or damaged file is refused with the remedy', async () => {
    const person = await signIn()
    for (const file of [Buffer.alloc(0), Buffer.from('PK\u0003\u0004 is no workbook')]) {
      const problem = await person.refusal(imports.uploadImport, await uploadRequest(roster(file)))
      expect(problem).toMatchObject({ status: 400, fields: [{ path: 'body.file' }], detail: expect.stringContaining('重新上传') as string })
    }
  })
})

describe('column mapping', () => {
  test('unused sheets and columns must be acknowledged, and a column can be mapped by hand', async () => {
    const person = await signIn()
    const [[name = '', number = ''] = []] = newRows(1)
    const file = {
      封面: [['党员名册'], ['填报单位：甲镇党委']],
      名单: [
        ['姓名', '证照', '入党时间', '爱好'],
        [name, number, '2005-07-01', '象棋'],
      ],
    }
    const params = { importId: (await upload(person, file)).id }
    const { sheets } = await person.call(imports.getImportMapping, { params })
    expect(sheets[1]?.columns).toMatchObject([{ field: 'name' }, { field: null }, { field: 'joinedOn' }, { field: null, filled: 1 }])
    expect(JSON.stringify(sheets)).not.toContain(number)
    const body = (second: string | null, acknowledgeUnused: boolean) => ({
      acknowledgeUnused,
      sheets: [
        { used: false, fields: [null] },
        { used: true, fields: ['name', second, 'joinedOn', null], defaults: { branch: '乙村党支部' } },
      ],
    })
    const refusedAt = async (sent: ReturnType<typeof body>) =>
      (await person.refusal(imports.putImportMapping, { params, body: sent })).fields[0]?.path
    for (const field of [null, 'name', 'unknown']) expect(await refusedAt(body(field, true))).toBe('body.sheets.1.fields')
    expect(await refusedAt({ acknowledgeUnused: true, sheets: [] })).toBe('body.sheets')
    expect(await refusedAt(body('identityNumber', false))).toBe('body.acknowledgeUnused')
    await person.call(imports.putImportMapping, { params, body: body('identityNumber', true) })
    const { rows } = await readImport(testApp, person, params.importId)
    expect(rows).toMatchObject([{ sheet: '名单', line: 2, outcome: 'added', display: { identityNumber: number, branch: '乙村党支部' } }])
    const notices = (await person.call(imports.getImportMapping, { params })).notices.map(({ zh }) => zh).join()
    expect(notices).toMatch(/封面.*未导入.*爱好.*未导入/)
  })

  test('a mapping based on an outdated version is refused', async () => {
    const person = await signIn()
    const params = { importId: (await upload(person, [headings, ...newRows(1)])).id }
    const fields = ['name', 'identityNumber', 'branch', 'joinedOn']
    await expectNoLostUpdate({
      readVersion: async () => (await person.call(imports.getImport, { params })).version,
      save(which, version) {
        const sheets = [{ used: true, fields, defaults: { branch: which === 0 ? '甲村党支部' : '乙村党支部' } }]
        return person.ask(imports.putImportMapping, { params, body: { sheets, acknowledgeUnused: true, version } })
      },
    })
    await person.call(imports.cancelImport, { params })
  })

  test('a file without headings keeps its first row, and the user can choose the header', async () => {
    const person = await signIn()
    const params = { importId: (await upload(person, newRows(3))).id }
    const propose = async (query = {}) => (await person.call(imports.getImportMapping, { params, query })).sheets[0]
    expect(await propose()).toMatchObject({ rows: 3, header: { firstLine: 0 } })
    expect(await propose({ headerLine: 1 })).toMatchObject({ rows: 2, columns: [{ filled: 2 }, {}, { heading: '甲村党支部' }, {}] })
    for (const [headerLine, lines] of [
      [2, [3]],
      [0, [1, 2, 3]],
    ] as const) {
      const sheets = [{ used: true, headerLine, fields: ['name', 'identityNumber', 'branch', 'joinedOn'] }]
      await person.call(imports.putImportMapping, { params, body: { sheets, acknowledgeUnused: false } })
      expect((await readImport(testApp, person, params.importId)).rows).toMatchObject(lines.map((line) => ({ line, outcome: 'added' })))
    }
  })

  test('a doubtful row is held back until the user confirms it', async () => {
    const person = await signIn()
    const [doubtful = [], clear = []] = newRows(2)
    const file = Buffer.from([[...headings, '爱好'], [...doubtful, '"象棋'], clear].join('\n'))
    const { id, outcomes } = await previewFile(testApp, person, roster(file))
    expect(outcomes).toEqual(['failed', 'added'])
    await person.call(imports.putImportRow, { params: { importId: id, rowId: 0 }, body: { confirmed: true } })
    expect((await readImport(testApp, person, id)).outcomes).toEqual(['added', 'added'])
  })

  test('a title between the rows gives the branch of the rows below it', async () => {
    const [first = [], second = []] = newRows(2).map((row) => row.toSpliced(2, 1))
    const file = [['甲村党支部'], headings.toSpliced(2, 1), first, ['乙村党支部'], second]
    const { rows } = await previewFile(testApp, await signIn(), roster(file))
    expect(rows.map(({ display }) => display['branch'])).toEqual(['甲村党支部', '乙村党支部'])
  })
})

describe('preview', () => {
  test('stores nothing, finds a duplicate in a later batch, and follows corrections', async () => {
    const person = await signIn()
    const members = newRows(501)
    const preview = await previewFile(testApp, person, roster([headings, ...members, members[0] ?? []]))
    const params = { importId: preview.id }
    expect(preview.counts).toMatchObject({ added: 501, failed: 1 })
    expect(errorsOf(preview.rows.at(-1))).toEqual(['与第2行重复。请修改本行，或跳过其中一行。'])
    expect(await countMembers(members)).toBe(0)
    expect(await tasksOf(person)).toMatchObject([{ title: { zh: '党员名册导入：待确认导入' } }])

    const linesOf = async (query: object) => {
      const { items, total } = await person.call(imports.listImportRows, { params, query })
      return [total, items.map(({ line }) => line)]
    }
    expect(await linesOf({ offset: 499, limit: 2 })).toEqual([502, [501, 502]])
    expect(await linesOf({ filter: 'failed' })).toEqual([1, [503]])
    expect(await linesOf({ q: members[0]?.[1], offset: 1 })).toEqual([2, [503]])

    await person.call(imports.putImportRow, { params: { ...params, rowId: 0 }, body: { skipped: true } })
    await person.call(imports.putImportRow, { params: { ...params, rowId: 1 }, body: { cells: { name: ' 王改名 ' } } })
    const expected = [{ outcome: 'skipped' }, { outcome: 'added', corrected: true, display: { name: '王改名' } }]
    const corrected = await readImport(testApp, person, preview.id)
    expect(corrected.rows.slice(0, 2)).toMatchObject(expected)
    expect(corrected.outcomes.at(-1)).toBe('added')
    expect(await person.refusal(imports.commitImport, { params, body: { version: preview.version } })).toMatchObject({
      code: 'STALE_VERSION',
    })
    const wrongField = { params: { ...params, rowId: 1 }, body: { cells: { hobby: '象棋' } } }
    expect(await person.refusal(imports.putImportRow, wrongField)).toMatchObject({ fields: [{ path: 'body.cells.hobby' }] })

    await acceptMapping(person, preview.id)
    expect((await readImport(testApp, person, preview.id)).rows.slice(0, 2)).toMatchObject(expected)
    expect(await person.call(imports.cancelImport, { params })).toMatchObject({ state: 'DISCARDED', expiresOn: null })
    expect(await tasksOf(person)).toEqual([])
  })
})

describe('commit and undo', () => {
  test('a double click and a second import of the same file store each member once', async () => {
    const person = await signIn()
    const members = newRows(3)
    const first = await previewFile(testApp, person, roster([headings, ...members]))
    const second = await previewFile(testApp, person, roster([headings, ...members]))
    const all = [first, first, second]
    await Promise.all(all.map(({ id, version }) => person.call(imports.commitImport, { params: { importId: id }, body: { version } })))
    await Promise.all(all.map(({ id }) => runImport((work) => transact(testApp.app.pool, work), testApp.app.services, id)))
    const outcomes = [
      (await readImport(testApp, person, first.id)).outcomes.join(),
      (await readImport(testApp, person, second.id)).outcomes.join(),
    ]
    expect(outcomes.toSorted()).toEqual(['added,added,added', 'unchanged,unchanged,unchanged'])
    expect(await countMembers(members)).toBe(3)
  })

  test('a row that makes its batch throw fails alone', async () => {
    const person = await signIn()
    const members = newRows(5)
    const preview = await previewFile(testApp, person, roster([headings, ...members]))
    const apply = definitions.roster.apply.bind(definitions.roster)
    vi.spyOn(definitions.roster, 'apply').mockImplementation(async (ctx, run, values) => {
      const results = await apply(ctx, run, values)
      if (JSON.stringify(values).includes(members[3]?.[1] ?? '')) await ctx.query(sql`select 1 / 0`)
      return results
    })
    const done = await commitPreview(testApp, person, preview)
    expect(done.outcomes).toEqual(['added', 'added', 'added', 'failed', 'added'])
    expect(await countMembers(members)).toBe(4)
  })

  test('a stopped import keeps its batches, can be resumed, and is undone row by row', async () => {
    const person = await signIn()
    const members = newRows(503)
    const preview = await previewFile(testApp, person, roster([headings, ...members]))
    await storeFirstBatch(person, preview)
    await person.call(imports.cancelImport, { params: { importId: preview.id } })
    const stopped = await readImport(testApp, person, preview.id)
    expect(stopped).toMatchObject({ state: 'STOPPED', counts: { added: 500, pending: 3 }, progress: { done: 500, total: 503 } })
    expect(JSON.stringify(stopped.rows)).not.toMatch(/\d{17}/)
    expect(await countMembers(members)).toBe(500)
    expect(await commitPreview(testApp, person, stopped)).toMatchObject({ state: 'IMPORTED', counts: { added: 503, pending: 0 } })
    expect(await undoFile(testApp, person, preview.id)).toMatchObject({ state: 'UNDONE', counts: { added: 0, undone: 503 } })
    expect(await countMembers(members)).toBe(0)
  })

  test('an import whose job was lost is queued again, and stops when the post has ended', async () => {
    const person = await signIn()
    const members = newRows(2)
    const { id, version } = await previewFile(testApp, person, roster([headings, ...members]))
    await person.call(imports.commitImport, { params: { importId: id }, body: { version } })
    await testApp.inside(async (ctx) => {
      await ctx.query(sql`delete from graphile_worker._private_jobs where key = ${`imports.run ${id}`}`)
      await ctx.query(sql`update imports.import set updated_at = updated_at - interval '3 minutes' where id = ${id}`)
      await ctx.query(sql`update platform.post set until_day = platform.today() - 1 where id = ${person.postId}`)
    })
    await runJobToEnd(testApp.app, 'imports.sweep')
    await runImportJobs(testApp)
    const stored = await testApp.inside((ctx) => ctx.get(sql`select state, stop_reason from imports.import where id = ${id}`))
    expect(stored).toMatchObject({ state: 'STOPPED', stopReason: { zh: '导入人的岗位已结束，导入已中止。' } })
    expect(await countMembers(members)).toBe(0)
  })

  test('a row that was changed since is kept with the reason, also when the undo is tried again', async () => {
    const person = await signIn()
    const [first = [], second = []] = newRows(2)
    const earlier = await importFile(testApp, person, roster([headings, first, second]))
    expect((await importFile(testApp, person, roster([headings, second.with(0, '王更正')]))).outcomes).toEqual(['changed'])
    const undone = await undoFile(testApp, person, earlier.id)
    expect(undone.outcomes).toEqual(['undone', 'kept'])
    expect(errorsOf(undone.rows[1])).toHaveLength(1)
    expect((await undoFile(testApp, person, earlier.id)).outcomes).toEqual(['undone', 'kept'])
  })

  test('failed rows come back as text with their columns and reason, and import once corrected', async () => {
    const person = await signIn()
    const [good = [], bad = []] = newRows(2)
    const file = { 名单: [[...headings, '爱好'], good, [...bad.with(3, '不详'), '=1+1']] }
    const done = await importFile(testApp, person, roster(file))
    expect(await tasksOf(person)).toMatchObject([{ title: { zh: '党员名册导入：有1行失败' }, href: `/console/imports?import=${done.id}` }])
    const workbook = await loadWorkbook(await person.call(imports.getFailedImportRows, { params: { importId: done.id } }))
    const sheet = getSheet(workbook, '名单')
    expect(sheet.rows).toEqual([
      [...headings, '爱好', '原行号', '失败原因'],
      [...bad.with(3, '不详'), '=1+1', '3', expect.stringContaining('不详')],
    ])
    setCell(sheet, 2, 3, '2005-07-01')
    expect((await importFile(testApp, person, roster(await saveWorkbook(workbook)))).outcomes).toEqual(['added'])
    expect(await tasksOf(person)).toEqual([])
  })
})

describe('access and personal data', () => {
  test('a kind needs its own permission, and only the uploader finds an import', async () => {
    const person = await signIn()
    const file = [headings, ...newRows(1)]
    const guard = await testApp.signIn('SECURITY_ADMIN', '甲县委')
    expect(await guard.refusal(imports.uploadImport, await uploadRequest(roster(file)))).toMatchObject({ status: 403 })
    const params = { importId: (await previewFile(testApp, person, roster(file))).id }
    const colleague = await signIn()
    const missing = await person.refusal(imports.getImport, { params: { importId: randomUUID() } })
    for (const operation of [
      imports.getImport,
      imports.getImportMapping,
      imports.listImportRows,
      imports.getFailedImportRows,
      imports.undoImport,
      imports.cancelImport,
    ])
      expect(await colleague.refusal(operation, { params })).toMatchObject({ status: 404, detail: missing.detail })
    expect((await colleague.call(imports.listImports)).items).toEqual([])
  })

  test('cells are sealed, reading them is audited, stored rows lose them, and all is deleted after 30 days', async () => {
    const person = await signIn()
    const [member = []] = newRows(1)
    const done = await importFile(testApp, person, roster([headings, member, ['张三', '123']]))
    const params = { importId: done.id }
    await person.call(imports.dismissImport, { params })
    expect(await tasksOf(person)).toEqual([])
    const chunks = () =>
      testApp.inside((ctx) => ctx.query(sql<{ rowsSealed: Buffer }>`select * from imports.chunk where import_id = ${done.id}`))
    const cells = (await chunks()).map(({ rowsSealed }) => unpack(testApp.app.services.secrets.open(rowsSealed)))
    expect(cells).toMatchObject([[{ cells: {} }, { cells: { name: '张三' } }]])
    expect(JSON.stringify(cells)).not.toContain(member[1])
    const audited = await testApp.inside((ctx) =>
      ctx.query(sql`select operation, row_count from platform.audit where subject_id = ${done.id}`),
    )
    expect(audited).toContainEqual({ operation: 'imports.listRows', rowCount: 2 })

    const sweepAt = (moment: number) => {
      setClock(new Date(moment))
      return runJobToEnd(testApp.app, 'imports.sweep')
    }
    const expiry = Date.parse(`${done.expiresOn}T00:00:00+08:00`)
    await sweepAt(expiry - 3_600_000)
    expect(await chunks()).toHaveLength(1)
    await sweepAt(expiry)
    expect(await testApp.inside((ctx) => ctx.query(sql`select from imports.chunk union all select from imports.source`))).toEqual([])
    const later = await person.elsewhere(testApp.app)
    expect(await later.call(imports.getImport, { params })).toMatchObject({ state: 'IMPORTED', expiresOn: null, counts: { added: 1 } })
    expect(await later.refusal(imports.undoImport, { params })).toMatchObject({ code: 'WRONG_STATE' })
  })
})
