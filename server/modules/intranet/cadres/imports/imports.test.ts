/** Tests loading a county into an empty office, and finding and exporting what was loaded. */
import { randomUUID } from 'node:crypto'
import { unzipSync, zipSync } from 'fflate'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { commitImport, undoImport, uploadImport } from '#contract/administration/imports'
import { getEstablishment } from '#contract/intranet/appointments'
import { getCadre, listFileLooks, listUnits, putCadre, strikeFact } from '#contract/intranet/cadres'
import { getApprovalForm, listCadres, uploadForms } from '#contract/intranet/dossier'
import * as roster from '#contract/intranet/roster'
import { getServantsBook, listServants } from '#contract/intranet/servants'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { type Node, setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { createPortrait } from '../../../../test/fixtures/approvalForm.ts'
import { addCadreFact, createCadreFile } from '../../../../test/drivers/cadres.ts'
import { commitPreview, importFile, previewFile, readImport, undoFile, uploadRequest } from '../../../../test/drivers/importFile.ts'
import { readPdf } from '../../../../test/readers/pdf.ts'
import { editorElements, editorFile, positionRows, readWord, rosterRows } from '../../../../test/fixtures/personnel.ts'
import { readRows } from '../../../../test/readers/workbook.ts'
import { readElements } from '../form/lrmx.ts'
import { expectNoLostUpdate } from '../../../../test/drivers/versions.ts'

let testApp: TestApp
let office: Node
let officer: Person
let head: Person
let params: { organisationId: string }
const purpose = 'KEEPING'

beforeAll(async () => {
  setClock(new Date('2026-03-02T09:00:00+08:00'))
  testApp = await createTestApp(undefined, { zone: 'intranet' })
  office = testApp.node('甲县委')
  params = { organisationId: office.id }
  officer = await testApp.signIn('PERSONNEL_OFFICER', office, { name: '陈思远' })
  head = await testApp.signIn('PERSONNEL_HEAD', office, { name: '罗文英' })
})
afterAll(() => testApp.close())

const input = (variant: string, file: Parameters<typeof importFile>[2]['file']) =>
  ({ kind: 'personnel', variant, into: office, file }) as const
const search = async (criteria: object, person = officer) =>
  (await person.call(roster.searchCadres, { params, query: { purpose, ...criteria } })).items
const namesOf = async (criteria: object, person = officer) => (await search(criteria, person)).map(({ name }) => name).join(' ')
const fileOf = async (name: string) => ({ ...params, cadreId: (await search({ q: name }))[0]?.id ?? '' })
const download = async (request: ReturnType<Person['ask']>) => (await request).body as Buffer
const problemsOf = ({ problems }: { problems: { message: { zh: string } }[] }) => problems.map(({ message }) => message.zh).join('\n')

async function previewForms(files: Record<string, Uint8Array>) {
  const importId = randomUUID()
  await officer.call(uploadForms, { params: { ...params, importId }, query: { name: '审批表.zip' }, body: Buffer.from(zipSync(files)) })
  return readImport(testApp, officer, importId)
}

test('positions and a roster load, and an imported deputy holds the seat and is a civil servant', async () => {
  const undone = await undoFile(testApp, officer, (await importFile(testApp, officer, input('positions', positionRows))).id)
  expect([new Set(undone.outcomes), (await officer.call(listUnits, { params })).units]).toEqual([new Set(['undone']), []])
  for (const [variant, rows] of [
    ['positions', positionRows],
    ['cadres', rosterRows],
  ] as const) {
    expect(new Set((await importFile(testApp, officer, input(variant, rows))).outcomes)).toEqual(new Set(['added']))
    expect(new Set((await importFile(testApp, officer, input(variant, rows))).outcomes)).toEqual(new Set(['unchanged']))
  }
  const { items, units } = await officer.call(getEstablishment, { params })
  expect(units.map(({ name, kind, establishment, filled }) => `${name} ${kind} ${filled}/${establishment}`)).toEqual([
    '甲县财政局 GOVERNMENT 3/20',
    '甲县审计局 GOVERNMENT 1/12',
    '勐拉镇 TOWNSHIP 3/30',
  ])
  expect(items[1]).toMatchObject({
    title: '甲县财政局副局长',
    level: 'TOWNSHIP_DEPUTY',
    leads: true,
    reportsTo: items[0]?.id,
    holders: ['邓志强', '马丽娟'],
  })
  const servants = (await officer.call(listServants, { params, query: {} })).items
  expect(servants).toHaveLength(7)
  expect(servants.find(({ name }) => name === '马丽娟')).toMatchObject({ grade: null, offices: ['甲县财政局党组成员、副局长'] })
})

test('only a new file needs the sex', async () => {
  const rows = [
    ['姓名', '出生年月', '民族'],
    ['杨建国', '1967.03', ''],
    ['周新', '1990.03', '汉'],
  ]
  const preview = await previewFile(testApp, officer, input('cadres', rows))
  expect(preview.outcomes).toEqual(['unchanged', 'failed'])
  expect(preview.rows.map(problemsOf)[1]).toContain('新建档案须填写性别')
})

test('a zip names its damaged file and loads the others, and a form is exported with every element', async () => {
  const preview = await previewForms({
    '干部/普永祥.lrmx': editorFile({}, await createPortrait()),
    '干部/损坏.lrmx': editorFile().subarray(0, 300),
    '干部/赵海燕.lrmx': editorFile({ XingMing: '赵海燕', XingBie: '女', ShenFenZheng: '', XianRenZhiWu: '甲县第一中学教师', JianLi: '' }),
    '干部/赵海燕.jpg': await createPortrait(),
    '__MACOSX/._x.lrmx': Buffer.from('x'),
  })
  expect(preview.outcomes).toEqual(['added', 'failed', 'added'])
  expect(preview.rows.map(problemsOf)).toEqual([
    '',
    expect.stringContaining('干部/损坏.lrmx'),
    expect.stringContaining('没有“甲县第一中学教师”的单位'),
  ])
  const done = await commitPreview(testApp, officer, preview)
  expect(JSON.stringify(done)).not.toContain(editorElements.ShenFenZheng)

  const exportOf = async (name: string) =>
    readElements(await download(officer.ask(getApprovalForm, { params: await fileOf(name), query: { purpose, format: 'lrmx' } })))
  expect(await exportOf('普永祥')).toEqual({ elements: readElements(editorFile()).elements, photo: expect.any(Buffer) })
  expect((await exportOf('赵海燕')).photo).toBeDefined()
  const file = await fileOf('普永祥')
  expect((await officer.call(getCadre, { params: file, query: { purpose } })).identityNumber).toBe('532*************10')

  // Once the facts change, the export is written from them and still has the content of the form.
  await addCadreFact(officer, file, { kind: 'EXPERIENCE', from: '2024-03-01', until: '2024-09-01', answers: { text: '（其间：挂职）' } })
  await addCadreFact(officer, file, { kind: 'REWARD', from: '2025-07-01', answers: { name: '嘉奖', by: '县委' } })
  const { elements } = await exportOf('普永祥')
  expect(elements['JianLi']?.split('\n').map((line) => line.replaceAll(/ +/g, ' ').trim())).toEqual([
    '1998.09--2002.07 云南大学工商管理系财务管理专业学习',
    '2002.08--2014.05 甲县勐拉镇财政所科员（其间：2009.09--2012.07在云南省委党校公共管理专业学习）',
    '2014.05--2019.06 甲县勐拉镇副镇长，分管财政、扶贫和边境管理工作',
    '2019.06-- 甲县审计局党组成员、副局长、三级主任科员',
    '（其间：挂职）',
  ])
  expect(elements).toMatchObject({
    JiangChengQingKuang: expect.stringMatching(/优秀共产党员.*嘉奖.*多次受到县委表扬/),
    TianBiaoRen: '陈思远',
    DaoLingNianYue: '204208',
  })
})

test.each([
  [{}, '杨建国 马丽娟 邓志强 张德贵 普永祥 刀建华 杨美芳 苏明亮 赵海燕'],
  [{ q: '云南大学' }, '马丽娟 张德贵 普永祥 赵海燕'],
  [{ q: 'mlj' }, '马丽娟'],
  [{ school: '云南大学', ageMax: 46, level: 'TOWNSHIP_DEPUTY' }, '马丽娟 普永祥'],
  [{ major: '农业' }, '刀建华'],
  [{ major: '财务管理、法学', servant: 'yes' }, '普永祥 杨美芳'],
  [{ career: '副镇长 边境' }, '普永祥'],
  [{ ageMin: 43, ageMax: 43 }, '马丽娟'],
  [{ postYearsMin: 10 }, '杨建国'],
  [{ levelYearsMin: 11 }, '普永祥'],
  [{ fullTimeEducation: 'POSTGRADUATE', nonParty: 'yes', minority: 'yes' }, '邓志强'],
  [{ education: 'POSTGRADUATE', assessments: '优秀', sex: 'MALE', family: '小学教师' }, '普永祥'],
  [{ title: '%' }, ''],
])('the search %j finds its people in the order of the roster', async (criteria, expected) => {
  expect(await namesOf(criteria)).toBe(expected)
})

test('the quick search of the files finds a school, but not for a purpose that hides education', async () => {
  const find = async (why: 'KEEPING' | 'ABROAD') =>
    (await officer.call(listCadres, { params, query: { purpose: why, q: '云南大学' } })).items.length
  expect([await find('KEEPING'), await find('ABROAD')]).toEqual([4, 0])
  expect((await officer.refusal(roster.searchCadres, { params, query: { purpose, ageMin: 50, ageMax: 40 } })).fields).toMatchObject([
    { path: 'query.ageMax' },
  ])
})

test('a search sees each change to a file at once', async () => {
  const file = await createCadreFile(officer, office, '钱志远')
  await officer.call(putCadre, { params: file, body: { name: '钱致远', sex: 'MALE', version: 1 } })
  expect(await namesOf({ q: '钱' })).toBe('钱致远')
  const fact = await addCadreFact(officer, file, { kind: 'EXPERIENCE', from: '2020-01-01', answers: { text: '驻村第一书记' } })
  expect([await namesOf({ career: '驻村' }), await namesOf({ career: '驻村', former: 'yes' })]).toEqual(['', '钱致远'])
  await officer.call(strikeFact, { params: fact })
  expect(await namesOf({ career: '驻村', former: 'yes' })).toBe('')
})

test('searches are saved by name, people are compared, and the office sets the order', async () => {
  for (const ageMax of [35, 40])
    await officer.call(roster.putSavedSearch, {
      params: { ...params, searchId: randomUUID() },
      body: { name: '年轻干部', criteria: { ageMax }, columns: ['age'] },
    })
  const { items: saved } = await head.call(roster.listSavedSearches, { params })
  expect(saved).toMatchObject([{ criteria: { ageMax: 40 }, byName: '陈思远' }])
  await head.call(roster.deleteSavedSearch, { params: { ...params, searchId: saved[0]?.id ?? '' } })
  expect((await head.call(roster.listSavedSearches, { params })).items).toEqual([])

  const ids = [(await fileOf('邓志强')).cadreId, (await fileOf('马丽娟')).cadreId]
  await officer.call(roster.putRosterOrder, { params, body: { of: 'people', ids } })
  const { items } = await officer.call(roster.compareCadres, { params, query: { purpose, ids: ids.join() } })
  expect(items.map(({ name, cells }) => `${name} ${cells['age']} ${cells['fullTimeSchool']}`)).toEqual([
    '邓志强 40 云南农业大学会计学专业',
    '马丽娟 43 云南大学经济学专业',
  ])
  expect((await head.call(listFileLooks, { params, query: { q: '邓志强' } })).items).not.toEqual([])
})

test('a saved search is not replaced if a colleague has changed it', async () => {
  const save = (ageMax: number, version?: number) =>
    officer.ask(roster.putSavedSearch, {
      params: { ...params, searchId: randomUUID() },
      body: { name: '后备', criteria: { ageMax }, columns: [], version },
    })
  await save(30)
  await expectNoLostUpdate({
    readVersion: async () => (await head.call(roster.listSavedSearches, { params })).items[0]?.version,
    save: (which, version) => save(35 + which, version),
  })
})

test.each(['units', 'positions', 'people'] as const)('the order of %s is not saved over a newer one', async (of) => {
  const { positionId } = (await officer.call(roster.searchCadres, { params, query: { purpose, q: '邓志强' } })).items[0] ?? {}
  async function readList() {
    const { units, positions, orderVersions } = await officer.call(listUnits, { params })
    const unitId = positions.find(({ id }) => id === positionId)?.unitId ?? ''
    const people = await officer.call(roster.searchCadres, { params, query: { purpose, unitId } })
    return {
      units: { rows: units, version: orderVersions?.units },
      positions: { rows: positions.filter((row) => row.unitId === unitId), version: orderVersions?.positions[unitId] },
      people: { rows: people.items.filter((row) => row.positionId === positionId), version: people.orderVersions[positionId ?? ''] },
    }[of]
  }
  const ids = (await readList()).rows.map(({ id }) => id)
  await expectNoLostUpdate({
    readVersion: async () => (await readList()).version,
    save: (which, version) =>
      officer.ask(roster.putRosterOrder, { params, body: { of, ids: which === 0 ? ids.toReversed() : ids, version } }),
  })
  await officer.call(roster.putRosterOrder, { params, body: { of, ids } })
})

test('the roster and the forms are exported, and the exported lists import again without a change', async () => {
  const rosterAs = (format: 'xlsx' | 'docx' | 'pdf') => download(officer.ask(roster.getRosterFile, { params, query: { purpose, format } }))
  const order = /甲县财政局（3人）.*杨建国.*邓志强.*马丽娟.*甲县审计局（2人）.*张德贵.*勐拉镇（3人）/s
  expect(readWord(await rosterAs('docx'))).toMatch(order)
  expect(readPdf(await rosterAs('pdf')).text).toMatch(order)
  expect((await readRows(await rosterAs('xlsx')))[1]).toEqual(expect.arrayContaining(['甲县财政局', '杨建国', '1967.03']))
  const servants = await download(officer.ask(getServantsBook, { params, query: {} }))
  const again = await previewFile(testApp, officer, input('servants', servants))
  const ownRoster = await previewFile(testApp, officer, input('cadres', await rosterAs('xlsx')))
  // Only 钱致远 is not recognised: his file has neither a date of birth nor an identity number.
  expect([...again.rows, ...ownRoster.rows].filter(({ outcome }) => outcome !== 'unchanged').map(problemsOf)).toEqual([
    '请填写本项或身份证号。',
  ])

  const forms = unzipSync(
    await download(officer.ask(roster.getApprovalForms, { params, query: { purpose, format: 'docx', title: '审计局' } })),
  )
  expect(Object.keys(forms)).toEqual(['001-干部任免审批表-张德贵.docx', '002-干部任免审批表-普永祥.docx'])
  expect(readWord(Object.values(forms)[1] ?? new Uint8Array())).toMatch(/普永祥.*财务管理专业.*边境管理工作.*白玉兰/s)
  expect((await head.call(listFileLooks, { params, query: { exports: 'yes', q: '张德贵' } })).items).toHaveLength(1)
})

test('own and relatives’ rows are refused, hidden from searches, and only named in a plain roster', async () => {
  const wife = await testApp.signIn('PERSONNEL_OFFICER', office, { name: '白玉兰' })
  expect(await namesOf({ title: '审计局' }, wife)).toBe('张德贵')
  const text = readWord(await download(wife.ask(roster.getRosterFile, { params, query: { purpose, format: 'docx' } })))
  expect([text.includes('普永祥'), text.includes('1979.08')]).toEqual([true, false])
  const rows = [
    ['姓名', '性别', '民族', '出生年月'],
    ['白玉兰', '女', '汉', '1981-11'],
    ['普永祥', '男', '彝', '1979-08'],
    ['王五', '男', '', '1990-01'],
    ['赵六', '未知', '火星', '去年'],
  ]
  const { rows: failed } = await previewFile(testApp, wife, input('cadres', rows))
  expect(failed.map(({ problems }) => problems.map(({ field }) => field))).toEqual([
    [null],
    [null],
    ['ethnicity'],
    ['sex', 'bornOn', 'ethnicity'],
  ])
})

test('the same person twice is offered as an update with the differences, and an import of new people is undone', async () => {
  const rows = [
    ['姓名', '性别', '民族', '出生年月', '籍贯'],
    ['周子航', '男', '汉族', '1999-04', '云南蒙自'],
    ['周 子航', '男', '汉族', '1999-04-18', '云南建水'],
  ]
  const done = await importFile(testApp, officer, input('cadres', rows))
  expect(done.outcomes).toEqual(['added', 'changed'])
  expect(problemsOf(done.rows[1] ?? { problems: [] })).toBe('更新基本情况：出生日期 1999-04-01 → 1999-04-18，籍贯 云南蒙自 → 云南建水')
  expect(await namesOf({ nativePlace: '建水', ageMax: 30 })).toBe('周子航')
  expect((await undoFile(testApp, officer, done.id)).outcomes).toEqual(['undone', 'undone'])
  expect(await namesOf({ q: '周子航' })).toBe('')
})

test('several posts, a change of grade inside a post, and unusual cells are read as the office means them', async () => {
  const rows = [
    ['姓名', '性别', '民族', '出生年月', '入党时间', '现任职务', '任现职时间', '简历'],
    [
      '赵国庆',
      '男',
      '摩梭人',
      '1975-02',
      '2011.06\n（预备）',
      '县委教育工委书记、勐拉镇党委书记、镇长，兼任甲县审计局副局长',
      '2022-01',
      '',
    ],
    [
      '王强',
      '男',
      '汉',
      '1970-02',
      '',
      '甲县财政局副局长、四级调研员',
      '',
      '2016.10--2023.01 甲县财政局副局长\n2023.01-- 甲县财政局副局长、四级调研员',
    ],
  ]
  const { id } = await importFile(testApp, head, input('cadres', rows))
  const later = [...rows.slice(0, 2), ['王强', '男', '汉', '1970-02', '', '甲县财政局副局长、四级调研员', '2016-10', '']]
  expect((await previewFile(testApp, head, input('cadres', later))).outcomes).toEqual(['unchanged', 'unchanged'])
  expect(await search({ q: '赵国庆、王强', columns: 'post,postSince,joinedOn' })).toMatchObject([
    { unit: '甲县财政局', cells: { postSince: '2016.10' } },
    { unit: '勐拉镇', cells: { post: '县委教育工委书记、勐拉镇党委书记、镇长，兼任甲县审计局副局长', joinedOn: '2011.06' } },
  ])
  await undoFile(testApp, head, id)
})

test('on a later day a changed post needs the head, an outdated row changes nothing, and the undo restores the file', async () => {
  setClock(new Date('2026-03-04T09:00:00+08:00'))
  officer = await testApp.signIn('PERSONNEL_OFFICER', office, { name: '陈思远' })
  head = await testApp.signIn('PERSONNEL_HEAD', office, { name: '罗文英' })
  async function approve() {
    const [request] = (await head.call(listAgreements)).others
    await head.call(decideAgreement, { params: { agreementId: request?.id ?? '' }, body: { agreed: true, reason: '' } })
    return request?.about.zh
  }
  const moved = [
    ['姓名', '性别', '出生年月', '现任职务', '任现职时间'],
    ['杨美芳', '女', '1989-07', '甲县审计局副局长', '2026-02'],
  ]
  const preview = await previewFile(testApp, officer, input('cadres', moved))
  const importParams = { importId: preview.id }
  expect((await officer.refusal(commitImport, { params: importParams, body: { version: preview.version } })).code).toBe('AGREEMENT_NEEDED')
  expect(await approve()).toMatch(/杨美芳：新增任职：甲县审计局副局长.*2021-06-01– → 2021-06-01–2026-01-31/)
  expect((await readImport(testApp, officer, preview.id)).outcomes).toEqual(['changed'])
  expect(await namesOf({ title: '审计局 副局长' })).toBe('杨美芳 普永祥')

  const old = await previewFile(testApp, officer, input('cadres', [rosterRows[0] ?? [], rosterRows[6] ?? []]))
  expect([old.outcomes, old.rows.map(problemsOf)]).toEqual([['unchanged'], [expect.stringContaining('早于档案')]])

  setClock(new Date('2026-03-05T09:00:00+08:00'))
  ;[officer, head] = await Promise.all([officer.elsewhere(testApp.app), head.elsewhere(testApp.app)])
  expect((await officer.refusal(undoImport, { params: importParams })).code).toBe('AGREEMENT_NEEDED')
  await approve()
  expect((await readImport(testApp, officer, preview.id)).outcomes).toEqual(['undone'])
  expect(await namesOf({ title: '副镇长' })).toBe('杨美芳')
})

test('an upload that is no zip of forms is refused with its cause, and the intranet imports no other kind', async () => {
  const upload = (body: Uint8Array) =>
    officer.refusal(uploadForms, { params: { ...params, importId: randomUUID() }, query: { name: 'a.zip' }, body: Buffer.from(body) })
  expect((await upload(Buffer.from('Rar!'))).fields?.[0]?.message).toContain('.rar')
  expect((await upload(zipSync({ 'a.txt': Buffer.from('a') }))).fields?.[0]?.message).toContain('没有 .lrmx')
  const admin = await testApp.signIn('SYSTEM_ADMIN', '省委')
  expect(
    (await admin.refusal(uploadImport, await uploadRequest({ kind: 'agencies', into: testApp.node('省委'), file: [['名称']] }))).code,
  ).toBe('NOT_ALLOWED')
})
