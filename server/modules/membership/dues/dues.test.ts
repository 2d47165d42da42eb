/** Tests the dues of branches and their committee, on 10 June 2026 and in the following January. */
import { randomUUID } from 'node:crypto'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as cases from '#contract/core/cases'
import { getMyCasePaper } from '#contract/core/caseDocuments'
import * as contract from '#contract/membership/dues'
import { transferMember } from '#contract/directory/members'
import type { BodyIn } from '#contract/operation'
import { putChange } from '#contract/directory/organisations'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { changeMemberStatus } from '#modules/directory/members'
import { type Node, setClock, sql } from '#platform'
import { parseYuanToFen, formatFenAsYuan } from '#rules'
import { monthlyVectors, payingOn, payingVectors, voluntaryVectors } from '#rules/vectors'
import { withApproval } from '../../../test/drivers/approvals.ts'
import {
  assessDues,
  assessAsProposed,
  fetchDuesLedger,
  collectDues,
  appointDuesClerks,
  grantDuesRelief,
  remitDues,
  buildCollectionItems,
  addDuesEntry,
} from '../../../test/drivers/dues.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import { type TestOrganisation, smallTree } from '../../../test/harness/tree.ts'
import { readRows } from '../../../test/readers/workbook.ts'
import { signForTest } from './providers.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

const townOrganisation = (name: string, kind: TestOrganisation['kind'] = 'BRANCH'): TestOrganisation => ({
  name,
  kind,
  above: '甲镇党委',
  county: '532530',
})
const otherCountyBranch = '丙村党支部'
const names = Array.from({ length: 18 }, (_, n) => `第${n}党支部`)
const secondTown: TestOrganisation[] = [
  { ...townOrganisation('丁镇党委', 'GRASSROOTS_COMMITTEE'), above: '甲县委' },
  { ...townOrganisation('丁村党总支', 'GENERAL_BRANCH'), above: '丁镇党委' },
  { ...townOrganisation('丁村党支部'), above: '丁村党总支' },
]
let testApp: TestApp
let town: Node
let admin: Person

beforeAll(async () => {
  setClock(new Date(`${payingOn}T09:00:00+08:00`))
  testApp = await createTestApp(
    [...smallTree, ...names.map((name) => townOrganisation(name)), townOrganisation('临时党支部', 'TEMP_BRANCH'), ...secondTown],
    {
      demo: true,
    },
  )
  town = testApp.node('甲镇党委')
  admin = await testApp.signIn('COMMITTEE_ADMIN', town, { name: '周丽萍' })
})
afterAll(() => testApp.close())

/** Sets up a separate branch for one test. Its recorder is the clerk, and its first member has an account. */
async function newBranch(count: number, more: Parameters<typeof registerMembers>[3] = {}, name = names.pop() ?? '') {
  const branch = testApp.node(name)
  const secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '李阿普' })
  const clerk = await testApp.signIn('RECORDER', branch, { name: '白云芬' })
  const ids = await registerMembers(secretary, branch, count, more)
  const [one = '', two = ''] = ids
  const member = await testApp.signIn('MEMBER', branch, { name: '张建国', memberId: one })
  await appointDuesClerks(clerk, branch)
  const at = { organisationId: branch.id }
  const batch = () => ({ ...at, batchId: randomUUID() })
  const refused = async (body: BodyIn<typeof contract.putEntry>) =>
    (await clerk.refusal(contract.putEntry, { params: { ...at, entryId: randomUUID() }, body })).code
  return { branch, secretary, clerk, ids, one, two, member, at, batch, refused }
}

const textOf = (file: unknown) => readPdf(file as Buffer).text
const getOwnAccount = async (member: Person) => (await member.call(contract.getMyDues)).account ?? expect.unreachable()
const listTaskKinds = async (who: Person) =>
  (await who.call(listMyTasks)).items.flatMap(({ kind }) => (kind.startsWith('dues.') ? kind.slice(5) : []))
const listNotificationTitles = async ({ accountId }: Person) =>
  (
    await testApp.inside((ctx) =>
      ctx.query(sql<{ zh: string }>`select title->>'zh' as zh from platform.notification where account_id = ${accountId}`),
    )
  ).map(({ zh }) => zh)
async function reorganise({ id }: Node, change: BodyIn<typeof putChange>['change']) {
  const [department, other] = [
    await testApp.signIn('ORG_DEPARTMENT', '甲县委'),
    await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '王五' }),
  ]
  const params = { organisationId: id, changeId: randomUUID() }
  const body = { documentNo: `甲组${id.slice(-4)}号`, decidedOn: payingOn, effectiveOn: payingOn, change }
  return withApproval(other, () => department.call(putChange, { params, body }))
}
function addApprovedEntry(clerk: Person, approver: Person, { id }: Node, body: BodyIn<typeof contract.putEntry>) {
  const params = { organisationId: id, entryId: randomUUID() }
  return withApproval(approver, () => clerk.call(contract.putEntry, { params, body }))
}
const fen = (yuan: string) => parseYuanToFen(yuan) ?? null

describe('receipts match the test vectors', () => {
  test('for monthly dues and voluntary contributions @main', async () => {
    const { branch, clerk, ids, one, at, batch } = await newBranch(monthlyVectors.length)
    const items = monthlyVectors.map(([category, declared], n) => ({
      memberId: ids[n] ?? '',
      category,
      fen: fen(declared),
      from: '2026-06',
    }))
    await clerk.call(contract.putAssessments, { params: batch(), body: { items } })
    const booked = await collectDues(clerk, branch, ids)
    const receipt = async (entryId = '') => textOf(await clerk.call(contract.getReceipt, { params: { ...at, entryId } }))
    for (const [n, [, , monthly, capitals]] of monthlyVectors.entries())
      expect(await receipt(booked.find(({ memberId }) => memberId === ids[n])?.entryId)).toContain(`人民币${capitals}（${monthly}元）`)
    for (const [given, toCentre, capitals] of voluntaryVectors) {
      const text = await receipt((await addDuesEntry(clerk, branch, { kind: 'VOLUNTARY', memberId: one, fen: fen(given) ?? 0 })).id)
      expect([text.includes(`人民币${capitals}`), text.includes('其中上缴中央')], given).toEqual([true, toCentre])
    }
  })

  test('for several months, late payments, and a base that is declared later', async () => {
    const { branch, secretary, clerk, at, batch } = await newBranch(1)
    for (const [name, { steps, until, joinedOn, is }] of payingVectors) {
      const [memberId = ''] = await registerMembers(
        secretary,
        branch,
        1,
        joinedOn ? { joinedOn, stage: 'PROBATIONARY', fullMemberOn: null } : {},
      )
      for (const [month, wage] of steps) {
        if (wage === undefined) await collectDues(clerk, branch, [memberId], { until: month, reason: '支部同意' })
        else await assessDues(clerk, branch, memberId, { from: month, fen: fen(wage), reason: '调资' })
      }
      const { paidUntil: before } = await clerk.call(contract.getAccount, { params: { ...at, memberId } })
      const body = { items: await buildCollectionItems(clerk, branch, [memberId], until) }
      const isLate = ((await clerk.ask(contract.putCollection, { params: batch(), body })).body as { code?: string }).code === 'PAID_LATE'
      if (isLate) await collectDues(clerk, branch, [memberId], { until, reason: '住院' })
      const { entries, paidUntil: after } = await clerk.call(contract.getAccount, { params: { ...at, memberId } })
      expect([before, formatFenAsYuan(entries[0]?.fen ?? -1), isLate], name).toEqual(is)
      expect(after, name).toBe(until)
      expect(textOf(await clerk.call(contract.getReceipt, { params: { ...at, entryId: entries[0]?.id ?? '' } })), name).toContain(
        `（${is[1]}元）`,
      )
    }
  })
})

test('dues are assessed once a year and a change needs a reason; a new member pays from the month of the admission meeting', async () => {
  const { branch, clerk, one, two, member, batch } = await newBranch(2, {
    stage: 'PROBATIONARY',
    joinedOn: '2026-03-31',
    fullMemberOn: null,
  })
  expect(await listTaskKinds(clerk)).toEqual(['assess'])
  const item = { memberId: one, category: 'SALARY' as const, fen: 300_001, from: '2026-03' }
  const refused = async (more: object, body: object = {}) => {
    const { code, fields } = await clerk.refusal(contract.putAssessments, {
      params: batch(),
      body: { items: [{ ...item, ...more }], ...body },
    })
    return `${code} ${fields[0]?.path}`
  }
  expect(await refused({ from: '2026-02' })).toBe('DATES_DISAGREE body.items.0.from')
  expect(await refused({ from: '2026-09' })).toBe('TOO_FAR_AHEAD body.items.0.from')
  expect(await refused({ category: 'FARMER', fen: 101 })).toBe('INVALID body.items.0.fen')
  expect(await refused({ fen: 0 })).toBe('INVALID body.items.0.fen')
  const request = { params: batch(), body: { items: [item] } }
  await Promise.all([clerk.call(contract.putAssessments, request), clerk.call(contract.putAssessments, request)])
  expect(await refused({ fen: 400_000 })).toBe('REASON_NEEDED body.reason')
  expect((await getOwnAccount(member)).assessments.map(({ sentence }) => sentence.zh)).toEqual([
    '月工资基数3000.01元，超过3000元、不超过5000元，全额按1%计算：3000.01 × 1% ≈ 30.00元（四舍五入）。《关于中国共产党党费收缴、使用和管理的规定》第二条',
  ])
  expect(await assessAsProposed(clerk, branch)).toBe(1)
  expect(await buildCollectionItems(clerk, branch, [two])).toMatchObject([{ fen: 4 * 20 }])
  expect([await listTaskKinds(clerk), await listTaskKinds(member)]).toEqual([['collect'], ['pay']])
  // March to May were paid on paper.
  const anew = { anew: true as const, reason: '此前交在纸上' }
  await clerk.call(contract.putAssessments, { params: batch(), body: { items: [{ ...item, from: '2026-06' }], ...anew } })
  expect(await collectDues(clerk, branch, [one])).toMatchObject([{ fen: 3000 }])
  expect(await refused({ from: '2026-07' }, anew)).toBe('DATES_DISAGREE body.anew')
  expect(await listTaskKinds(member)).toEqual([])
})

test('a reassessment is refused if a colleague has reassessed the member since the account was read', async () => {
  const { clerk, one, batch } = await newBranch(1)
  const item = { memberId: one, category: 'FARMER' as const, fen: 20, from: '2026-06', version: 0 }
  await clerk.call(contract.putAssessments, { params: batch(), body: { items: [item] } })
  const request = (version: number) => ({ params: batch(), body: { items: [{ ...item, fen: 50, version }], reason: '本人申请' } })
  expect(await clerk.refusal(contract.putAssessments, request(0))).toMatchObject({ code: 'STALE_VERSION' })
  await clerk.call(contract.putAssessments, request(1))
})

test('a backdated assessment ends where the next one begins', async () => {
  const { branch, clerk, one, member } = await newBranch(1)
  for (const [from, wage] of Object.entries({ '2025-09': '4000', '2026-01': '6000', '2025-10': '4200' }))
    await assessDues(clerk, branch, one, { from, fen: fen(wage), reason: '调资' })
  const { months, assessments } = await getOwnAccount(member)
  expect(months.slice(0, 5).map(({ due }) => due)).toEqual([4000, 4200, 4200, 4200, 9000])
  expect(assessments.map(({ from }) => from)).toEqual(['2026-01', '2025-10', '2025-09'])
})

test('an opening balance and its reversal each need a second person', async () => {
  const { branch, clerk, refused } = await newBranch(1)
  const balance = async () => (await fetchDuesLedger(clerk, branch)).money?.balance
  const opening = { kind: 'CARRIED', fen: 5000, note: '对账单' } as const
  expect([await refused(opening), await balance()]).toEqual(['AGREEMENT_NEEDED', 0])
  const { id: entryId, byName } = await addApprovedEntry(clerk, admin, branch, opening)
  const reversal = { kind: 'REVERSAL', entryId, note: '记错' } as const
  expect([byName, await refused(reversal), await balance()]).toEqual(['白云芬', 'AGREEMENT_NEEDED', 5000])
  await addApprovedEntry(clerk, admin, branch, reversal)
  expect(await balance()).toBe(0)
  await expect(addApprovedEntry(admin, admin, town, opening)).rejects.toThrow('AGREEMENT_NEEDED')
})

test('only the member and the clerk can see the dues base and amount', async () => {
  const { branch, secretary, clerk, one, two, member, at, batch } = await newBranch(2)
  await assessDues(clerk, branch, one, { fen: 432_150 })
  const entryId = (await collectDues(clerk, branch, [one]))[0]?.entryId ?? ''
  const fellow = await testApp.signIn('MEMBER', branch, { name: '李建国', memberId: two })
  const seen = [
    await fetchDuesLedger(secretary, branch),
    await fetchDuesLedger(admin, town),
    await fellow.call(contract.getMyDues),
    await listNotificationTitles(member),
  ]
  // Ids, hashed versions, voucher numbers and times contain random digits.
  const withoutRandom = JSON.stringify(seen, (key, value: unknown) => (/^(version|number)$|Version$/.test(key) ? undefined : value))
  expect(withoutRandom.replaceAll(/[\da-f-]{36}|T[\d:.]+Z/g, '')).not.toMatch(/432|43\.2/)
  expect((await fetchDuesLedger(secretary, branch)).people).toContainEqual(expect.objectContaining({ memberId: one, paidUntil: '2026-06' }))
  const refusals = (who: Person) =>
    Promise.all([
      who.refusal(contract.getAccount, { params: { ...at, memberId: one } }),
      who.refusal(contract.getReceipt, { params: { ...at, entryId } }),
      who.refusal(contract.getLedger, { params: { ...at, year: '2026' } }),
      who.refusal(contract.putCollection, { params: batch(), body: { items: [{ memberId: one, until: '2026-07', fen: 1 }] } }),
    ]).then((all) => [...new Set(all.map(({ code }) => code))])
  expect([await refusals(secretary), await refusals(admin), await refusals(fellow)]).toEqual([
    ['NOT_THE_CLERK'],
    ['NOT_ALLOWED'],
    ['NOT_ALLOWED'],
  ])
  expect((await fellow.refusal(contract.getMyReceipt, { params: { entryId } })).code).toBe('NOT_FOUND')
  expect((await admin.refusal(contract.getReceipt, { params: { organisationId: town.id, entryId } })).code).toBe('NOT_FOUND')
  expect(textOf(await member.call(contract.getMyReceipt, { params: { entryId } }))).not.toContain('4321')
  const { dump } = await testApp.inside((ctx) =>
    ctx.get(sql<{ dump: string }>`select encode(sealed, 'escape') as dump from dues.assessment where member_id = ${one}`),
  )
  expect(dump).not.toMatch(/4321|SALARY/)
  // A recorder cannot replace the clerk. The secretary can, and the members are notified.
  const second = await testApp.signIn('RECORDER', branch, { name: '王二' })
  expect((await second.refusal(contract.putClerks, { params: at, body: { day: 5, clerks: [second.accountId] } })).code).toBe(
    'NOT_THE_CLERK',
  )
  await expectNoLostUpdate({
    readVersion: async () => (await fetchDuesLedger(secretary, branch)).clerksVersion,
    save: (which, version) =>
      secretary.ask(contract.putClerks, { params: at, body: { day: 10 + which, clerks: [clerk.accountId], version } }),
  })
  await appointDuesClerks(secretary, branch)
  expect(await listNotificationTitles(member)).toContain('请于每月5日向李阿普交纳党费')
  expect(await refusals(clerk)).toEqual(['NOT_THE_CLERK'])
})

test('a repeated payment is recorded once, even by two clerks at the same time; entries can be reversed but not changed', async () => {
  const { branch, secretary, clerk, ids, one, two, member, at, batch, refused } = await newBranch(3)
  await appointDuesClerks(secretary, branch, [secretary, clerk])
  await assessAsProposed(clerk, branch)
  const request = { params: batch(), body: { items: await buildCollectionItems(clerk, branch, [one]) } }
  const [first, again] = await Promise.all([clerk.call(contract.putCollection, request), clerk.call(contract.putCollection, request)])
  expect([again, first.booked.length]).toEqual([first, 1])
  const other = { ...request, body: { items: [{ memberId: one, until: '2026-07', fen: 20 }] } }
  expect((await clerk.refusal(contract.putCollection, other)).code).toBe('ID_TAKEN')
  const body = { items: await buildCollectionItems(clerk, branch, ids, '2026-07') }
  const both = await Promise.all(
    [clerk, secretary, clerk, secretary].map((who) => who.call(contract.putCollection, { params: batch(), body })),
  )
  expect([both.flatMap(({ booked }) => booked).length, both.flatMap(({ passedOver }) => passedOver).length]).toEqual([3, 9])
  expect((await fetchDuesLedger(clerk, branch)).money?.toRemit).toBe(3 * 2 * 20)

  const entryId = first.booked[0]?.entryId ?? ''
  const { id: reversalId } = await addDuesEntry(clerk, branch, { kind: 'REVERSAL', entryId, note: '勾错了人' })
  for (const id of [entryId, reversalId]) expect(await refused({ kind: 'REVERSAL', entryId: id, note: '再冲' })).toBe('WRONG_STATE')
  expect(await getOwnAccount(member)).toMatchObject({ paidUntil: null, months: [{ paid: 0 }, { paid: 20 }, { paid: 0 }] })
  expect(await listNotificationTitles(member)).toContain('您的一笔党费记录已冲销')
  expect(textOf(await clerk.call(contract.getReceipt, { params: { ...at, entryId } }))).toContain('已冲销，作废')
  const client = new pg.Client({ connectionString: testApp.url, options: `-c role=yigongli_app -c app.scope=${branch.path}` })
  await client.connect()
  const touched = []
  for (const what of ['select from dues.entry', 'update dues.entry set fen = 1', 'delete from dues.entry', 'delete from dues.assessment'])
    touched.push((await client.query(what)).rowCount)
  await client.end()
  expect(touched).toEqual([5, 0, 0, 0])

  // Another person may deliver a payment, but only the member's own money and for one member at a time.
  const items = await buildCollectionItems(clerk, branch, [one, two], '2026-08')
  const through = { relative: '张小妹', ownMoney: true as const }
  const brought = async (more: object) => (await clerk.refusal(contract.putCollection, { params: batch(), body: { items, ...more } })).code
  expect([
    await brought({ through }),
    await brought({ through: { ...through, ownMoney: false } }),
    await brought({ way: 'DEDUCTED' }),
  ]).toEqual(['ADVANCED', 'INVALID', 'INVALID'])
  expect([await brought({ on: '2026-06-11' }), await brought({ gatheringId: randomUUID() })]).toEqual(['DATES_DISAGREE', 'INVALID'])
  await collectDues(clerk, branch, [one], { through: { memberId: two, ownMoney: true } })
  expect((await getOwnAccount(member)).entries[0]?.through).toBe('党员李建国')
})

test("an online payment needs the provider's signature and is recorded once; a double payment becomes a credit", async () => {
  const { branch, clerk, one, member, refused } = await newBranch(1)
  await assessDues(clerk, branch, one, { fen: 300_000 })
  const orderId = randomUUID()
  const order = (amount: number) => ({ params: { orderId }, body: { provider: 'test', until: '2026-06', fen: amount } })
  expect((await member.refusal(contract.putMyOrder, order(1))).code).toBe('NOT_THE_AMOUNT')
  await member.call(contract.putMyOrder, order(1500))
  const params = { code: 'test' }
  const sign = (more: object) => signForTest(testApp.app.services, { orderId, fen: 1500, reference: orderId.slice(-12), ...more })
  const refusal = async (body: ReturnType<typeof sign>) => (await testApp.stranger.refusal(contract.tellPaid, { params, body })).code
  expect(await refusal({ ...sign({}), signature: sign({ fen: 1 }).signature })).toBe('NOT_SIGNED')
  expect(await refusal(sign({ fen: 1 }))).toBe('NOT_THE_AMOUNT')
  expect((await clerk.refusal(contract.payForTest, { params: { orderId } })).code).toBe('NOT_FOUND')
  // The clerk collects cash for the same month before the provider's callback arrives.
  await collectDues(clerk, branch, [one])
  await Promise.all([1, 2, 3].map(() => testApp.stranger.call(contract.tellPaid, { params, body: sign({}) })))
  await member.call(contract.payForTest, { params: { orderId } })
  expect(await refusal(sign({ reference: 'another' }))).toBe('ID_TAKEN')
  expect((await getOwnAccount(member)).entries.map(({ way }) => way)).toEqual(['ONLINE', 'CASH'])
  expect(await buildCollectionItems(clerk, branch, [one], '2026-08')).toMatchObject([{ fen: 1500 }])
  expect(await refused({ kind: 'REVERSAL', entryId: orderId, note: '退' })).toBe('WRONG_STATE')
  // The test provider exists only in demo mode.
  testApp.app.services.demo = false
  expect([await refusal(sign({})), (await member.call(contract.getMyDues)).providers]).toEqual(['NOT_FOUND', []])
  testApp.app.services.demo = true
})

test('the committee approves dues relief, and officers cannot act on their own request', async () => {
  const { branch, secretary, clerk, one, two, member, at } = await newBranch(2)
  await assessDues(clerk, branch, one, { fen: 300_000, from: '2026-04' })
  await collectDues(clerk, branch, [one], { until: '2026-04' })
  const params = await grantDuesRelief({ member, secretary, admin }, { branch, committee: town }, 3, 100)
  expect((await getOwnAccount(member)).months.map(({ due }) => due)).toEqual([1500, 100, 100, 100, 1500])
  expect(textOf(await member.call(getMyCasePaper, { params }))).toMatch(
    /党费减免批复.*张建国同志.*2026年5月1日.*7月31日.*少交党费，共3个月.*1\.00元.*甲镇党委（盖章）/,
  )
  const head = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '李建国', memberId: two })
  const caseId = randomUUID()
  const answers = { member: { memberId: two, name: '李建国' }, hardship: '困难', relief: 'EXEMPT', months: 2 }
  await clerk.call(cases.openCase, { params: { ...at, caseId }, body: { procedure: 'dues-relief', version: 1, answers } })
  const body = { step: 'support', seen: 1, answers: { consideredOn: payingOn } }
  expect((await head.refusal(cases.takeStep, { params: { ...at, caseId, entryId: randomUUID() }, body })).code).toBe('SAME_PERSON')
})

test('a relief that is renewed early starts when the running exemption ends', async () => {
  const { branch, secretary, clerk, one, member } = await newBranch(1)
  await assessDues(clerk, branch, one, { fen: 300_000 })
  for (const months of [6, 12]) await grantDuesRelief({ member, secretary, admin }, { branch, committee: town }, months)
  expect((await getOwnAccount(member)).reliefs.map(({ from, until }) => `${from} ${until}`)).toEqual(['2026-06 2026-11', '2026-12 2027-11'])
})

test('a temporary branch cannot collect dues', async () => {
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '临时党支部')
  const request = { params: { organisationId: testApp.node('临时党支部').id }, body: { day: 5, clerks: [secretary.accountId] } }
  expect((await secretary.refusal(contract.putClerks, request)).code).toBe('KIND_NOT_APPLICABLE')
})

test('unpaid months move with a member to another county, and months without membership are not charged', async () => {
  const [from, to] = [await newBranch(2), await newBranch(1, {}, otherCountyBranch)]
  await assessDues(from.clerk, from.branch, from.one, { fen: 300_000, from: '2026-03' })
  await collectDues(from.clerk, from.branch, [from.one], { until: '2026-04' })
  const province = await testApp.signIn('COMMITTEE_ADMIN', '省委')
  await province.call(transferMember, {
    params: { organisationId: testApp.node('省委').id, memberId: from.one },
    body: { branchId: to.branch.id, since: payingOn },
  })
  const body = { items: [{ memberId: from.one, until: '2026-06', fen: 3000 }] }
  expect((await from.clerk.refusal(contract.putCollection, { params: from.batch(), body })).code).toBe('NOT_ON_ROSTER')
  expect(await collectDues(to.clerk, to.branch, [from.one], { until: '2026-07' })).toMatchObject([{ fen: 4500 }])
  const { months } = await to.clerk.call(contract.getAccount, { params: { ...to.at, memberId: from.one } })
  expect(months.map(({ home: name }) => name === from.branch.name)).toEqual([true, true, true, true, false, false])
  expect([
    (await fetchDuesLedger(from.clerk, from.branch)).money?.toRemit,
    (await fetchDuesLedger(to.clerk, to.branch)).money?.toRemit,
  ]).toEqual([3000, 4500])

  await assessDues(from.clerk, from.branch, from.two, { fen: 300_000 })
  const away = await testApp.signIn('MEMBER', from.branch, { name: '李建国', memberId: from.two })
  await testApp.inside((ctx) =>
    changeMemberStatus(ctx, testApp.app.services, town.county, from.two, { kind: 'SUSPENDED', on: payingOn, paper: '决定' }),
  )
  expect((await getOwnAccount(await away.elsewhere(testApp.app))).months.map(({ month }) => month)).toEqual(['2026-06'])
})

test('a merged branch passes on its ledger and unpaid months; a branch with a balance cannot be dissolved', async () => {
  const [from, into] = [await newBranch(1), await newBranch(1)]
  await assessDues(from.clerk, from.branch, from.one, { fen: 300_000, from: '2026-04' })
  await collectDues(from.clerk, from.branch, [from.one], { until: '2026-04' })
  const { id: remittanceId } = await addDuesEntry(from.clerk, from.branch, { kind: 'REMITTED', fen: 1500 })
  await collectDues(from.clerk, from.branch, [from.one], { until: '2026-05' })
  const decide = (change: BodyIn<typeof putChange>['change']) => reorganise(from.branch, change)
  await expect(decide({ kind: 'DISSOLVE' })).rejects.toThrow('党费仍有结余')
  // Entering a false opening balance, spending it and reversing it gives a zero balance, but the dues are still not remitted.
  const { id: entryId } = await addApprovedEntry(from.clerk, admin, from.branch, { kind: 'CARRIED', fen: 1500, note: '编的' })
  await addDuesEntry(from.clerk, from.branch, { kind: 'USED', use: 'TRAINING', fen: 1500, note: '用了' })
  await addApprovedEntry(from.clerk, admin, from.branch, { kind: 'REVERSAL', entryId, note: '记错' })
  await expect(decide({ kind: 'DISSOLVE' })).rejects.toThrow('党费仍有结余')
  // A temporary branch has no ledger to receive the balance.
  await expect(decide({ kind: 'MERGE', into: testApp.node('临时党支部').id })).rejects.toThrow('临时党支部')
  await decide({ kind: 'MERGE', into: into.branch.id })
  await testApp.catchUp()
  await addDuesEntry(admin, town, { kind: 'RECEIVED', remittanceId, fen: 1400, note: '少一元' })
  expect(await collectDues(into.clerk, into.branch, [from.one])).toMatchObject([{ fen: 1500 }])
  expect(await remitDues(into.clerk, into.branch, admin, town)).toBe(100 + 1500 + 1500)
})

test('an unconfirmed remittance blocks dissolution, and a later payment callback is recorded in an active ledger', async () => {
  const [gone, next, last] = [await newBranch(2), await newBranch(1), await newBranch(1)]
  const payers = [gone.member, await testApp.signIn('MEMBER', gone.branch, { name: '李建国', memberId: gone.two }), next.member]
  for (const { clerk, branch, ids } of [gone, next]) for (const id of ids) await assessDues(clerk, branch, id, { fen: 300_000 })
  const notices = []
  for (const payer of payers) {
    const orderId = randomUUID()
    await payer.call(contract.putMyOrder, { params: { orderId }, body: { provider: 'test', until: '2026-06', fen: 1500 } })
    notices.push({ params: { code: 'test' }, body: signForTest(testApp.app.services, { orderId, fen: 1500, reference: orderId }) })
  }
  await collectDues(gone.clerk, gone.branch, [gone.one])
  const { id: remittanceId } = await addDuesEntry(gone.clerk, gone.branch, { kind: 'REMITTED', fen: 1500 })
  await admin.call(transferMember, {
    params: { organisationId: town.id, memberId: gone.one },
    body: { branchId: last.branch.id, since: payingOn },
  })
  await testApp.inside((ctx) =>
    changeMemberStatus(ctx, testApp.app.services, town.county, gone.two, { kind: 'DIED', on: payingOn, paper: '' }),
  )
  await expect(reorganise(gone.branch, { kind: 'DISSOLVE' })).rejects.toThrow('转至甲镇党委的党费尚未核对')
  const { id: entryId } = await addDuesEntry(admin, town, { kind: 'RECEIVED', remittanceId, fen: 1500 })
  await reorganise(gone.branch, { kind: 'DISSOLVE' })
  await expect(addDuesEntry(admin, town, { kind: 'REVERSAL', entryId, note: '看错' })).rejects.toThrow('对方党组织已撤销')
  await reorganise(next.branch, { kind: 'MERGE', into: last.branch.id })
  const before = (await fetchDuesLedger(admin, town)).money?.balance ?? 0
  for (const notice of [...notices, ...notices]) await testApp.stranger.call(contract.tellPaid, notice)
  expect([(await fetchDuesLedger(last.clerk, last.branch)).money?.toRemit, (await fetchDuesLedger(admin, town)).money?.balance]).toEqual([
    3000,
    before + 1500,
  ])
})

test('the sender records an allotment and the recipient confirms it, so both ledgers agree', async () => {
  const { branch, clerk, refused } = await newBranch(1, {}, '丁村党支部')
  const committee = testApp.node('丁镇党委')
  const giver = await testApp.signIn('COMMITTEE_ADMIN', committee)
  expect(await refused({ kind: 'ALLOTTED', fen: 5000, note: '自己记的' })).toBe('KIND_NOT_APPLICABLE')
  const openingBalance = { kind: 'CARRIED', fen: 5000, note: '对账单' } as const
  await addApprovedEntry(giver, await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '王五' }), committee, openingBalance)
  await expect(addDuesEntry(giver, committee, openingBalance)).rejects.toThrow('仅可登记一次')
  const allotment = { kind: 'USED', use: 'ALLOTMENT', fen: 5000, note: '订报' } as const
  for (const toId of [undefined, town.id]) await expect(addDuesEntry(giver, committee, { ...allotment, toId })).rejects.toThrow('body.toId')
  const { id: remittanceId } = await addDuesEntry(giver, committee, { ...allotment, toId: branch.id })
  expect(await listTaskKinds(clerk)).toContain('allotted')
  expect(await refused({ kind: 'RECEIVED', remittanceId, fen: 5001, note: '多了' })).toBe('NOT_THE_AMOUNT')
  const both = async () => [(await fetchDuesLedger(giver, committee)).money?.toUse, (await fetchDuesLedger(clerk, branch)).money?.toUse]
  const { id: entryId } = await addDuesEntry(clerk, branch, { kind: 'RECEIVED', remittanceId, fen: 4999, note: '少一分' })
  expect([await both(), await listTaskKinds(clerk), await listNotificationTitles(giver)]).toEqual([
    [1, 4999],
    ['assess'],
    ['丁村党支部已反馈下拨党费的核对情况，请查看'],
  ])
  await expect(addDuesEntry(giver, committee, { kind: 'REVERSAL', entryId: remittanceId, note: '撤' })).rejects.toThrow('已核对')
  await addDuesEntry(clerk, branch, { kind: 'REVERSAL', entryId, note: '数错了' })
  expect(await both()).toEqual([0, 0])
  await addDuesEntry(giver, committee, { kind: 'REVERSAL', entryId: remittanceId, note: '撤' })
  expect([await both(), await listTaskKinds(clerk)]).toEqual([[5000, 0], ['assess']])
})

// This test must be last because it moves the clock.
test('dues are remitted, confirmed to the fen, spent, published in January and reassessed in one request', async () => {
  const { branch, clerk, ids, one, member, at, refused } = await newBranch(3)
  await assessDues(clerk, branch, one, { fen: 300_001 })
  await assessAsProposed(clerk, branch)
  await collectDues(clerk, branch, [one])
  const year = { params: { ...at, year: '2026' } }
  await collectDues(clerk, branch, ids)
  await addDuesEntry(clerk, branch, { kind: 'VOLUNTARY', memberId: one, fen: 100_000 })
  expect(await listTaskKinds(clerk)).toEqual(['remit'])
  expect(await refused({ kind: 'REMITTED', fen: 103_039 })).toBe('NOT_THE_AMOUNT')
  expect(await refused({ kind: 'USED', use: 'TRAINING', fen: 1, note: '坐支' })).toBe('NOT_THE_AMOUNT')
  const { id: remittanceId } = await addDuesEntry(clerk, branch, { kind: 'REMITTED', fen: 103_040 })
  const bankFile = { params: { ...at, entryId: remittanceId } }
  expect((await clerk.refusal(contract.getBankFile, bankFile)).code).toBe('NOTHING_ON_RECORD')
  const account = { name: '=甲镇党委"党费"', bank: '农村信用社', number: '0000000012345678' }
  await expectNoLostUpdate({
    readVersion: async () => (await fetchDuesLedger(admin, town)).accountVersion,
    save: (which, version) =>
      admin.ask(contract.putBankAccount, { params: { organisationId: town.id }, body: { ...account, bank: `第${which}支行`, version } }),
  })
  await admin.call(contract.putBankAccount, { params: { organisationId: town.id }, body: account })
  expect(String(await clerk.call(contract.getBankFile, bankFile))).toContain('"0000000012345678","甲镇党委""党费""","农村信用社","1030.40"')

  expect(await listTaskKinds(admin)).toEqual(['receive'])
  const before = (await fetchDuesLedger(admin, town)).money?.balance ?? 0
  const short = { kind: 'RECEIVED' as const, remittanceId, fen: 103_039 }
  const check = async (who: Person, { id }: Node, body: typeof short) =>
    (await who.refusal(contract.putEntry, { params: { organisationId: id, entryId: randomUUID() }, body })).code
  expect([await check(admin, town, short), await check(clerk, branch, short)]).toEqual(['REASON_NEEDED', 'NOT_FOUND'])
  const wrongly = await addDuesEntry(admin, town, { ...short, fen: 3040, note: '看错' })
  expect((await fetchDuesLedger(clerk, branch)).money).toMatchObject({ toRemit: 100_000, central: 96_960 })
  await addDuesEntry(admin, town, { kind: 'REVERSAL', entryId: wrongly.id, note: '看错了' })
  await addDuesEntry(admin, town, { ...short, note: '少一分' })
  expect([await check(admin, town, short), await refused({ kind: 'REVERSAL', entryId: remittanceId, note: '撤' })]).toEqual([
    'WRONG_STATE',
    'WRONG_STATE',
  ])
  expect(await remitDues(clerk, branch, admin, town)).toBe(1)
  expect((await fetchDuesLedger(admin, town)).money).toMatchObject({ balance: before + 103_040, central: 100_000, toUse: before + 3040 })
  expect(await listTaskKinds(admin)).toEqual(['remit'])
  const allotted = await addDuesEntry(admin, town, { kind: 'USED', use: 'ALLOTMENT', toId: branch.id, fen: 2000, note: '订报' })
  await addDuesEntry(clerk, branch, { kind: 'RECEIVED', remittanceId: allotted.id, fen: 2000 })
  await addDuesEntry(clerk, branch, { kind: 'USED', use: 'MATERIAL', fen: 1250, note: '订报' })

  const rows = await readRows(await clerk.call(contract.getLedger, year))
  const balances = rows.slice(1).map((row) => row[7])
  expect(balances).toEqual([30, 30.2, 30.4, 1030.4, 0, 1000, 0, 0.01, 0, 20, 7.5])

  setClock(new Date('2027-01-04T09:00:00+08:00'))
  const [later, reader] = [await clerk.elsewhere(testApp.app), await member.elsewhere(testApp.app)]
  expect((await listTaskKinds(later)).toSorted()).toEqual(['assess', 'collect', 'publish'])
  // Only one member has a wage and the rest are farmers, so the total would reveal that wage.
  const published = async () => {
    await later.call(contract.publishYear, { ...year, body: {} })
    return [...(await reader.call(contract.getMyDues)).publications, textOf(await later.call(contract.getPublicationPaper, year))]
  }
  expect(await published()).toMatchObject([
    { year: 2026, withheld: true, kinds: { DUES: 0, VOLUNTARY: 0, REMITTED: 0, ALLOTTED: 2000 }, uses: { MATERIAL: 1250 }, closing: 750 },
    expect.not.stringMatching(/30\.40|建国/),
  ])
  expect(await listTaskKinds(later)).not.toContain('publish')
  for (const memberId of ids.slice(1)) await assessDues(later, branch, memberId, { fen: 200_000, from: '2026-06', reason: '有了工资' })
  await collectDues(later, branch, ids, { until: '2026-06', on: '2026-12-31' })
  expect(await listTaskKinds(later)).toContain('publish')
  expect(await published()).toMatchObject([
    { withheld: false, opening: 0, kinds: { DUES: 5000, VOLUNTARY: 100_000, REMITTED: 103_040 }, closing: 750 + 2 * 980 },
    expect.stringMatching(/收入：党费50\.00.*结余27\.10/),
  ])
  expect(await assessAsProposed(later, branch)).toBe(3)
  expect((await getOwnAccount(reader)).assessments[0]).toMatchObject({ from: '2027-01', fen: 300_001, monthly: 3000 })
  expect(await listTaskKinds(later)).toEqual(['collect', 'remit'])
})
