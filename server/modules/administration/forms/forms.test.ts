/** Designs, versions, replies, totals and anonymous surveys. */
import { randomUUID } from 'node:crypto'
import { afterAll, afterEach, beforeAll, expect, test, describe } from 'vitest'
import * as contract from '#contract/administration/forms'
import { putAct } from '#contract/portal/sync'
import { setClock, sql } from '#platform'
import { type DesignField, type FormDesign, listFormTemplates } from '#procedures'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp, resetClock } from '#test-app'
import { designOf, publish, replyTo, saveDraft, visitsField } from '../../../test/drivers/forms.ts'
import { type Desk, deskAt, deskOf, seedOffices } from '../../../test/fixtures/offices.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'
import { cellAt, getSheet, loadWorkbook, readRows } from '../../../test/readers/workbook.ts'

let testApp: TestApp
let county: Desk
let member: Person

beforeAll(async () => {
  testApp = await createTestApp()
  county = deskOf(await testApp.signIn('ORG_DEPARTMENT', '甲县委'), testApp.node('甲县委').id)
  member = await testApp.signIn('MEMBER', '甲村党支部', { name: '李党员', phone: '19900000801' })
})
afterEach(() => resetClock())
afterAll(() => testApp.close())

const options = [
  { key: 'rice', label: '大米' },
  { key: 'oil', label: '食用油' },
]
const gifts: DesignField = { key: 'gifts', type: 'MULTIPLE', label: '慰问品', required: false, options }
const note: DesignField = { key: 'note', type: 'TEXT', label: '备注', required: false }
const table: DesignField = { key: 'groups', type: 'TABLE', label: '小组/片区', required: false, columns: [visitsField] }
const inDays = (days: number): Date => new Date(Date.now() + days * 86_400_000)

test.each<[string, Partial<FormDesign>]>([
  ['title', { title: ' ' }],
  ['fields', { fields: [] }],
  ['fields.1.label', { fields: [note, { ...note, key: 'other' }] }],
  ['fields.0.key', { fields: [{ ...note, key: 'constructor' }] }],
  ['fields.0.max', { fields: [{ ...visitsField, min: 5, max: 1 }] }],
  ['fields.0.options', { fields: [{ ...gifts, options: [] }] }],
  ['fields.0.showIf', { fields: [{ ...note, showIf: { field: 'gifts', test: 'IS', value: 'rice' } }, gifts] }],
  ['fields.1.showIf', { fields: [gifts, { ...note, showIf: { field: 'gifts', test: 'IS', value: 'tea' } }] }],
  ['fields.0.columns.0.type', { fields: [{ ...table, columns: [gifts] }] }],
  ['fields.0.prefill', { anonymous: true, fields: [{ ...note, prefill: 'NAME' }] }],
  ['fields.0.type', { anonymous: true, fields: [{ ...note, type: 'PHOTO' }] }],
  ['approvals', { audience: 'ORGANISATIONS' }],
  ['fields.0.label', { audience: 'COLLECTION', fields: [{ ...visitsField, label: '党员人数' }] }],
])('a design with a fault in %s is saved, but refused there on publishing', async (path, fault) => {
  const { fields } = await county.person.refusal(contract.publishForm, await saveDraft(county, designOf(fault)))
  expect(fields).toMatchObject([{ path: `body.design.${path}` }])
})

test('a title search ignores width, case and punctuation, and has no wildcards', async () => {
  await saveDraft(county, designOf({ title: '“草果烘干”补贴ＡＰＰ〔2026〕5%' }))
  const params = { organisationId: county.organisationId }
  const search = async (q: string) => (await county.person.call(contract.listForms, { params, query: { q } })).items
  for (const q of ['草果烘干补贴', 'app[2026]', '〔', '%']) expect(await search(q), q).toHaveLength(1)
  expect(await search('_')).toEqual([])
})

test('a draft is hidden from respondents, rejects a stale save, and can be deleted until it is published', async () => {
  const { params } = await saveDraft(county, designOf({ title: '待删草稿' }))
  const search = { params: { organisationId: county.organisationId }, query: { q: '待删', state: 'DRAFT' as const } }
  expect((await member.refusal(contract.getMyForm, { params: { formId: params.formId } })).code).toBe('NOT_FOUND')
  expect((await county.person.refusal(contract.putForm, { params, body: { design: designOf() } })).code).toBe('STALE_VERSION')
  expect((await county.person.call(contract.listForms, search)).items).toHaveLength(1)
  await county.person.call(contract.deleteForm, { params })
  expect((await county.person.call(contract.listForms, search)).items).toEqual([])
  expect((await county.person.refusal(contract.deleteForm, { params: (await publish(county, designOf())).params })).code).toBe(
    'WRONG_STATE',
  )
})

test('a member gets known values, answers once, and may answer again after withdrawing @main', async () => {
  const { id } = await publish(county, listFormTemplates().signUp)
  const { prefilled } = (await member.call(contract.listMyForms)).items.find((form) => form.id === id) ?? {}
  expect(prefilled).toEqual({ name: '李党员', phone: '19900000801' })
  const answers = { ...prefilled, sessions: ['morning'], transport: 'own' }
  expect((await member.refusal(contract.putReply, replyTo(id, { ...answers, transport: 'bus' }))).fields).toMatchObject([
    { path: 'body.answers.stop' },
  ])
  const request = replyTo(id, { ...answers, stop: 'hidden' })
  expect((await member.call(contract.putReply, request)).answers).toEqual(answers)
  expect((await member.call(contract.putReply, request)).revision).toBe(1)
  expect((await member.refusal(contract.putReply, replyTo(id, answers))).code).toBe('WRONG_STATE')
  await member.call(contract.withdrawReply, { params: request.params })
  const racing = await Promise.all([1, 2].map(() => member.ask(contract.putReply, replyTo(id, answers))))
  expect(racing.filter(({ status }) => status === 200)).toHaveLength(1)
  expect((await member.call(contract.listMyReplies, { query: {} })).items).toMatchObject([{ state: 'SUBMITTED' }, { state: 'WITHDRAWN' }])
  const outsider = await testApp.signIn('MEMBER', '丙村党支部')
  expect((await outsider.call(contract.listMyForms)).items).toEqual([])
  expect((await outsider.refusal(contract.putReply, replyTo(id, answers))).code).toBe('NOT_FOUND')
  expect((await outsider.refusal(contract.putReply, request)).code).toBe('ID_TAKEN')
})

test.each<[string, unknown]>([
  ['visits', '3'],
  ['visits', -1],
  ['gifts', 5],
  ['gifts', ['tea']],
  ['groups', [null]],
  ['groups', [{ visits: 'x' }]],
  ['unknown', 1],
  ['file', [{ fileId: 'x', name: 'a.pdf', mediaType: 'application/pdf' }]],
])('a bad answer to %s is refused at that field: %j', async (key, value) => {
  const file: DesignField = { ...note, key: 'file', type: 'FILE', showIf: { field: 'visits', test: 'AT_LEAST', value: 1 } }
  const { id } = await publish(county, designOf({ fields: [visitsField, gifts, table, file] }))
  expect((await member.refusal(contract.putReply, replyTo(id, { visits: 1, [key]: value }))).fields).toMatchObject([
    { path: `body.answers.${key}` },
  ])
})

describe('after options are retyped and a unit is changed', () => {
  const mood = (label: string): DesignField => ({
    key: 'mood',
    type: 'SINGLE',
    label: '评价',
    required: false,
    options: [
      { key: 'a', label },
      { key: 'b', label: '一般' },
    ],
  })
  const amount = (label: string): DesignField => ({ key: 'amount', type: 'NUMBER', label, required: false })
  const designWith = (option: string, label: string) =>
    designOf({ repeatable: true, fields: [mood(option), amount(label), { ...table, columns: [amount(label)] }] })
  const answers = (value: number) => ({ mood: 'a', amount: value, groups: [{ amount: value }] })

  async function publishBoth() {
    const { id, params } = await publish(county, designWith('不满意', '金额（元）'))
    const old = await member.call(contract.putReply, replyTo(id, answers(5000)))
    await publish(county, designWith('满意', '金额（万元）'), { formId: id })
    await member.call(contract.putReply, replyTo(id, answers(2), { version: 2 }))
    const readTotals = async () =>
      (await county.person.call(contract.getTotals, { params, query: {} })).fields
        .flatMap((field) => [field, ...field.columns, ...field.options])
        .flatMap(({ label, versionNote, ...total }) => {
          const value = 'count' in total ? total.count : total.numbers?.sum
          return value ? [[label, versionNote?.zh, value].filter(Boolean).join(' ')] : []
        })
    return { id, params, old, readTotals }
  }

  test('earlier answers keep their meaning in totals, the export and a correction', async () => {
    const { params, old, readTotals } = await publishBoth()
    const [now, before] = ['金额（万元） 第2版新增 2', '金额（元） 旧版本 5000']
    expect(await readTotals()).toEqual(['满意 第2版新增 1', '不满意 旧版本 1', now, now, before, before])
    const { body } = await county.person.ask(contract.exportReplies, { params, query: {} })
    const rows = await readRows(body, '明细')
    expect(rows.slice(0, 3).map((row) => [row.at(-4), row.at(-3), row.at(-1)])).toEqual([
      ['评价', '金额（万元）（第2版新增）', '金额（元）（旧版本）'],
      ['不满意', null, 5000],
      ['满意', 2, null],
    ])
    expect((await member.call(contract.getReply, { params: { replyId: old.id } })).upgrade?.changedKeys).toEqual([
      'mood',
      'amount',
      'groups',
    ])
  })

  test('the reply list names the fields that a reply answered in an earlier meaning', async () => {
    const { params } = await publishBoth()
    const { items } = await county.person.call(contract.listReplies, { params, query: {} })
    expect(Object.fromEntries(items.map(({ version, earlierMeaningKeys }) => [version, earlierMeaningKeys]))).toEqual({
      1: ['amount'],
      2: [],
    })
  })

  test('totals and the export name a hint only where nothing else tells two numbers apart', async () => {
    const inUnit = (hint: string) =>
      designOf({
        fields: [
          { ...amount('面积'), hint },
          { ...visitsField, hint: '含电话走访' },
        ],
      })
    const { id, params } = await publish(county, inUnit('亩'))
    await publish(county, inUnit('公顷'), { formId: id })
    const { fields } = await county.person.call(contract.getTotals, { params, query: {} })
    expect(fields.map(({ label }) => label)).toEqual(['面积（公顷）', '走访户数', '面积（亩）'])
    const { body } = await county.person.ask(contract.exportReplies, { params, query: {} })
    const rows = await readRows(body, '汇总')
    expect(rows.slice(-3).map(([label]) => label)).toEqual(['面积（公顷）（第2版新增）', '走访户数', '面积（亩）（旧版本）'])
  })

  test('the office can say afterwards that a meaning stayed, and a wording that returns has its earlier answers again', async () => {
    const { id, readTotals } = await publishBoth()
    await publish(county, designWith('满意', '金额（万元）'), { formId: id, sameMeaning: ['mood.a'] })
    expect(await readTotals()).toContain('满意 2')
    await publish(county, designWith('满意', '金额（元）'), { formId: id })
    await member.call(contract.putReply, replyTo(id, { amount: 1 }, { version: 3 }))
    expect(await readTotals()).toEqual(expect.arrayContaining([expect.stringMatching(/^金额（元）.* 5001$/), '金额（万元） 旧版本 2']))
  })

  test('in a version of an earlier release, the totals stay and name the former words', async () => {
    const { id, readTotals } = await publishBoth()
    await testApp.inside((ctx) => ctx.query(sql`update forms.version set same_meaning = null where form_id = ${id}`))
    expect(await readTotals()).toContain('满意 曾为“不满意” 2')
  })
})

test('a closing date does not overwrite the one that a colleague has set', async () => {
  const { params } = await publish(county, designOf())
  await expectNoLostUpdate({
    readVersion: async () => (await county.person.call(contract.getForm, { params })).statusVersion,
    save: (which, version) =>
      county.person.ask(contract.putFormStatus, { params, body: { open: true, closesOn: `219${which}-01-01`, version } }),
  })
})

test('a new version leaves earlier replies as they are, and totals and export cover both', async () => {
  const first = designOf({ repeatable: true, fields: [visitsField, gifts, table, note] })
  const { id, params } = await publish(county, first)
  const old = await member.call(
    contract.putReply,
    replyTo(id, { visits: 0.1, gifts: ['rice', 'oil', 'oil'], groups: [{ visits: 2 }, { visits: 3 }], note: '=1+1' }),
  )
  const retyped = await saveDraft(county, { ...first, fields: [{ ...visitsField, type: 'TEXT' }] }, id)
  expect((await county.person.refusal(contract.publishForm, retyped)).fields).toMatchObject([{ path: 'body.design.fields.0.type' }])
  const second = {
    ...first,
    fields: [
      { ...visitsField, label: '户数' },
      {
        ...gifts,
        options: [
          { key: 'rice', label: '粮食' },
          { key: 'tea', label: '茶叶' },
        ],
      },
    ],
  }
  await publish(county, second, { formId: id, sameMeaning: ['visits', 'gifts.rice'] })
  expect((await publish(county, second, { formId: id })).liveVersion).toBe(2)
  await member.call(contract.putReply, replyTo(id, { visits: 0.2, gifts: ['rice'] }, { version: 2 }))
  const mistaken = await member.call(contract.putReply, replyTo(id, { visits: 99 }, { version: 2 }))
  await member.call(contract.withdrawReply, { params: { replyId: mistaken.id } })
  expect(await member.call(contract.getReply, { params: { replyId: old.id } })).toEqual({
    ...old,
    upgrade: { version: 2, design: second, prefilled: {}, changedKeys: [] },
  })
  expect(await county.person.call(contract.getTotals, { params, query: {} })).toMatchObject({
    counted: 2,
    fields: [
      { label: '户数', numbers: { sum: 0.3, average: 0.15, min: 0.1, max: 0.2 } },
      {
        options: [
          { label: '粮食', count: 2, versionNote: null },
          { label: '茶叶', count: 0, versionNote: { zh: '第2版新增' } },
          { label: '食用油', count: 1, versionNote: { zh: '已删除' } },
        ],
      },
      { answered: 1, columns: [{ answered: 2, numbers: { sum: 5 } }] },
      { answered: 1, versionNote: { zh: '已删除' } },
    ],
  })
  expect((await county.person.call(contract.listReplies, { params, query: { q: '甲村', state: 'SUBMITTED' } })).items).toHaveLength(2)
  const { body } = await county.person.ask(contract.exportReplies, { params, query: {} })
  const book = await loadWorkbook(body)
  expect(cellAt(getSheet(book, '汇总'), 'D3').value).toBe(0.3)
  expect(getSheet(book, '汇总').rows.map((row) => row[1])).toEqual(expect.arrayContaining(['茶叶（第2版新增）', '食用油（已删除）']))
  expect(getSheet(book, '明细').rows[1]).toEqual(expect.arrayContaining(['李党员', 0.1, '大米、食用油', '=1+1']))
  expect(getSheet(book, '表1 小组片区').rows).toHaveLength(3)
})

test('a reply queued before a new version and before closing arrives in its own version', async () => {
  const { id, params } = await publish(county, designOf({ repeatable: true }))
  const deviceAt = new Date().toISOString()
  await publish(county, designOf({ repeatable: true, fields: [note] }), { formId: id })
  await county.person.call(contract.putFormStatus, { params, body: { open: false } })
  const command = {
    operation: contract.putReply.id,
    ...replyTo(id, { visits: 4 }, { deviceAt }),
    postId: null,
    seq: 1,
    deviceAt,
    offsetMs: 0,
  }
  expect(await member.call(putAct, { params: { actId: randomUUID() }, body: command })).toMatchObject({
    outcome: 'DONE',
    answer: { version: 1, mayEdit: false },
  })
  expect((await member.refusal(contract.putReply, replyTo(id, { visits: 4 }))).detail).toContain('已停止收集')
  await county.person.call(contract.putFormStatus, { params, body: { open: true, closesOn: dayOf(new Date()) } })
  await member.call(contract.putReply, replyTo(id, {}, { version: 2 }))
  setClock(inDays(16))
  const later = await testApp.signIn('MEMBER', '甲村党支部')
  expect((await later.call(contract.getMyForm, { params: { formId: id } })).isOpen).toBe(false)
  expect((await later.refusal(contract.putReply, replyTo(id, {}, { version: 2, deviceAt }))).detail).toContain('已停止收集')
})

test('a department’s form reaches the townships’ offices and no party organisation', async () => {
  await seedOffices(testApp)
  const head = await deskAt(testApp, '马国栋', '532530000000', 'CIVIL_AFFAIRS', 'AGENCY_HEAD')
  const town = await deskAt(testApp, '罗小琴', '532530102000')
  const { id } = await publish(head, designOf({ audience: 'ORGANISATIONS', approvals: ['OWNER'] }))
  expect((await town.person.call(contract.listMyForms)).items).toMatchObject([{ id, organisationId: town.organisationId }])
  const { id: replyId } = await town.person.call(contract.putReply, replyTo(id, { visits: 1 }))
  await head.take(replyId, 'approve1')
  expect((await town.person.call(contract.getReply, { params: { replyId } })).state).toBe('APPROVED')
  const province = await testApp.signIn('ORG_DEPARTMENT', '省委')
  expect((await province.refusal(contract.getReply, { params: { replyId } })).code).toBe('NOT_FOUND')
})

/** Returns every row of every table, prefixed with the table's name. */
const dumpDatabase = (): Promise<Set<string>> =>
  testApp.inside(async (ctx) => {
    const tables = await ctx.query(sql<{ name: string }>`
      select table_schema || '.' || table_name as name from information_schema.tables
      where table_type = 'BASE TABLE' and table_schema not in ('pg_catalog', 'information_schema')`)
    const selects = tables.map(
      ({ name }) => sql`select ${name}::text || ' ' || jsonb_strip_nulls(to_jsonb(t.*))::text as line from ${sql.table(name)} t`,
    )
    return new Set((await ctx.query(sql<{ line: string }>`${sql.join(selects, sql` union all `)}`)).map(({ line }) => line))
  })

test('an anonymous reply adds one row to the whole database, without sender, time or client id', async () => {
  const { id: formId, params } = await publish(county, designOf({ anonymous: true }))
  await member.call(contract.listMyForms)
  const before = await dumpDatabase()
  const ticket = (await member.call(contract.getMyForm, { params: { formId } })).ticket ?? ''
  const answer = (more = {}) => ({
    params: { formId },
    body: { replyId: randomUUID(), ticket, version: 1, answers: { visits: 2 }, deviceAt: new Date().toISOString(), ...more },
  })
  const request = answer()
  // Also if a client sends its cookie by mistake.
  await member.call(contract.putAnonymousReply, request)
  await testApp.stranger.call(contract.putAnonymousReply, request)
  const added = [...(await dumpDatabase())].filter((line) => !before.has(line))
  expect(added).toEqual([expect.stringMatching(/^forms\.reply /)])
  const row = JSON.parse(added.join().replace('forms.reply ', '')) as { id: string }
  expect(Object.keys(row).toSorted()).toEqual(['answers_sealed', 'form_id', 'id', 'revision', 'state', 'version'])
  expect(row.id).not.toBe(request.body.replyId)

  expect(await county.person.call(contract.getTotals, { params, query: {} })).toMatchObject({ counted: 1, withheld: true, fields: [] })
  expect((await county.person.call(contract.listReplies, { params, query: {} })).items).toEqual([])
  for (const other of [answer(), answer()]) await testApp.stranger.call(contract.putAnonymousReply, other)
  expect((await county.person.call(contract.getTotals, { params, query: {} })).fields).toMatchObject([{ numbers: { sum: 6 } }])
  expect((await testApp.stranger.refusal(contract.putAnonymousReply, answer({ ticket: 'wrong' }))).code).toBe('NOT_FOUND')
  expect((await member.refusal(contract.putReply, replyTo(formId, { visits: 1 }))).code).toBe('INVALID')
  expect((await county.person.refusal(contract.publishForm, await saveDraft(county, designOf(), formId))).fields).toMatchObject([
    { path: 'body.design.anonymous' },
  ])
})
