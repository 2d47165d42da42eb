/** Tests that two records of one person come together and count once, and that an undo separates them again. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getCase, getMyCase, openCase } from '#contract/core/cases'
import { listMemberChanges } from '#contract/directory/memberChanges'
import { listMemberMerges, mergeMembers, previewMemberMerge, undoMemberMerge } from '#contract/directory/memberMerges'
import { getMember, listMembers, putMember, transferMember } from '#contract/directory/members'
import { decideEnrolments, enrolMembers } from '#contract/education/classes'
import { putAttendance } from '#contract/party-life/attendance'
import { getGathering, listMyGatherings, notifyGathering, putGathering, startGathering } from '#contract/party-life/meetings'
import { confirmGathering, putRecord } from '#contract/party-life/record'
import { getReview, openRatings, putReview } from '#contract/party-life/reviews'
import { putStudyPlan } from '#contract/party-life/study'
import { listAgreements } from '#contract/portal/agreements'
import { grantPost } from '#contract/portal/posts'
import { listMyTasks } from '#contract/portal/tasks'
import { listBranchAccounts } from '#modules/membership/dues'
import { insert, setClock, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from '../../../../test/drivers/approvals.ts'
import { type BranchOffice, correctChange, recordStatusChange, settleMemberChanges } from '../../../../test/drivers/corrections.ts'
import { addDuesEntry, appointDuesClerks, assessDues, collectDues, fetchDuesLedger } from '../../../../test/drivers/dues.ts'
import { beginThemeDay } from '../../../../test/drivers/gathering.ts'
import { importFile } from '../../../../test/drivers/importFile.ts'
import { memberBody } from '../../../../test/drivers/membership.ts'
import { branchCaseRequest } from '../../../../test/drivers/standing.ts'
import { fetchYearBalance, lockYear } from '../../../../test/drivers/statistics.ts'
import { openClass } from '../../../../test/drivers/training.ts'
import { smallTree } from '../../../../test/harness/tree.ts'
import { rosterOf } from '../roster.ts'

let testApp: TestApp
let admin: Person
let department: Person
let branchCount = 0

beforeAll(async () => {
  const branches = Array.from({ length: 26 }, (_, n) => ({
    name: `第${n}支部`,
    kind: 'BRANCH' as const,
    above: '甲镇党委',
    county: '532530',
  }))
  testApp = await createTestApp([...smallTree, ...branches])
  setClock(new Date('2027-03-10T12:00:00+08:00'))
  admin = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  department = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
})
afterAll(() => testApp.close())

async function createOffice(): Promise<BranchOffice> {
  const branch = testApp.node(`第${branchCount++}支部`)
  return { branch, secretary: await testApp.signIn('BRANCH_SECRETARY', branch), admin, committee: testApp.node('甲镇党委') }
}

async function register({ secretary, branch }: BranchOffice, overrides: Parameters<typeof memberBody>[0] = {}): Promise<string> {
  const memberId = randomUUID()
  const body = memberBody({ name: '普发兴', branchSince: '2020-01-01', ...overrides })
  await secretary.call(putMember, { params: { organisationId: branch.id, memberId }, body })
  return memberId
}

/** Registers one person twice in a new branch. */
async function createPair() {
  const office = await createOffice()
  const [keptId, duplicateId] = [await register(office), await register(office)]
  const params = { organisationId: office.branch.id, memberId: keptId, mergeId: randomUUID() }
  const request = { params, body: { duplicateId, reason: '身份证号录错一位' } }
  async function approve(attempt: () => Promise<unknown>) {
    await withApproval(admin, attempt)
    await settleMemberChanges(testApp)
  }
  return {
    ...office,
    keptId,
    duplicateId,
    request,
    merge: () => approve(() => office.secretary.call(mergeMembers, request)),
    undo: () => approve(() => office.secretary.call(undoMemberMerge, { params, body: { reason: '确为两人' } })),
    async preview(memberId = keptId, otherId = duplicateId) {
      const input = { params: { organisationId: office.branch.id, memberId, duplicateId: otherId } }
      const { effects, obstacle } = await office.secretary.call(previewMemberMerge, input)
      return obstacle?.zh ?? effects.map(({ zh }) => zh).join('')
    },
  }
}

const listRoster = ({ branch }: BranchOffice, day: string) =>
  testApp.inside(async (ctx) => (await rosterOf(ctx, branch, { day })).map(({ memberId }) => memberId).toSorted())

test('a merge needs approval, counts the person once on every day, and is undone with the same approval', async () => {
  const pair = await createPair()
  const { secretary, branch, keptId, duplicateId, request } = pair
  const read = async () => ({ roster: await listRoster(pair, '2024-06-01'), year: await fetchYearBalance(department, branch, 2026) })
  await settleMemberChanges(testApp)
  const before = await read()
  const duplicate = await secretary.call(getMember, { params: { organisationId: branch.id, memberId: duplicateId } })
  expect(await secretary.refusal(mergeMembers, request)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  expect((await admin.call(listAgreements)).others).toMatchObject([{ about: { zh: expect.stringContaining(duplicate.identityMasked) } }])
  expect(await read()).toEqual(before)

  await pair.merge()
  expect(await read()).toMatchObject({ roster: [keptId], year: { end: 1, unexplained: 0 } })
  expect(await pair.preview()).toContain('已撤销或已合并')

  await pair.undo()
  await pair.undo()
  expect(await read()).toEqual(before)
  const restored = await secretary.call(getMember, { params: { organisationId: branch.id, memberId: duplicateId } })
  expect(restored).toMatchObject({ stage: 'FULL', membership: 'NORMAL', branchSince: '2020-01-01', changes: duplicate.changes })
  const { items } = await secretary.call(listMemberMerges, { params: { organisationId: branch.id, memberId: duplicateId } })
  expect(items).toMatchObject([{ keptId, undone: { on: '2027-03-10' } }])
})

test('attendance and study hours count once, and confirmed minutes keep their numbers and their digest check', async () => {
  const pair = await createPair()
  const { secretary, branch, keptId, duplicateId } = pair
  const recorder = await testApp.signIn('RECORDER', branch)
  async function hold(day: string, presentIds: string[]) {
    const { params, at } = await beginThemeDay(recorder, branch, `${day}T09:00:00+08:00`)
    const rows = [keptId, duplicateId].map(
      (memberId) => ({ memberId, deviceAt: at, state: presentIds.includes(memberId) ? 'PRESENT_ONSITE' : 'ABSENT' }) as const,
    )
    const called = await recorder.call(putAttendance, { params, body: { rows } })
    await recorder.call(putStudyPlan, {
      params,
      body: { items: [{ id: randomUUID(), packId: null, title: '党章', minutes: 30 }], version: 0 },
    })
    const [hostId = ''] = presentIds
    const record = {
      actualStart: at,
      actualEnd: `${day}T10:00:00+08:00`,
      hostId,
      agenda: [],
      speeches: [{ memberId: hostId, gist: '同意' }],
    }
    const { version } = await recorder.call(putRecord, {
      params,
      body: { ...record, minutes: '学习。', lateReason: '补录', version: called.version },
    })
    await secretary.call(confirmGathering, { params, body: { version } })
    return params
  }
  const onlyDuplicate = await hold('2027-01-10', [duplicateId])
  await hold('2027-02-10', [keptId, duplicateId])
  await hold('2027-03-01', [keptId])
  const member = await testApp.signIn('MEMBER', branch, { memberId: keptId })
  async function read() {
    await testApp.catchUp()
    const { present, expected } = await member.call(listMyGatherings, { query: {} })
    const { minutes } = await testApp.inside((ctx) =>
      ctx.get(sql<{ minutes: number }>`select sum(minutes)::int as minutes from study.learned where member_id = ${keptId}`),
    )
    return { present, expected, minutes }
  }
  expect(await read()).toEqual({ present: 2, expected: 3, minutes: 60 })
  expect(await pair.preview()).toContain('并入1次会议的考勤')

  await pair.merge()
  expect(await read()).toEqual({ present: 3, expected: 3, minutes: 90 })
  expect(await secretary.call(getGathering, { params: onlyDuplicate })).toMatchObject({
    expected: 2,
    present: 1,
    altered: false,
    hostId: keptId,
    speeches: [{ memberId: keptId }],
    amendments: [{ words: { what: { zh: '普发兴的党员信息' }, new: { zh: '合并为一条' } } }],
  })
  await pair.undo()
  expect(await read()).toEqual({ present: 2, expected: 3, minutes: 60 })
  expect(await secretary.call(getGathering, { params: onlyDuplicate })).toMatchObject({ altered: false, hostId: duplicateId })
})

test('dues come together without changing the branch’s money, and a later reversal goes back with its payment', async () => {
  const pair = await createPair()
  const { secretary, branch, keptId, duplicateId } = pair
  await appointDuesClerks(secretary, branch)
  await assessDues(secretary, branch, keptId, { fen: 200_000, from: '2027-02' })
  await assessDues(secretary, branch, duplicateId, { fen: 200_000, from: '2027-01' })
  await collectDues(secretary, branch, [duplicateId], { until: '2027-01' })
  const [twice] = await collectDues(secretary, branch, [duplicateId], { until: '2027-02' })
  await collectDues(secretary, branch, [keptId], { until: '2027-02' })
  const paidBy = async (memberId: string) =>
    (await testApp.inside((ctx) => listBranchAccounts(ctx, branch, [memberId])))[0]?.months.flatMap(({ month, paid }) =>
      paid === 0 ? [] : `${month} ${paid}`,
    )
  const { money } = await fetchDuesLedger(secretary, branch)
  expect(await pair.preview()).toMatch(/并入2笔党费账目.*都交过2027年2月的党费/)

  await pair.merge()
  expect(await paidBy(keptId)).toEqual(['2027-01 1000', '2027-02 2000'])
  expect((await fetchDuesLedger(secretary, branch)).money).toEqual(money)
  await addDuesEntry(secretary, branch, { kind: 'REVERSAL', entryId: twice?.entryId ?? '', note: '重复记账' })
  expect(await paidBy(keptId)).toEqual(['2027-01 1000', '2027-02 1000'])

  await pair.undo()
  expect([await paidBy(keptId), await paidBy(duplicateId)]).toEqual([['2027-02 1000'], ['2027-01 1000']])
})

test('cases and self-study come together, and what both records have stays with the duplicate', async () => {
  const pair = await createPair()
  const { secretary, branch, keptId, duplicateId } = pair
  const pledge = { member: { memberId: duplicateId, name: '普发兴' }, text: '每月巡护两次', dueOn: '2027-12-31' }
  const { id: caseId } = await secretary.call(openCase, branchCaseRequest(branch, 'promise', pledge))
  const [shared, own] = [randomUUID(), randomUUID()]
  const completions = [
    [keptId, shared],
    [duplicateId, shared],
    [duplicateId, own],
  ].map(([memberId, packId]) => ({ memberId, packId }))
  await testApp.inside((ctx) =>
    ctx.query(
      insert(
        'study.completion',
        completions.map((row) => ({ ...row, title: '党章', minutes: 30, completedOn: '2027-01-05', isRequired: false })),
      ),
    ),
  )
  const member = await testApp.signIn('MEMBER', branch, { memberId: keptId })
  async function read() {
    const { state, entries } = await secretary.call(getCase, { params: { organisationId: branch.id, caseId } })
    const packs = await testApp.inside((ctx) => ctx.query(sql`select from study.completion where member_id = ${keptId}`))
    const { status } = await member.ask(getMyCase, { params: { caseId } })
    return { state, about: entries[0]?.answers['member'], packs: packs.length, status }
  }
  const before = await read()
  expect(before).toMatchObject({ about: { memberId: duplicateId }, packs: 1, status: 404 })
  await pair.merge()
  expect(await read()).toMatchObject({ state: before.state, about: { memberId: keptId }, packs: 2, status: 200 })
  await pair.undo()
  expect(await read()).toEqual(before)
})

test('neither a merge nor its undo gives the duplicate’s account a record', async () => {
  const pair = await createPair()
  const { accountId } = await testApp.signIn('MEMBER', pair.branch, { memberId: pair.duplicateId })
  const readAccount = () => testApp.inside((ctx) => ctx.get(sql`select subject_id from platform.account where id = ${accountId}`))
  expect(await pair.preview()).toContain('账号解除关联')
  await pair.merge()
  expect(await readAccount()).toEqual({ subjectId: null })
  await pair.undo()
  expect(await readAccount()).toEqual({ subjectId: null })
})

test('a locked year stays as it was, and the next year makes up for the merge and its undo', async () => {
  const pair = await createPair()
  await settleMemberChanges(testApp)
  await lockYear(department, testApp.node('甲县委'), 2026)
  const read = async () => [await fetchYearBalance(department, pair.branch, 2026), await fetchYearBalance(department, pair.branch, 2027)]
  const [locked] = await read()
  await pair.merge()
  expect(await read()).toMatchObject([locked, { end: 1, changes: -1, unexplained: 0 }])
  await pair.undo()
  expect(await read()).toMatchObject([locked, { end: 2, changes: 0, unexplained: 0 }])
})

test('records of two branches are merged by their common superior, whom a branch cannot replace', async () => {
  const [one, other] = [await createOffice(), await createOffice()]
  const [keptId, duplicateId] = [await register(one, { branchSince: '2025-01-01' }), await register(other)]
  const requestAt = (organisationId: string) => ({
    params: { organisationId, memberId: keptId, mergeId: randomUUID() },
    body: { duplicateId, reason: '转接时重新登记' },
  })
  expect(await one.secretary.refusal(mergeMembers, requestAt(one.branch.id))).toMatchObject({ status: 404 })
  const request = requestAt(one.committee.id)
  expect((await admin.refusal(mergeMembers, request)).code).toBe('AGREEMENT_NEEDED')
  expect((await department.call(listAgreements)).others[0]?.about.zh).toContain('另一条自2020年1月1日起在册')
  await withApproval(department, () => admin.call(mergeMembers, request))
  expect([await listRoster(one, '2026-01-01'), await listRoster(other, '2026-01-01')]).toEqual([[keptId], []])
})

test('a merge that would lose something, or join two people, is refused with the way forward', async () => {
  const pair = await createPair()
  const { keptId, duplicateId } = pair
  const strangerId = await register(pair, { name: '李小梅', bornOn: '1975-05-05' })
  expect(await pair.preview(keptId, strangerId)).toContain('姓名和出生日期均不相同')
  expect(await pair.preview(keptId, keptId)).toContain('请选择另一条')
  await recordStatusChange(pair, { memberId: duplicateId, name: '普发兴' }, 'DIED', { on: '2027-02-01' })
  expect((await pair.secretary.refusal(mergeMembers, pair.request)).detail).toMatch(/“去世”记录.*改为保留这一条/)
  expect(await pair.preview(duplicateId, keptId)).toContain('保留的一条信息不变')

  const chain = await createPair()
  await chain.merge()
  const thirdId = await register(chain)
  expect(await chain.preview(thirdId, chain.keptId)).toContain('另有记录已并入')
  await expect(correctChange(chain, chain.keptId, 'REGISTERED')).rejects.toThrow('请先撤销合并')
  const second = { params: { ...chain.request.params, mergeId: randomUUID() }, body: { duplicateId: thirdId, reason: '又一条' } }
  await withApproval(admin, () => chain.secretary.call(mergeMembers, second))
  await expect(chain.undo()).rejects.toThrow('请先撤销最近一次合并')

  const learners = await createPair()
  const [params, memberIds] = [await openClass(admin, learners.committee.id), [learners.keptId, learners.duplicateId]]
  await admin.call(enrolMembers, { params, body: { memberIds } })
  await admin.call(decideEnrolments, { params, body: { memberIds, action: 'ADMIT' } })
  expect(await learners.preview()).toMatch(/同一培训班.*其中之一。$/)
})

test('an undo is refused while another record has the duplicate’s identity number', async () => {
  const office = await createOffice()
  const { identityNumber } = memberBody()
  const [keptId, duplicateId] = [await register(office), await register(office, { identityNumber })]
  const params = { organisationId: office.branch.id, memberId: keptId, mergeId: randomUUID() }
  await withApproval(admin, () => office.secretary.call(mergeMembers, { params, body: { duplicateId, reason: '重复' } }))
  await register(office, { identityNumber })
  expect(await office.secretary.refusal(undoMemberMerge, { params, body: { reason: '确为两人' } })).toMatchObject({
    code: 'IDENTITY_NUMBER_TAKEN',
  })
})

test('an undo after the duplicate’s record was moved asks for the move back, and then succeeds', async () => {
  const [pair, other] = [await createPair(), await createOffice()]
  const params = { organisationId: pair.committee.id, memberId: pair.duplicateId }
  const moveTo = ({ branch }: BranchOffice) => admin.call(transferMember, { params, body: { branchId: branch.id, since: '2027-03-01' } })
  await pair.merge()
  await moveTo(other)
  const request = { params: { ...pair.request.params, organisationId: pair.committee.id }, body: { reason: '确为两人' } }
  await expect(admin.call(undoMemberMerge, request)).rejects.toThrow(`转回${pair.branch.name}`)
  await moveTo(pair)
  await pair.undo()
  expect(await admin.call(getMember, { params })).toMatchObject({ stage: 'FULL', organisationId: pair.branch.id })
})

test('open meetings and an open review count one person, and both again after the undo', async () => {
  const pair = await createPair()
  const { secretary, branch, keptId, duplicateId } = pair
  const running = await beginThemeDay(secretary, branch)
  await secretary.call(putAttendance, {
    params: running.params,
    body: { rows: [{ memberId: duplicateId, state: 'PRESENT_ONSITE', deviceAt: running.at }] },
  })
  const announced = { organisationId: branch.id, gatheringId: randomUUID() }
  const plan = { title: '党课', segments: [{ id: randomUUID(), kind: 'PARTY_LECTURE' as const }], mode: 'ONSITE' as const }
  await secretary.call(putGathering, {
    params: announced,
    body: { ...plan, hostId: duplicateId, plannedStart: '2027-03-20T09:00:00+08:00' },
  })
  await secretary.call(notifyGathering, { params: announced })
  const review = { organisationId: branch.id, year: '2026' }
  const { version } = await secretary.call(putReview, { params: review, body: { gatheringId: null } })
  await secretary.call(openRatings, { params: review, body: { version } })
  async function read() {
    const { roster } = await secretary.call(getGathering, { params: running.params })
    const { people } = await secretary.call(getReview, { params: review })
    return {
      roll: Object.fromEntries(roster.map(({ memberId, state }) => [memberId, state])),
      hostId: (await secretary.call(getGathering, { params: announced })).hostId,
      reviewed: people.filter(({ hasLeft }) => !hasLeft).length,
    }
  }
  const before = await read()
  await pair.merge()
  expect(await read()).toEqual({ roll: { [keptId]: 'PRESENT_ONSITE' }, hostId: keptId, reviewed: 1 })
  await pair.undo()
  expect(await read()).toEqual(before)
})

test('the preview warns of imported dues and hours that the record that stays would lose', async () => {
  const pair = await createPair()
  const numbers = [memberBody().identityNumber, memberBody().identityNumber] as const
  const [keptId, duplicateId] = [await register(pair, { identityNumber: numbers[0] }), await register(pair, { identityNumber: numbers[1] })]
  const upload = (kind: 'dues' | 'studyHours', head: string[], one: string[], other: string[]) => {
    const file = [
      ['姓名', '身份证号', ...head],
      ['普发兴', numbers[0], ...one],
      ['普发兴', numbers[1], ...other],
    ]
    return importFile(testApp, department, { kind, into: testApp.node('甲县委'), file })
  }
  await upload('dues', ['每月党费', '党费交至'], ['10', '2026-10'], ['10', '2027-02'])
  await upload('studyHours', ['年度', '学时'], ['2026', '4'], ['2026', '30'])
  expect(await pair.preview(keptId, duplicateId)).toMatch(/另一条的更多.*“党费交至”月份更晚/)
  expect(await pair.preview(duplicateId, keptId)).not.toContain('另一条的')
})

test.each([
  { chair: 'duplicateId', present: 'keptId' },
  { chair: 'keptId', present: 'duplicateId' },
] as const)(
  'the record that stays chairs and attends an open meeting if $chair chaired and $present attended',
  async ({ chair, present }) => {
    const pair = await createPair()
    const { secretary, branch, keptId } = pair
    const [params, at] = [{ organisationId: branch.id, gatheringId: randomUUID() }, '2027-03-10T09:00:00+08:00']
    await secretary.call(putGathering, {
      params,
      body: {
        title: '党课',
        segments: [{ id: randomUUID(), kind: 'PARTY_LECTURE' }],
        mode: 'ONSITE',
        hostId: pair[chair],
        plannedStart: at,
      },
    })
    await secretary.call(startGathering, { params, body: { at } })
    await secretary.call(putAttendance, { params, body: { rows: [{ memberId: pair[present], state: 'PRESENT_ONSITE', deviceAt: at }] } })
    async function read() {
      const { hostId, roster } = await secretary.call(getGathering, { params })
      return { hostId, roll: Object.fromEntries(roster.map(({ memberId, state, expected }) => [memberId, { state, expected }])) }
    }
    const before = await read()
    await pair.merge()
    expect(await read()).toEqual({ hostId: keptId, roll: { [keptId]: { state: 'PRESENT_ONSITE', expected: true } } })
    await pair.undo()
    expect(await read()).toEqual(before)
  },
)

test('an undo offers back the posts that the merge ended', async () => {
  const pair = await createPair()
  const recorder = await testApp.signIn('RECORDER', pair.branch, { memberId: pair.duplicateId })
  const security = await testApp.signIn('SECURITY_ADMIN', '省委')
  const listOffers = async () => (await security.call(listMyTasks)).items.filter(({ kind }) => kind === 'identity.regrant')
  await pair.merge()
  expect(await listOffers()).toEqual([])
  await pair.undo()
  expect(await listOffers()).toHaveLength(1)
  const params = { organisationId: pair.branch.id, postId: randomUUID() }
  await withApproval(await testApp.signIn('ORG_DEPARTMENT', '省委'), () =>
    security.call(grantPost, { params, body: { holderOf: recorder.postId, role: 'RECORDER', from: '2027-03-10', until: null } }),
  )
  expect(await listOffers()).toEqual([])
})

test('the member list has former members, but no merged or voided record, whose history stays readable', async () => {
  const pair = await createPair()
  const { secretary, branch, keptId, duplicateId } = pair
  const params = { organisationId: branch.id }
  const [voidedId, deadId] = [await register(pair), await register(pair)]
  const enteredAsFormerId = await register(pair, { stage: 'FORMER', membership: 'TERMINATED', branchSince: null })
  await recordStatusChange(pair, { memberId: deadId, name: '普发兴' }, 'DIED', { on: '2027-02-01' })
  await correctChange(pair, voidedId, 'REGISTERED')
  await pair.merge()
  async function list(query: { stage?: 'FORMER'; q?: string }) {
    const { items, total } = await secretary.call(listMembers, { params, query })
    return { ids: new Set(items.map(({ id }) => id)), total }
  }
  const formerIds = [deadId, enteredAsFormerId]
  expect(await list({ stage: 'FORMER' })).toEqual({ ids: new Set(formerIds), total: 2 })
  expect(await list({ q: 'pfx' })).toEqual({ ids: new Set([keptId, ...formerIds]), total: 3 })
  expect(await list({})).toEqual({ ids: new Set([keptId, ...formerIds]), total: 1 })
  const { items: changes } = await secretary.call(listMemberChanges, { params, query: {} })
  expect(changes.filter(({ voided }) => voided !== null)).toMatchObject([{ memberId: voidedId }, { memberId: duplicateId }])
  expect(await secretary.call(getMember, { params: { ...params, memberId: duplicateId } })).toMatchObject({ stage: 'FORMER' })

  await pair.undo()
  await recordStatusChange(pair, { memberId: duplicateId, name: '普发兴' }, 'DIED', { on: '2027-02-01' })
  expect((await list({ stage: 'FORMER' })).ids).toEqual(new Set([...formerIds, duplicateId]))
})
