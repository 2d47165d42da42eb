import { randomUUID } from 'node:crypto'
import { TOTP } from 'otpauth'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { listAskedQuestions } from '#contract/administration/knowledge'
import { enterRoom, getRoomRecord, putCall } from '#contract/core/rooms'
import { listMembers } from '#contract/directory/members'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { listSessions, me, prove, setPassword, signIn, signOut } from '#contract/portal/identity'
import { getFile } from '#contract/portal/files'
import { listNotifications } from '#contract/portal/notifications'
import * as factors from '#contract/portal/secondFactors'
import * as contract from '#contract/portal/signInPolicy'
import { listMyTasks } from '#contract/portal/tasks'
import type { Role } from '#contract/roles'
import { onBehalfOf, type RawBuilder, setClock, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { rescue } from '../../../../cli/rescue.ts'
import { createPasskey, enrolTotp, setSignInPolicy } from '../../../../test/drivers/signInPolicy.ts'
import { deskAt, seedOffices } from '../../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../../test/harness/passTime.ts'
import { listEntries } from '#contract/portal/audit'
import { expectNoLostUpdate } from '../../../../test/drivers/versions.ts'

const site = 'https://dj.example'
const password = 'chayuan-Tizi-83-yusan'
const proposed = contract.proposedSignInPolicy
let testApp: TestApp
let admin: Person
let approver: Person
let staff: Person
let app: Awaited<ReturnType<typeof enrolTotp>>

async function signInEnrolled(role: Role, at: string): Promise<Person> {
  const person = await testApp.signIn(role, at)
  await enrolTotp(person)
  return person
}

beforeAll(async () => {
  testApp = await createTestApp(undefined, { publicUrl: site, spoilt: true })
  // Start with a new window of the failure limit.
  setClock(new Date(Math.ceil(Date.now() / 600_000) * 600_000 + 1000).toISOString())
  admin = await signInEnrolled('SECURITY_ADMIN', '省委')
  approver = await signInEnrolled('ORG_DEPARTMENT', '省委')
})
afterAll(() => testApp.close())
beforeEach(async () => {
  await setSignInPolicy(testApp)
  staff = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  app = await enrolTotp(staff)
})

const stepOf = async (person: Person, from = '127.0.0.1') => (await person.call(me, { from })).staffSignIn?.step
const readRoster = async (person: Person, from = '127.0.0.1') =>
  (await person.ask(listMembers, { from, params: { organisationId: testApp.node('甲村党支部').id } })).status
const phoneOf = ({ accountId }: Person) => testApp.inside((ctx) => testApp.app.services.identity.phoneOf(ctx, accountId))
const signInRequest = async (text: string) => ({
  from: '192.0.2.7',
  body: { phone: await phoneOf(staff), password: text, deviceId: randomUUID() },
})
const addMemberPost = ({ accountId }: Person) =>
  testApp.inside((ctx) => testApp.app.services.identity.putPost(ctx, { accountId, role: 'MEMBER', nodeId: testApp.node('甲村党支部').id }))
const auditOf = (operation: string, subjectId: string | null) =>
  testApp.inside((ctx) =>
    ctx.query(sql<{ purpose: string; rowCount: number }>`
    select purpose, row_count from platform.audit where operation = ${operation} and subject_id is not distinct from ${subjectId} order by at`),
  )
const aboutAccount = ({ accountId }: Person) => ({ params: { accountId }, body: { reason: '手机丢失' } })

async function change(statement: RawBuilder<unknown>): Promise<void> {
  await testApp.inside((ctx) => ctx.query(statement))
  testApp.app.services.forget()
}

const ageSessions = (minutes: number) =>
  change(sql`
    update platform.session set idle_from = idle_from - span, verified_at = verified_at - span, proven_at = proven_at - span, created_at = created_at - span
    from make_interval(mins => ${minutes}) span where account_id = ${staff.accountId}`)

async function approve(): Promise<void> {
  const { others } = await approver.call(listAgreements)
  await approver.call(decideAgreement, { params: { agreementId: others[0]?.id ?? '' }, body: { agreed: true } })
}

test('each change of factors needs a factor from the last ten minutes', async () => {
  const attempts = [
    () => staff.refusal(factors.renewRecoveryCodes),
    () => staff.refusal(factors.startTotp),
    () => staff.refusal(factors.startPasskey),
    () => staff.refusal(factors.removeFactor, { params: { factorId: randomUUID() } }),
  ]
  for (const [index, attempt] of attempts.entries()) {
    await change(sql`update platform.session set factor_at = factor_at - interval '11 minutes' where account_id = ${staff.accountId}`)
    expect([(await attempt()).code, await stepOf(staff)]).toEqual(['STAFF_SIGN_IN_NEEDED', 'verify'])
    await staff.call(factors.verifyFactor, { body: { recoveryCode: app.recoveryCodes[index] } })
    expect(await stepOf(staff)).toBeNull()
  }
  expect((await staff.call(factors.renewRecoveryCodes)).recoveryCodes).toHaveLength(10)
})

test('a refused code names the server’s time, because that clock may be the wrong one', async () => {
  const code = new TOTP({ secret: (await staff.call(factors.startTotp)).secret }).generate({ timestamp: Date.now() + 420_000 })
  const hour = new Date(Date.now() + 8 * 3_600_000).toISOString().slice(0, 14).replace('T', ' ')
  for (const operation of [factors.addTotp, factors.verifyFactor])
    expect(JSON.stringify(await staff.refusal(operation, { body: { code } }))).toMatch(new RegExp(`服务器时间为${hour}.*校准服务器`))
})

test('a code is accepted once after a server clock that was an hour ahead is corrected', async () => {
  await change(sql`update platform.second_factor set counter = counter + 120 where account_id = ${staff.accountId}`)
  await staff.call(factors.verifyFactor, { body: { code: app.nextCode } })
  expect(await staff.refusal(factors.verifyFactor, { body: { code: app.nextCode } })).toMatchObject({ code: 'FACTOR_REFUSED' })
})

test('a second authenticator with the same name gets a number', async () => {
  await enrolTotp(staff)
  expect((await staff.call(factors.listFactors)).items.map(({ name }) => name)).toEqual(['动态口令', '动态口令 2'])
})

test('a password change and a sign-out of staff are audited with the address', async () => {
  await staff.call(setPassword, { from: '192.0.2.8', body: { password } })
  await staff.call(signOut, { from: '192.0.2.8', query: {} })
  for (const { id } of [setPassword, signOut])
    expect(await auditOf(id, staff.accountId)).toEqual([{ purpose: 'IP 192.0.2.8', rowCount: 1 }])
})

test('an authenticator lists the account under the name of the installation', async () => {
  await change(sql`update setup.installation set display_name = '琼海:党建'`)
  expect(new URL((await staff.call(factors.startTotp)).uri).searchParams.get('issuer')).toBe('琼海 党建')
})

describe('the policy', () => {
  test('is turned off by two people, and a task then asks for it', async () => {
    const hasTask = async () => (await admin.call(listMyTasks)).items.some(({ kind }) => kind === 'identity.signInPolicy')
    const newcomer = await testApp.signIn('RECORDER', '甲村党支部')
    expect((await admin.refusal(contract.putSignInPolicy, { body: { ...proposed, enabled: false, idleMinutes: 120 } })).code).toBe(
      'AGREEMENT_NEEDED',
    )
    expect([await hasTask(), await stepOf(newcomer), await readRoster(newcomer)]).toEqual([false, 'enrol', 401])
    await approve()
    expect([await hasTask(), await stepOf(newcomer), await readRoster(newcomer)]).toEqual([true, undefined, 200])
    expect((await admin.call(contract.getSignInPolicy)).policy).toEqual({ ...proposed, enabled: false })
    await admin.call(contract.putSignInPolicy, { from: '192.0.2.7', body: proposed })
    expect(await readRoster(newcomer)).toBe(401)
    expect((await auditOf(contract.putSignInPolicy.id, null)).at(-1)?.purpose).toMatch(/^IP 192.0.2.7 启用/)
  })

  test('keeps the setting for noise unless it is sent, and turns the noise off with two people', async () => {
    const readNoise = async () => (await admin.call(contract.getSignInPolicy)).policy.statisticsNoise
    const refusal = await admin.refusal(contract.putSignInPolicy, { body: { ...proposed, statisticsNoise: false } })
    expect([refusal.code, await readNoise()]).toEqual(['AGREEMENT_NEEDED', undefined])
    await approve()
    await admin.call(contract.putSignInPolicy, { body: { ...proposed, idleMinutes: 20 } })
    expect(await readNoise()).toBe(false)
    await admin.call(contract.putSignInPolicy, { body: { ...proposed, statisticsNoise: null } })
    expect(await readNoise()).toBeUndefined()
  })

  test('is not saved from an outdated version', async () => {
    await expectNoLostUpdate({
      readVersion: async () => (await admin.call(contract.getSignInPolicy)).version,
      save: (which, version) => admin.ask(contract.putSignInPolicy, { body: { ...proposed, idleMinutes: 40 + which, version } }),
    })
  })

  test('limits staff to networks that include its author’s, until the operator lifts the limit', async () => {
    const body = { ...proposed, allowedNetworks: ['192.0.2.0/24'] }
    expect((await admin.refusal(contract.putSignInPolicy, { body })).fields).toMatchObject([{ path: 'body.allowedNetworks' }])
    await admin.call(contract.putSignInPolicy, { from: '192.0.2.7', body })
    expect([await readRoster(staff, '192.0.2.8'), await readRoster(staff), await stepOf(staff)]).toEqual([200, 401, 'network'])
    await rescue(testApp.app, { anyNetwork: true })
    expect(await readRoster(staff)).toBe(200)
  })

  test('does not apply to members', async () => {
    const member = await testApp.signIn('MEMBER', '甲村党支部')
    await member.call(setPassword, { body: { password: '1111111111' } })
    expect(await stepOf(member)).toBeUndefined()
  })

  test('lets staff act as members with one factor, but not change their credentials', async () => {
    const member = (await staff.elsewhere(testApp.app)).as(await addMemberPost(staff))
    await member.call(listSessions)
    expect(await readRoster(member.as('')), 'no fallback to the staff post').toBe(403)
    const refusals = await Promise.all([
      member.refusal(setPassword, { body: { password } }),
      member.refusal(factors.startTotp),
      member.refusal(factors.renewRecoveryCodes),
      member.refusal(factors.removeFactor, { params: { factorId: randomUUID() } }),
      member.refusal(listAgreements),
      member.refusal(listAskedQuestions, { query: {} }),
      member.refusal(getFile, { params: { fileId: randomUUID() } }),
    ])
    expect(new Set(refusals.map(({ code }) => code))).toEqual(new Set(['STAFF_SIGN_IN_NEEDED']))
  })

  test('hides staff notifications and calls from a locked session that acts as a member', async () => {
    const member = staff.as(await addMemberPost(staff))
    const caller = await signInEnrolled('ORG_DEPARTMENT', '甲县委')
    const params = await caller.call(putCall, { params: { callId: randomUUID() }, body: { organisationId: testApp.node('甲村党支部').id } })
    const hasCallTask = async () => (await member.call(listMyTasks)).items.some(({ kind }) => kind === 'rooms.answer')
    await staff.call(factors.lockSession)
    expect(await member.call(listNotifications)).toMatchObject({ items: [{ kind: 'identity.password' }], unread: 1 })
    expect(await hasCallTask()).toBe(false)
    await staff.call(factors.verifyFactor, { body: { code: app.nextCode } })
    expect([(await member.call(listNotifications)).unread, await hasCallTask()]).toEqual([2, true])
    await staff.call(enterRoom, { params, body: { watches: false } })
    await member.call(getRoomRecord, { params })
    await staff.call(factors.lockSession)
    expect((await member.refusal(getRoomRecord, { params })).code).toBe('NOT_FOUND')
  })
})

describe('a second factor', () => {
  test.each(['code', 'recoveryCode'] as const)('given as %s verifies only one of two concurrent sessions', async (field) => {
    const body = field === 'code' ? { code: app.nextCode } : { recoveryCode: app.recoveryCodes[0]?.toUpperCase() }
    const sessions = [await staff.elsewhere(testApp.app), await staff.elsewhere(testApp.app)]
    await Promise.all(sessions.map((session) => session.ask(factors.verifyFactor, { body })))
    expect(new Set(await Promise.all(sessions.map((session) => readRoster(session))))).toEqual(new Set([200, 401]))
  })

  test('is blocked after five wrong codes, while recovery codes still work', async () => {
    const [first, second] = [await staff.elsewhere(testApp.app), await staff.elsewhere(testApp.app)]
    for (let attempt = 0; attempt < 5; attempt++)
      expect((await first.refusal(factors.verifyFactor, { body: { code: '000000' } })).code).toBe('FACTOR_REFUSED')
    expect((await second.refusal(factors.verifyFactor, { body: { code: app.nextCode } })).code).toBe('TOO_MANY_ATTEMPTS')
    await second.call(factors.verifyFactor, { body: { recoveryCode: app.recoveryCodes[0] } })
    expect((await auditOf(factors.verifyFactor.id, staff.accountId)).map(({ rowCount }) => rowCount)).toEqual([0, 0, 0, 0, 0, 0, 1])
  })

  test('can be a passkey, whose signature works once and only for this site', async () => {
    const key = createPasskey(site)
    const { options } = await staff.call(factors.startPasskey)
    expect((await staff.refusal(factors.addPasskey, { body: { response: '{}' } })).code).toBe('FACTOR_REFUSED')
    await staff.call(factors.addPasskey, { body: { response: key.create(options), name: '办公电脑' } })
    expect((await staff.call(factors.listFactors)).items.map(({ name }) => name)).toEqual(['动态口令', '办公电脑'])
    const session = await staff.elsewhere(testApp.app)
    const signed = async (origin: string) => ({
      body: { passkey: key.get((await session.call(factors.requestPasskeyChallenge)).options, origin) },
    })
    expect((await session.refusal(factors.verifyFactor, await signed('https://other.example'))).code).toBe('FACTOR_REFUSED')
    const request = await signed(site)
    await session.call(factors.verifyFactor, request)
    expect(await readRoster(session)).toBe(200)
    await session.call(factors.lockSession)
    expect((await session.refusal(factors.verifyFactor, request)).code).toBe('FACTOR_REFUSED')
    expect(await readRoster(session)).toBe(401)
  })

  test('can be removed unless it is the last, and other sessions must then verify again', async () => {
    const params = { factorId: (await staff.call(factors.listFactors)).items[0]?.id ?? '' }
    expect((await staff.refusal(factors.removeFactor, { params })).code).toBe('FACTOR_REQUIRED')
    const session = await staff.elsewhere(testApp.app)
    await session.call(factors.verifyFactor, { body: { code: app.nextCode } })
    await enrolTotp(session)
    await session.call(factors.removeFactor, { params })
    expect([await stepOf(session), await stepOf(staff)]).toEqual([null, 'verify'])
  })

  test('is reset only after a second person approves', async () => {
    expect((await admin.refusal(contract.resetFactors, { ...aboutAccount(staff), from: '192.0.2.9' })).code).toBe('AGREEMENT_NEEDED')
    expect(await readRoster(staff)).toBe(200)
    await approve()
    expect([(await staff.refusal(me)).code, await stepOf(await staff.elsewhere(testApp.app))]).toEqual(['NOT_SIGNED_IN', 'enrol'])
    expect(await auditOf(contract.resetFactors.id, staff.accountId)).toEqual([{ purpose: 'IP 192.0.2.9 手机丢失', rowCount: 1 }])
    const top = testApp.node('省委').id
    expect((await auditOf(contract.resetFactors.id, top)).at(-1)).toEqual({ purpose: 'IP 192.0.2.9 待复核', rowCount: 0 })
    expect((await auditOf(decideAgreement.id, top)).at(-1)?.purpose).toMatch(/^IP \S+ 同意：重置工作人员的两步验证$/)
  })

  test('is reset by the operator, which also ends a suspension', async () => {
    await admin.call(contract.suspendAccount, aboutAccount(staff))
    await rescue(testApp.app, { phone: await phoneOf(staff), anyNetwork: false })
    expect(await stepOf(await staff.elsewhere(testApp.app))).toBe('enrol')
  })
})

describe('with a password', () => {
  beforeEach(async () => void (await staff.call(setPassword, { body: { password } })))

  test('input postpones the idle lock, polling does not, and the password unlocks', async () => {
    await ageSessions(20)
    await staff.call(factors.postponeLock)
    await ageSessions(20)
    expect(await readRoster(staff)).toBe(200)
    await ageSessions(20)
    await staff.refusal(factors.postponeLock)
    expect([await stepOf(staff), await readRoster(staff)]).toEqual(['unlock', 401])
    await staff.call(prove, { body: { password } })
    expect(await readRoster(staff)).toBe(200)
  })

  test('a session past its maximum age needs both factors again', async () => {
    await ageSessions(13 * 60)
    await staff.refusal(factors.verifyFactor, { body: { code: app.nextCode } })
    await staff.call(prove, { body: { password } })
    expect(await stepOf(staff)).toBe('verify')
    await staff.call(factors.verifyFactor, { body: { code: app.nextCode } })
    expect(await readRoster(staff)).toBe(200)
  })

  test('an expired password must be replaced by another strong one', async () => {
    await change(sql`update platform.account set password_accepted_at = platform.now() - interval '91 days' where id = ${staff.accountId}`)
    expect([await stepOf(staff), await readRoster(staff)]).toEqual(['password', 401])
    for (const refused of [password, '1111111111'])
      expect((await staff.refusal(setPassword, { body: { password: refused } })).fields).toMatchObject([{ path: 'body.password' }])
    await staff.call(setPassword, { body: { password: 'correct horse battery' } })
    expect(await readRoster(staff)).toBe(200)
  })

  test('a password cannot return until five others were used', async () => {
    for (const n of [1, 2, 3, 4, 5]) {
      expect((await staff.refusal(setPassword, { body: { password } })).detail).toContain('最近 5 次')
      await staff.call(setPassword, { body: { password: `correct horse battery ${n}` } })
    }
    await staff.call(setPassword, { body: { password } })
  })

  test('a password made of the platform’s name is refused', async () => {
    await change(sql`update setup.installation set display_name = '勐腊县智慧党建'`)
    expect((await staff.refusal(setPassword, { body: { password: 'Menglaxian@2027' } })).fields).toMatchObject([{ path: 'body.password' }])
  })

  test('a sign-in with suspended staff posts is audited as refused', async () => {
    await change(sql`update platform.account set suspended_at = platform.now(), suspension_cause = 'DISUSE' where id = ${staff.accountId}`)
    await testApp.stranger.call(signIn, await signInRequest(password))
    expect((await auditOf(signIn.id, staff.accountId)).at(-1)).toEqual({ purpose: 'IP 192.0.2.7 未通过 工作岗位已停用', rowCount: 0 })
    await admin.call(contract.resumeAccount, { params: { accountId: staff.accountId } })
  })

  test.each([
    ['1111111111', 'password'],
    [password, null],
  ])('the password %s from before the policy leaves the step %s', async (old, step) => {
    await setSignInPolicy(testApp, { enabled: false })
    await staff.call(setPassword, { body: { password: old } })
    await setSignInPolicy(testApp)
    await testApp.stranger.call(signIn, await signInRequest(old))
    expect(await stepOf(staff)).toBe(step)
  })

  test('only the first five throttled sign-ins of an hour are audited', async () => {
    const request = await signInRequest('wrong')
    for (let attempt = 0; attempt < 18; attempt++) await testApp.stranger.refusal(signIn, request)
    const throttled = (await auditOf(signIn.id, staff.accountId)).filter(({ purpose }) => purpose === 'IP 192.0.2.7 未通过 尝试次数过多')
    expect(throttled).toHaveLength(5)
  })

  test('a suspended account cannot sign in until it is resumed, and each attempt is audited with its address', async () => {
    await admin.call(contract.suspendAccount, aboutAccount(staff))
    const { items } = await admin.call(contract.listStaffAccounts, { query: { only: 'suspended' } })
    expect(items).toMatchObject([{ id: staff.accountId, hasSecondFactor: true, suspension: { cause: 'ADMINISTRATOR' } }])
    expect((await staff.refusal(me)).code).toBe('NOT_SIGNED_IN')
    expect((await testApp.stranger.refusal(signIn, await signInRequest('wrong'))).code).toBe('SIGN_IN_REFUSED')
    expect((await testApp.stranger.refusal(signIn, await signInRequest(password))).code).toBe('ACCOUNT_SUSPENDED')
    await admin.call(contract.resumeAccount, { params: { accountId: staff.accountId } })
    expect((await testApp.stranger.call(signIn, await signInRequest(password))).staffSignIn?.step).toBe('verify')
    expect(await auditOf(signIn.id, staff.accountId)).toEqual([
      { purpose: 'IP 192.0.2.7 未通过 凭据错误', rowCount: 0 },
      { purpose: 'IP 192.0.2.7 未通过 账号已停用', rowCount: 0 },
      { purpose: 'IP 192.0.2.7 密码', rowCount: 1 },
    ])
  })
})

test('a county’s administrator manages only its own staff, and not the policy', async () => {
  const local = await signInEnrolled('SECURITY_ADMIN', '乙县委')
  expect((await local.call(contract.getSignInPolicy)).staff).toEqual({ total: 1, enrolled: 1, suspended: 0 })
  expect((await local.refusal(contract.putSignInPolicy, { body: proposed })).code).toBe('ASK_SUPERIOR')
  expect((await local.refusal(contract.suspendAccount, aboutAccount(staff))).code).toBe('NOT_FOUND')
  await testApp.signIn('RECORDER', '丙村党支部', { phone: await phoneOf(staff) })
  expect((await local.refusal(contract.suspendAccount, aboutAccount(staff))).code).toBe('ASK_SUPERIOR')
})

test('a county’s auditor finds the failed sign-ins of its staff, also from a refused network', async () => {
  const auditor = await signInEnrolled('AUDITOR', '甲县委')
  await staff.call(setPassword, { body: { password } })
  await admin.call(contract.putSignInPolicy, { from: '127.0.0.1', body: { ...proposed, allowedNetworks: ['127.0.0.1'] } })
  for (const text of ['wrong', password]) await testApp.stranger.ask(signIn, await signInRequest(text))
  const { items } = await auditor.call(listEntries, {
    from: '127.0.0.1',
    params: { organisationId: testApp.node('甲县委').id },
    query: { kind: 'SIGN_INS', limit: 2 },
  })
  expect(items).toMatchObject([
    { accountId: staff.accountId, purpose: 'IP 192.0.2.7 未通过 不在允许的网络' },
    { accountId: staff.accountId, purpose: 'IP 192.0.2.7 未通过 凭据错误' },
  ])
})

test('the audit names the agency of a clerk', async () => {
  const auditor = await signInEnrolled('AUDITOR', '省委')
  await seedOffices(testApp)
  const { person: clerk } = await deskAt(testApp, '罗窗口', '532530102000')
  await enrolTotp(clerk)
  await clerk.call(signOut, { query: {} })
  const { items } = await auditor.call(listEntries, {
    params: { organisationId: testApp.node('省委').id },
    query: { kind: 'SIGN_INS', limit: 1 },
  })
  expect(items).toMatchObject([{ what: signOut.summary, organisationName: expect.stringContaining('金水河镇') }])
})

test('by default the audit lists a member post’s second factor, but not its sign-in', async () => {
  const auditor = await signInEnrolled('AUDITOR', '省委')
  const subjectId = randomUUID()
  const post = {
    id: await addMemberPost(staff),
    role: 'MEMBER',
    node: testApp.node('甲村党支部'),
    from: '2020-01-01',
    until: null,
  } as const
  await testApp.inside(async (ctx) => {
    for (const { id: operation } of [signIn, factors.verifyFactor])
      ctx.audit({ operation, county: '000000', subjectId, rows: 1 }, onBehalfOf({ id: staff.accountId, name: '赵梅' }, post))
  })
  const { items } = await auditor.call(listEntries, { params: { organisationId: testApp.node('省委').id }, query: { subject: subjectId } })
  expect(items.map(({ operation }) => operation)).toEqual([factors.verifyFactor.id])
})

test.each(['AUDITOR', 'SECURITY_ADMIN', 'SYSTEM_ADMIN'] as const)('suspending the holder of %s needs a second person', async (role) => {
  const holder = await signInEnrolled(role, '省委')
  expect((await admin.refusal(contract.suspendAccount, aboutAccount(holder))).code).toBe('AGREEMENT_NEEDED')
  await approve()
  expect((await holder.refusal(me)).code).toBe('NOT_SIGNED_IN')
})

test('the last administrators cannot be suspended', async () => {
  expect((await admin.refusal(contract.suspendAccount, aboutAccount(admin))).code).toBe('SAME_PERSON')
  expect((await admin.refusal(contract.suspendAccount, aboutAccount(approver))).code).toBe('SUCCESSOR_NEEDED')
})

test('the operator’s rescue leaves an account alone that has nothing to reset', async () => {
  const member = await testApp.signIn('MEMBER', '甲村党支部')
  await expect(rescue(testApp.app, { phone: await phoneOf(member), anyNetwork: false })).rejects.toThrow('nothing was changed')
  expect((await member.ask(me)).status).toBe(200)
  expect(await rescue(testApp.app, { anyNetwork: true })).toEqual([expect.stringContaining('no restriction')])
})

test('the owner is warned once after five refused factors', async () => {
  const countWarnings = async () =>
    (await staff.call(listNotifications, { query: {} })).items.filter(({ title }) => title.zh.includes('多次未通过')).length
  const counts = []
  for (let n = 0; n < 6; n++) {
    const thief = await staff.elsewhere(testApp.app)
    await thief.refusal(factors.verifyFactor, { body: { recoveryCode: 'wrong' } })
    counts.push(await countWarnings())
  }
  expect(counts).toEqual([0, 0, 0, 0, 1, 1])
})

test('disuse suspends staff posts, but not membership, the last administrators or a resumed account', async () => {
  const member = staff.as(await addMemberPost(staff))
  const deputy = await signInEnrolled('SECURITY_ADMIN', '省委')
  await signInEnrolled('AUDITOR', '省委')
  async function runAfterDisuse(): Promise<void> {
    await change(sql`update platform.post set granted_at = '2020-01-01'`)
    await change(sql`update platform.session set used_on = platform.today() - 181 - (account_id = ${deputy.accountId})::int`)
    await runJobToEnd(testApp.app, 'identity.suspendUnused')
  }
  await runAfterDisuse()
  expect(await Promise.all([staff, deputy, admin, approver].map((person) => stepOf(person)))).toEqual([
    'suspended',
    'suspended',
    null,
    null,
  ])
  const { items } = await admin.call(contract.listStaffAccounts, { query: { limit: 100 } })
  expect(items.filter(({ posts, suspension }) => posts[0]?.role === 'AUDITOR' && suspension === null)).toHaveLength(1)
  await member.call(listSessions)
  await admin.call(contract.resumeAccount, { params: { accountId: staff.accountId } })
  await runAfterDisuse()
  expect(await readRoster(staff)).toBe(200)
})
