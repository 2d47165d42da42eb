import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listAgreements } from '#contract/portal/agreements'
import { getMember, listMembers, putMember } from '#contract/directory/members'
import * as national from '#contract/membership/national'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { checkCharacter } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { importFile, undoFile } from '../../../test/drivers/importFile.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { readSheetCells, type RosterRow, buildRosterUpload } from '../../../test/drivers/statistics.ts'
import { buildWorkbook } from '../../../test/fixtures/workbook.ts'

let testApp: TestApp
let committee: Person
let secretary: Person

beforeAll(async () => {
  testApp = await createTestApp()
  committee = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李阿普' })
})
afterAll(() => testApp.close())

const paramsFor = (name: string) => ({ organisationId: testApp.node(name).id })
const makeIdentityNumber = (n: number) => `53000019001201${n}${checkCharacter(`53000019001201${n}`)}`
const row = (n: number, name: string, more: RosterRow = {}): RosterRow => ({
  name,
  gender: '男',
  identityNumber: makeIdentityNumber(n),
  ethnicity: '汉族',
  bornOn: '1980-01-01',
  education: '高中',
  stage: '正式党员',
  branch: '甲村党支部',
  joinedOn: '2005.7.1',
  fullMemberOn: '20060701',
  ...more,
})
const importRows = async (who: Person, place: string, rows: RosterRow[], trial = false) =>
  (await who.call(national.putRosterSheet, { params: paramsFor(place), body: { ...buildRosterUpload(rows), trial } })).verdicts.map(
    ({ verdict, why }) => `${verdict} ${why?.zh ?? ''}`,
  )
const members = async () => (await committee.call(listMembers, { params: paramsFor('甲镇党委') })).items
const recordOf = async (name: string) =>
  committee.call(getMember, {
    params: { ...paramsFor('甲镇党委'), memberId: (await members()).find((one) => one.name === name)?.id ?? '' },
  })
const matching = (...words: string[]) => words.map((each): unknown => expect.stringMatching(each))

test('a dry run reports the result of each row, and repeating an import changes nothing', async () => {
  const rows = [
    row(101, '岩　温', { ethnicity: '崩龙族', gender: '2', education: '21 大学本科毕业', bornOn: '1984年2月29日', phone: '100 0000 0101' }),
    row(102, '李明', { ethnicity: '7' }),
    row(103, '李明', { branch: '中共乙村党支部' }),
    row(102, '李明'),
    row(104, '王坏', { identityNumber: '5.30000E+17' }),
    row(105, '王零', { identityNumber: '530000190012011000' }),
    row(106, '赵错', { ethnicity: '火星', bornOn: '1981-02-29' }),
    row(107, '钱外', { branch: '丙村党支部' }),
    row(108, '孙早', { fullMemberOn: '2004-01-01' }),
    row(109, '周空', { education: '' }),
  ]
  const verdicts = matching(
    '^added',
    '^added',
    '^added',
    '第3行',
    'Excel',
    'Excel',
    '民族、出生日期无法识别',
    '不存在或有重名',
    '转正日期不能早于',
    '学历未填写',
  )
  expect(await importRows(committee, '甲镇党委', rows, true)).toEqual(verdicts)
  expect(await members()).toEqual([])
  expect(await importRows(committee, '甲镇党委', rows)).toEqual(verdicts)
  expect(await recordOf('岩温')).toMatchObject({
    ethnicity: '46',
    gender: '2',
    education: '21',
    bornOn: '1984-02-29',
    phoneMasked: '100****0101',
  })
  expect(await importRows(committee, '甲镇党委', rows.slice(0, 3))).toEqual(['same ', 'same ', 'same '])
  expect(await importRows(committee, '甲镇党委', [row(110, '李明')], true)).toEqual(matching('^added 已有同名同生日'))
})

test('the import accepts common Excel and typing variations, and never matches a row to the wrong member', async () => {
  const [place, who] = ['丙村党支部', await testApp.signIn('BRANCH_SECRETARY', '丙村党支部')]
  const [one = 0, other = 0] = Array.from({ length: 99 }, (_, n) => 200 + n).filter((n) => makeIdentityNumber(n).endsWith('X'))
  const plain = { branch: place, phone: '无', lostContactSince: '—' }
  const rows = [row(one, '王伟', { ...plain, bornOn: '18264', landline: '8710000000' }), row(other, '王伟', plain)]
  expect(await importRows(who, place, rows)).toEqual(
    matching('^added .*出生日期 1950-01-01 与身份证号不一致', '^added .*出生日期 1980-01-01 与身份证号不一致'),
  )
  const [, ...out] = await readSheetCells(await who.call(national.getRosterBook, { params: paramsFor(place) }))
  const back = out.map((cells): RosterRow => Object.fromEntries(national.nationalItems.map((item, n) => [item, cells[n] ?? ''])))
  expect(back).toContainEqual(expect.objectContaining({ bornOn: '1950-01-01', landline: '08710000000' }))
  expect(await importRows(who, place, back)).toEqual(['same ', 'same '])
  const third = { ...back[0], bornOn: '1977-07-07', joinedOn: '2001-01-01' }
  expect(await importRows(who, place, [third, row(one, '李芳', { bornOn: '1971-02-03' })])).toEqual(
    matching('^wrong .*不完整', '^wrong .*串行'),
  )
})

test('an import neither bypasses approvals nor creates approval requests', async () => {
  const { id } = await recordOf('岩温')
  await importRows(secretary, '甲村党支部', [row(111, '白云芬', { phone: '10000000111' })])
  const owner = await testApp.signIn('MEMBER', '甲村党支部', { memberId: (await recordOf('白云芬')).id })
  await testApp.inside((ctx) =>
    ctx.query(
      sql`update platform.account set phone_hash = (select phone_hash from members.member where id = subject_id) where id = ${owner.accountId}`,
    ),
  )
  const rows = [
    { name: '岩温', identityNumber: makeIdentityNumber(101), stage: '预备党员', membership: '停止党籍', work: '护林员' },
    { name: '白云芬', identityNumber: makeIdentityNumber(111), phone: '10000000999', work: '教师' },
    { name: '李明', identityNumber: makeIdentityNumber(103), work: '别的支部的' },
  ]
  expect(await importRows(secretary, '甲村党支部', rows)).toEqual(
    matching('^changed 工作岗位 — → 护林员；人员类别、党籍状态不可通过导入修改', '^wrong .*上级同意', '^wrong'),
  )
  expect(await recordOf('岩温')).toMatchObject({ id, stage: 'FULL', membership: 'NORMAL', work: '护林员', ethnicity: '46' })
  expect(await recordOf('白云芬')).toMatchObject({ phoneMasked: '100****0111', work: '' })
  expect((await secretary.call(listAgreements)).mine).toEqual([])

  // A dry run is audited, so it cannot be used to find out secretly who is a member elsewhere.
  const hits = () => testApp.inside((ctx) => ctx.query(sql`select from platform.audit where operation = ${putMember.id} and row_count = 0`))
  const before = (await hits()).length
  expect(await importRows(secretary, '甲村党支部', [row(103, '李明')], true)).toEqual(matching('^wrong 该身份证号已登记在册'))
  expect(await hits()).toHaveLength(before + 1)

  // Accepting a single value does request approval, like the member's edit page.
  await secretary.call(national.putNationalRoster, { params: paramsFor('甲村党支部'), body: buildRosterUpload(rows) })
  const press = { params: { ...paramsFor('甲村党支部'), memberId: owner.memberId }, body: { item: 'phone', there: '100****0999' } } as const
  expect((await secretary.refusal(national.takeItem, press)).code).toBe('AGREEMENT_NEEDED')
  await withApproval(committee, () => secretary.call(national.takeItem, press))
  expect((await recordOf('白云芬')).phoneMasked).toBe('100****0999')
})

test('the export uses the national column order and reimports unchanged; full numbers need approval and are audited', async () => {
  const [heads = [], ...rows] = await readSheetCells(await secretary.call(national.getRosterBook, { params: paramsFor('甲村党支部') }))
  expect(heads.join(' ')).toBe(
    '姓名 性别 公民身份号码 民族 出生日期 学历 人员类别 所在党支部 加入党组织日期 转为正式党员日期 工作岗位 手机号码 固定电话 家庭住址 党籍状态 是否为失联党员 失去联系日期 是否为流动党员 外出流向',
  )
  expect(rows[2]?.slice(0, 7)).toEqual([
    '岩温',
    '女',
    // The usual mask hides only the birthday, which the same row shows, so the export masks more digits.
    `530000***********${makeIdentityNumber(101).slice(-1)}`,
    '德昂族',
    '1984-02-29',
    '大学本科',
    '正式党员',
  ])
  const back = rows.map((cells): RosterRow => Object.fromEntries(national.nationalItems.map((item, n) => [item, cells[n] ?? ''])))
  expect(await importRows(secretary, '甲村党支部', back)).toEqual(['same ', 'same ', 'same '])

  const request = { params: paramsFor('甲村党支部'), purpose: '报全国系统' }
  expect((await secretary.refusal(national.getFullRosterBook, request)).code).toBe('AGREEMENT_NEEDED')
  const full = await readSheetCells(await withApproval(committee, () => secretary.call(national.getFullRosterBook, request)))
  expect(full[3]).toEqual(expect.arrayContaining([makeIdentityNumber(101), '10000000101']))
  expect((await secretary.refusal(national.getFullRosterBook, request)).code).toBe('AGREEMENT_NEEDED')
  const { id } = await recordOf('岩温')
  const auditRows = await testApp.inside((ctx) =>
    ctx.query(sql`select purpose from platform.audit where subject_id = ${id} and operation = ${national.getFullRosterBook.id}`),
  )
  expect(auditRows).toEqual([{ purpose: '报全国系统' }])
})

test('differences are listed per field from current records, and people with the same name and birthday are not confused', async () => {
  const there = [
    row(111, '白云芬', { education: '大专', stage: '预备党员' }),
    row(101, '岩温', { identityNumber: '5.30000E+17', bornOn: '1984-02-29', gender: '女', ethnicity: '德昂', education: '本科' }),
    row(102, '李明', { identityNumber: '5.30000E+17' }),
    row(103, '李明', { branch: '乙村党支部' }),
    row(120, '陈新'),
  ]
  await committee.call(national.putNationalRoster, { params: paramsFor('甲镇党委'), body: buildRosterUpload(there) })
  const differences = async (who: Person, place: string) => {
    const { items, same } = await who.call(national.listDifferences, { params: paramsFor(place) })
    const said = items.map(({ kind, name, fields }) =>
      [kind, name, ...fields.map((f) => `${f.here.zh}|${f.there.zh}|${f.canTake}`)].join(' '),
    )
    return { said, same }
  }
  expect(await differences(committee, '甲镇党委')).toEqual({
    said: [
      'DIFFERS 白云芬 普通高中|大学专科|true 正式党员|预备党员|false',
      expect.stringMatching(/^DIFFERS 岩温 530000\*{11}\w\|5.30000E\+17\|false$/),
      'ONLY_HERE 李明',
      'ONLY_THERE 李明',
      'ONLY_THERE 陈新',
    ],
    same: 1,
  })
  const params = { ...paramsFor('甲村党支部'), memberId: (await recordOf('白云芬')).id }
  expect((await secretary.refusal(national.takeItem, { params, body: { item: 'stage' as never, there: '预备党员' } })).status).toBe(400)
  expect((await secretary.refusal(national.takeItem, { params, body: { item: 'education', there: '小学' } })).code).toBe('STALE_VERSION')
  await secretary.call(national.takeItem, { params, body: { item: 'education', there: '大学专科' } })
  await secretary.call(putMember, {
    params: { ...params, memberId: randomUUID() },
    body: memberBody({ name: '陈新', identityNumber: makeIdentityNumber(120) }),
  })
  // This branch has only one 李明, so the row with the damaged number is paired with him.
  const now = await differences(secretary, '甲村党支部')
  expect([now.said[0], now.said.length, now.same]).toEqual(['DIFFERS 白云芬 正式党员|预备党员|false', 3, 1])

  await secretary.call(national.dropNationalRoster, { params: paramsFor('甲村党支部') })
  expect(await differences(committee, '甲镇党委')).toEqual({ said: [], same: 1 })
})

const bornIn1981 = (n: number) => `53253019810715${n}${checkCharacter(`53253019810715${n}`)}`
const officeRoster = [
  ['姓名', '身份证号', '所在支部', '民族', '出生年月', '文化程度', '入党时间', '转正时间', '联系方式', '住址'],
  ['刀 兰', bornIn1981(302), '乙村支部', '傣', '1981年7月', '党校大专', '二〇〇五年七月', '', '0873-5220000', '无'],
  ['普忠', bornIn1981(303), '乙村', '', '1981.07', '博士', '2005.7.9', '2006.7', '13900000303', '甲镇乙村13号'],
]

/** Returns the number of equal members in 乙村党支部, and each differing field. */
async function compareBranch(who: Person) {
  const { items, same } = await who.call(national.listDifferences, { params: paramsFor('乙村党支部') })
  return { same, fields: items.flatMap(({ fields }) => fields.map(({ there, canTake }) => `${there.zh} ${canTake}`)) }
}

test('a workbook compares as the same after its import, also through the deprecated routes', async () => {
  const [into, params] = [testApp.node('甲镇党委'), paramsFor('甲镇党委')]
  expect((await importFile(testApp, committee, { kind: 'roster', into, file: officeRoster })).outcomes).toEqual(['added', 'added'])
  for (const who of [committee, await testApp.signIn('ORG_DEPARTMENT', '甲县委')]) {
    const { items, rows } = await who.call(national.readNationalRoster, { params, body: await buildWorkbook(officeRoster) })
    await who.call(national.putNationalRoster, { params, body: { items, rows } })
    expect(await compareBranch(who)).toEqual({ same: 2, fields: [] })
    await who.call(national.dropNationalRoster, { params })
  }
})

test('the county imports a national roster; a less precise value is no difference and replaces nothing; undo restores the last', async () => {
  const county = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const upload = (file: string[][]) => importFile(testApp, county, { kind: 'national', into: testApp.node('甲县委'), file })
  const first = await upload(officeRoster)
  expect(await compareBranch(county)).toEqual({ same: 2, fields: [] })

  const second = await upload([
    ['姓名', '身份证号', '出生年月', '学历', '入党时间', '联系方式', '住址'],
    ['刀兰', bornIn1981(302), '1981年8月', '火星', '2005-07-20', '5220000', ''],
    ['普忠', bornIn1981(303), '', '研究生', '2005年7月', '', '乙村'],
  ])
  expect(second.outcomes).toEqual(['added', 'added'])
  expect(second.rows[0]?.problems).toContainEqual(expect.objectContaining({ severity: 'warning', field: 'education' }))
  expect(await compareBranch(county)).toEqual({ same: 1, fields: ['1981-08 false', '火星 false'] })
  for (const [name, item, there] of [
    ['刀兰', 'bornOn', '1981-08'],
    ['普忠', 'address', '乙村'],
    ['普忠', 'education', '硕士研究生'],
  ] as const) {
    const before = await recordOf(name)
    await committee.ask(national.takeItem, { params: { ...paramsFor('甲镇党委'), memberId: before.id }, body: { item, there } })
    expect(await recordOf(name)).toEqual(before)
  }

  expect((await undoFile(testApp, county, first.id)).outcomes).toEqual(['kept', 'kept'])
  expect((await undoFile(testApp, county, second.id)).outcomes).toEqual(['undone', 'undone'])
  expect(await compareBranch(county)).toEqual({ same: 2, fields: [] })
  await undoFile(testApp, county, first.id)
  expect((await county.call(national.listDifferences, { params: paramsFor('甲县委') })).uploaded).toBeNull()
})

test('a roster that says only 研究生 keeps a stored doctorate', async () => {
  const file = [
    ['姓名', '身份证号', '学历'],
    ['普忠', bornIn1981(303), '在职研究生'],
  ]
  expect((await importFile(testApp, committee, { kind: 'roster', into: testApp.node('甲镇党委'), file })).outcomes).toEqual(['unchanged'])
})

test('the deprecated import reads cells as its release did', async () => {
  const cells = { isLost: '0-否', address: '无', work: '村医  兼护林员', landline: '13900000401', bornOn: '19853' }
  expect(await importRows(committee, '甲镇党委', [row(401, '罗旧', cells)])).toEqual(matching('^added'))
  expect(await recordOf('罗旧')).toMatchObject({ address: '无', work: cells.work, landline: cells.landline, bornOn: '1954-05-09' })
})
