/** With two counties and a few branches: registering, updating and finding members, and the access log that members see. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { BodyIn } from '#contract/operation'
import { listWhoLooked } from '#contract/portal/identity'
import { findMember, getMember, getMyMember, listMembers, putMember, revealIdentity, revealPhone } from '#contract/directory/members'
import { getOrganisation, putChange } from '#contract/directory/organisations'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { setSeats } from '#modules/directory/organisations'
import { openPool, sql, transact } from '#platform'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { addDays, addMonths, checkCharacter, dayOf } from '#rules'

let testApp: TestApp
let secretary: Person
let otherSecretary: Person

beforeAll(async () => {
  testApp = await createTestApp(undefined, { newDatabase: true })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李阿普' })
  otherSecretary = await testApp.signIn('BRANCH_SECRETARY', '丙村党支部', { name: '赵书记' })
})
afterAll(() => testApp.close())

let identityCounter = 0
/** Returns a unique fake identity number: birth year 1900 and no real county. */
function nextIdentityNumber(): string {
  identityCounter += 1
  const digits = `53000019001231${String(identityCounter).padStart(3, '0')}`
  return digits + checkCharacter(digits)
}

const memberInput = (more: Partial<BodyIn<typeof putMember>> = {}): BodyIn<typeof putMember> => ({
  name: '白云芬',
  gender: '2',
  identityNumber: nextIdentityNumber(),
  ethnicity: '16',
  bornOn: '1988-03-05',
  education: '41',
  stage: 'FULL',
  joinedOn: '2012-07-01',
  fullMemberOn: '2013-07-01',
  work: '村医',
  phone: '19900000002',
  sharesPhone: true,
  address: '甲村12号',
  membership: 'NORMAL',
  contact: 'IN_CONTACT',
  mobility: 'RESIDENT',
  ...more,
})

const memberParams = (branch: string, memberId: string) => ({ organisationId: testApp.node(branch).id, memberId })
const register = async (body: BodyIn<typeof putMember>, memberId: string = randomUUID()) => {
  await secretary.call(putMember, { params: memberParams('甲村党支部', memberId), body })
  return memberId
}
const events = (memberId: string) =>
  testApp.inside((ctx) =>
    ctx.query(sql<{ type: string }>`select type from platform.event where subject_id = ${memberId} order by position`),
  )
const totals = async (branch: string, by: Person) => {
  const { total, full, counts } = await by.call(listMembers, { params: { organisationId: testApp.node(branch).id } })
  return { total, full, counts }
}

// Otherwise a member who lost the old number would be locked out permanently.
test('a new phone number becomes the sign-in number after the superior approves', async () => {
  const [old, now] = ['19900000088', '19900000089']
  const body = memberInput({ phone: old })
  const id = await register(body)
  const { identity } = testApp.app.services
  const account = await testApp.inside((ctx) =>
    identity.ensureAccount(ctx, { id: randomUUID(), name: body.name, phone: old, subjectId: id }),
  )
  const change = { params: memberParams('甲村党支部', id), body: { ...body, phone: now, version: 1 } }
  const error = await secretary.refusal(putMember, change)
  expect(error).toMatchObject({ code: 'AGREEMENT_NEEDED', detail: expect.stringContaining('登录手机号变更为199****0089') as string })
  await withApproval(await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委'), () => secretary.call(putMember, change))
  const opened = (phone: string) => testApp.inside(async (ctx) => (await identity.findAccount(ctx, phone))?.id)
  expect([await opened(now), await opened(old)]).toEqual([account, undefined])
  // Otherwise a branch and one approver could take over the account of a higher official.
  const node = testApp.node('省委')
  const higher = { id: randomUUID(), accountId: account, role: 'SECURITY_ADMIN' as const, nodeId: node.id, from: '2026-01-01', until: null }
  await testApp.inside((ctx) => identity.putPost(ctx, { ...higher, grantedBy: null }))
  const again = { params: change.params, body: { ...body, phone: '19900000090', version: 2 } }
  expect(await secretary.refusal(putMember, again)).toMatchObject({ code: 'ASK_SUPERIOR', fields: [{ path: 'body.phone' }] })
})

// Otherwise one user could enter their own spare number in a committee member's record and sign in as that member.
test('setting the first phone number or the name of a committee member needs a second approver, for any editor', async () => {
  const body = memberInput({ name: '罗正明', phone: null })
  const id = await register(body)
  const town = testApp.node('甲镇党委')
  await testApp.inside(async (ctx) => {
    await ctx.query(
      sql`insert into organisations.term (organisation_id, seq, start_on, nominal_end_on) values (${town.id}, 1, '2024-01-01', '2099-01-01')`,
    )
    const seat = { role: '委员' as const, memberId: id, name: '-', from: '2024-01-01', until: null, source: 'ELECTED' as const }
    await setSeats(ctx, [{ organisationId: town.id, seats: [seat] }])
  })
  const change = { params: memberParams('甲村党支部', id), body: { ...body, phone: '19900000093', version: 1 } }
  const clerk = await testApp.signIn('COMMITTEE_ADMIN', town)
  for (const one of [secretary, clerk]) expect(await one.refusal(putMember, change)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  const renamed = { ...change, body: { ...change.body, name: '罗正民' } }
  const detail = expect.stringMatching(/改为罗正民.*199\*{4}0093/) as string
  expect(await secretary.refusal(putMember, renamed)).toMatchObject({ code: 'AGREEMENT_NEEDED', detail })
  expect(await withApproval(clerk, () => secretary.call(putMember, renamed))).toMatchObject({ name: '罗正民', signIn: 'READY' })
  // Withdraw the clerk's pending approval request.
  await testApp.inside((ctx) => ctx.query(sql`update platform.agreement set state = 'WITHDRAWN' where state = 'ASKED'`))
})

// A mistyped number would make the call button ring the wrong member.
test('a phone number that another member uses is rejected until it is confirmed as shared', async () => {
  const phone = '19900000091'
  const one = memberInput({ name: '刀玉香', phone, sharesPhone: false })
  const id = await register(one)
  const other = { params: memberParams('甲村党支部', randomUUID()), body: memberInput({ name: '盘文亮', phone, sharesPhone: false }) }
  const detail = expect.stringContaining('该手机号已由刀玉香登记') as string
  expect(await secretary.refusal(putMember, other)).toMatchObject({ code: 'PHONE_SHARED', detail, fields: [{ path: 'body.phone' }] })
  await secretary.call(putMember, { ...other, body: { ...other.body, sharesPhone: true } })
  await secretary.call(putMember, { params: memberParams('甲村党支部', id), body: { ...one, work: '村医，兼护林员', version: 1 } })
})

describe('registering', () => {
  test('masks and encrypts personal numbers, and increments the branch count @main', async () => {
    const before = await totals('甲村党支部', secretary)
    const body = memberInput()
    const id = await register(body)
    const member = await secretary.call(getMember, { params: memberParams('甲村党支部', id) })
    expect(member).toMatchObject({ name: '白云芬', organisationName: '甲村党支部', phoneMasked: '199****0002', counts: true, version: 1 })
    // With the birthday beside it, the usual mask would give away the whole number.
    expect(member.identityMasked).toBe(`530000***********${body.identityNumber.slice(-1)}`)
    expect(JSON.stringify(member)).not.toContain(body.identityNumber)
    expect(await totals('甲村党支部', secretary)).toEqual({ total: before.total + 1, full: before.full + 1, counts: before.counts + 1 })
    const { sealed } = await testApp.inside((ctx) =>
      ctx.get(
        sql<{ sealed: string }>`select encode(identity_sealed, 'escape') || identity_masked as sealed from members.member where id = ${id}`,
      ),
    )
    expect(sealed).not.toContain(body.identityNumber)
  })

  test('a repeated request, sequential or concurrent, creates one member and one event', async () => {
    const [id, body] = [randomUUID(), memberInput()]
    await register(body, id)
    await register(body, id)
    const [other, otherBody] = [randomUUID(), memberInput({ name: '陶正学' })]
    await Promise.all([register(otherBody, other), register(otherBody, other), register(otherBody, other)])
    for (const memberId of [id, other]) {
      expect((await events(memberId)).map((event) => event.type)).toEqual(['members.member.registered'])
      expect(await secretary.call(getMember, { params: memberParams('甲村党支部', memberId) })).toMatchObject({ version: 1 })
    }
  })

  test('an update with a stale or missing version is rejected and writes nothing', async () => {
    const body = memberInput()
    const id = await register(body)
    await register({ ...body, work: '村主任', version: 1 }, id)
    const refused = await secretary.refusal(putMember, {
      params: memberParams('甲村党支部', id),
      body: { ...body, work: '会计', version: 1 },
    })
    expect(refused).toMatchObject({ status: 409, code: 'STALE_VERSION' })
    expect(await secretary.call(getMember, { params: memberParams('甲村党支部', id) })).toMatchObject({ work: '村主任', version: 2 })
    expect(await secretary.refusal(putMember, { params: memberParams('甲村党支部', id), body: { ...body, work: '会计' } })).toMatchObject({
      code: 'ID_TAKEN',
    })
    expect(
      await secretary.refusal(putMember, { params: memberParams('甲村党支部', randomUUID()), body: memberInput({ version: 1 }) }),
    ).toMatchObject({ code: 'NOT_FOUND' })
  })

  test('an invalid identity number is explained; its birth date may differ from the declared one', async () => {
    const refuse = (identityNumber: string) =>
      secretary.refusal(putMember, { params: memberParams('甲村党支部', randomUUID()), body: memberInput({ identityNumber }) })
    expect(await refuse('530000190001010003')).toMatchObject({
      status: 400,
      code: 'IDENTITY_NUMBER_INVALID',
      fields: [{ path: 'body.identityNumber' }],
    })
    expect((await refuse('530628190002290025')).detail).toContain('1900-02-29')
    expect((await refuse('53062819000229002')).detail).toContain('17位')
    for (const identityNumber of ['530000190001010002', '530000190001010010'])
      await register(memberInput({ identityNumber, bornOn: '1990-01-01' }))
  })

  test('an identity number registered in another county is rejected without revealing its owner', async () => {
    const body = memberInput()
    await register(body)
    const refused = await otherSecretary.refusal(putMember, {
      params: memberParams('丙村党支部', randomUUID()),
      body: { ...body, name: '另一人' },
    })
    expect(refused).toMatchObject({ status: 409, code: 'IDENTITY_NUMBER_TAKEN', fields: [{ path: 'body.identityNumber' }] })
    expect(JSON.stringify(refused)).not.toContain('甲村')
  })

  test('when two counties register the same identity number concurrently, one is rejected', async () => {
    const body = memberInput()
    const answers = await Promise.all([
      secretary.ask(putMember, { params: memberParams('甲村党支部', randomUUID()), body }),
      otherSecretary.ask(putMember, { params: memberParams('丙村党支部', randomUUID()), body }),
    ])
    expect(answers.map((answer) => answer.status).toSorted((a, b) => a - b)).toEqual([200, 409])
  })

  test('a member ID used in another county is rejected', async () => {
    const id = await register(memberInput())
    expect(await otherSecretary.refusal(putMember, { params: memberParams('丙村党支部', id), body: memberInput() })).toMatchObject({
      code: 'ID_TAKEN',
    })
  })

  test.each([
    [{ bornOn: '2199-01-01' }, ['body.bornOn', 'body.joinedOn']],
    [{ joinedOn: '1980-01-01' }, ['body.joinedOn']],
    [{ joinedOn: null }, ['body.joinedOn']],
    [{ fullMemberOn: null }, ['body.fullMemberOn']],
    [{ fullMemberOn: '2011-01-01' }, ['body.fullMemberOn']],
    [{ stage: 'PROBATIONARY' as const }, ['body.fullMemberOn']],
    [{ lostContactSince: '2026-01-01' }, ['body.lostContactSince']],
    [{ contact: 'LOST_CONTACT' as const }, ['body.lostContactSince']],
  ])('inconsistent dates are reported by field: %j', async (more, paths) => {
    const refused = await secretary.refusal(putMember, { params: memberParams('甲村党支部', randomUUID()), body: memberInput(more) })
    expect(refused).toMatchObject({ status: 400, code: 'DATES_DISAGREE' })
    expect(refused.fields.map((field) => field.path)).toEqual(paths)
  })

  test('members cannot be registered at a committee, or in a group outside the branch', async () => {
    const admin = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    const params = { organisationId: testApp.node('甲镇党委').id, memberId: randomUUID() }
    expect(await admin.refusal(putMember, { params, body: memberInput() })).toMatchObject({ status: 409, code: 'KIND_NOT_APPLICABLE' })
    const refused = await secretary.refusal(putMember, {
      params: memberParams('甲村党支部', randomUUID()),
      body: memberInput({ groupId: testApp.node('乙村党支部').id }),
    })
    expect(refused).toMatchObject({ code: 'INVALID', fields: [{ path: 'body.groupId' }] })
  })

  test('probationary members, non-members and members with suspended rights are not counted as voters', async () => {
    const before = await totals('甲村党支部', secretary)
    await register(memberInput({ stage: 'PROBATIONARY', fullMemberOn: null }))
    await register(memberInput({ membership: 'SUSPENDED' }))
    await register(memberInput({ stage: 'ACTIVIST', membership: 'NONE', joinedOn: null, fullMemberOn: null }))
    const suspended = await register(memberInput())
    await testApp.inside((ctx) =>
      ctx.query(sql`update members.member set rights_suspended_until = platform.today() + 30 where id = ${suspended}`),
    )
    await register(memberInput({ name: '重新计数' }))
    expect(await totals('甲村党支部', secretary)).toEqual({ total: before.total + 3, full: before.full + 2, counts: before.counts + 1 })
    expect(await secretary.call(getMember, { params: memberParams('甲村党支部', suspended) })).toMatchObject({ counts: false })
  })
})

describe('searching', () => {
  test('matches a prefix of the name, pinyin or initials; paging returns each member once in every order', async () => {
    const branch = testApp.node('乙村党支部')
    const ids = await testApp.addMembers(branch, 25)
    const reader = await testApp.signIn('RECORDER', branch)
    for (const sort of ['name', '-name', 'joinedOn', '-joinedOn'] as const) {
      const seen: string[] = []
      let cursor: string | undefined
      do {
        const page = await reader.call(listMembers, { params: { organisationId: branch.id }, query: { sort, limit: 10, cursor } })
        expect(page.total).toBe(25)
        seen.push(...page.items.map((member) => member.id))
        cursor = page.next ?? undefined
      } while (cursor !== undefined)
      expect(seen.toSorted()).toEqual(ids.toSorted())
    }
    const found = async (q: string) => (await reader.call(listMembers, { params: { organisationId: branch.id }, query: { q } })).total
    expect(await found('杨')).toBe(await found('yang'))
    expect(await found('zjg')).toBeGreaterThan(0)
    expect(await found('%')).toBe(0)
    for (const cursor of ['x', Buffer.from('a\0~b').toString('base64url'), Buffer.from('zhang~1').toString('base64url')]) {
      const refused = await reader.refusal(listMembers, { params: { organisationId: branch.id }, query: { cursor } })
      expect(refused).toMatchObject({ status: 400, fields: [{ path: 'query.cursor' }] })
    }
  })

  test('a name is found by another reading, and members without a joining date come last in both directions', async () => {
    const activist = { stage: 'ACTIVIST', membership: 'NONE', joinedOn: null, fullMemberOn: null } as const
    for (const more of [
      { name: '尉乐甲', ...activist },
      { name: '尉乐丙' },
      { name: '尉乐丁', joinedOn: '2011-07-01' },
      { name: '尉乐乙', ...activist },
    ])
      await register(memberInput(more))
    const read = async (query: object): Promise<(string | null)[][]> => {
      const params = { organisationId: testApp.node('甲村党支部').id }
      const { items, next } = await secretary.call(listMembers, { params, query: { q: 'yuyue', limit: 1, ...query } })
      return [...items.map(({ name, joinedOn }) => [name, joinedOn]), ...(next === null ? [] : await read({ ...query, cursor: next }))]
    }
    expect((await read({ sort: '-name' })).map(([name]) => name)).toEqual(['尉乐乙', '尉乐甲', '尉乐丁', '尉乐丙'])
    expect(await read({ q: 'yyj' })).toEqual([['尉乐甲', null]])
    expect((await read({ sort: 'joinedOn' })).map(([, day]) => day)).toEqual(['2011-07-01', '2012-07-01', null, null])
    expect((await read({ sort: '-joinedOn' })).map(([, day]) => day)).toEqual(['2012-07-01', '2011-07-01', null, null])
  })

  test('matches of the initials and of the pinyin are each listed once, in pinyin order', async () => {
    const names = ['沙海', '施红', '司华', '孙辉']
    for (const name of [...names, '孙明']) await register(memberInput({ name }))
    const found = async (q: string) => {
      const { items, total } = await secretary.call(listMembers, {
        params: { organisationId: testApp.node('甲村党支部').id },
        query: { q },
      })
      expect(total).toBe(items.length)
      return items.map(({ name }) => name)
    }
    expect(await found('sh')).toEqual(names)
    expect(await found('sm')).toEqual(['孙明'])
    expect(await found('S')).toEqual([...names, '孙明'])
    await register(memberInput({ name: '桑虎' }))
    expect(await found('sh')).toEqual(['桑虎', ...names])
  })

  test('a search finds the same member from every level above, also by initials with Latin letters', async () => {
    await register(memberInput({ name: '艾力Umar' }))
    const reader = await testApp.signIn('ORG_DEPARTMENT', '省委')
    const found = async (at: string, q: string) => {
      const { items, total } = await reader.call(listMembers, { params: { organisationId: testApp.node(at).id }, query: { q } })
      return [total, ...items.map(({ name }) => name)]
    }
    for (const q of ['艾力', 'ailiu', 'alu']) {
      for (const at of ['省委', '甲县委', '甲镇党委', '甲村党支部']) expect(await found(at, q), `${at} ${q}`).toEqual([1, '艾力Umar'])
      for (const at of ['乙县委', '乙镇党委', '乙村党支部']) expect(await found(at, q), `${at} ${q}`).toEqual([0])
    }
  })

  // For example, the surname 曾 is read "zeng", not "ceng".
  test('uses surname readings for pinyin and ignores dots in names', async () => {
    for (const name of ['曾志强', '单晓梅', '仇大山', '解小平', '吕女英', '阿卜杜热合曼·买买提依明']) await register(memberInput({ name }))
    const found = async (q: string) =>
      (await secretary.call(listMembers, { params: { organisationId: testApp.node('甲村党支部').id }, query: { q } })).items.map(
        ({ name }) => name,
      )
    for (const [q, name] of [
      ['zengzhi', '曾志强'],
      ['shanxiao', '单晓梅'],
      ['qiuda', '仇大山'],
      ['xxp', '解小平'],
      ['ｘｘｐ', '解小平'],
      ['lvnv', '吕女英'],
      ['Lü nü', '吕女英'],
      ['lyunv', '吕女英'],
      ['阿卜杜热合曼•买买', '阿卜杜热合曼·买买提依明'],
      ['阿卜杜热合曼买买提', '阿卜杜热合曼·买买提依明'],
      ['阿卜杜热合曼.', '阿卜杜热合曼·买买提依明'],
    ] as const)
      expect(await found(q), q).toEqual([name])
  })

  test("finds an exact identity or phone number, only in the caller's scope", async () => {
    const body = memberInput({ name: '刀玉香', phone: '19900000077' })
    const id = await register(body)
    const ids = async (by: Person, what: BodyIn<typeof findMember>) =>
      (await by.call(findMember, { body: what })).items.map((member) => member.id)
    expect(await ids(secretary, { identityNumber: body.identityNumber })).toEqual([id])
    expect(await ids(secretary, { phone: '19900000077' })).toEqual([id])
    expect(await ids(otherSecretary, { identityNumber: body.identityNumber })).toEqual([])
    expect(await secretary.refusal(findMember, { body: {} })).toMatchObject({ status: 400 })
  })

  test('matches a name that starts with a Latin letter, by prefix only', async () => {
    const id = await register(memberInput({ name: 'K·古丽', phone: '19900000078' }))
    const found = async (q: string) =>
      (await secretary.call(listMembers, { params: { organisationId: testApp.node('甲村党支部').id }, query: { q } })).items.map(
        (member) => member.id,
      )
    expect(await found('K·古')).toEqual([id])
    expect(await found('古丽')).toEqual([])
  })

  test('always uses a custom query plan for a branch, because a generic plan would scan the province', async () => {
    const ask = () => secretary.call(listMembers, { params: { organisationId: testApp.node('甲村党支部').id } })
    for (let n = 0; n < 10; n += 1) await ask()
    const { pool } = testApp.app
    const clients = await Promise.all(Array.from({ length: pool.load().idle }, () => pool.connect()))
    const plans = { custom: 0, generic: 0 }
    for (const client of clients) {
      const { rows } = await client.query<{ custom: number; generic: number }>(`
        select custom_plans::int as custom, generic_plans::int as generic from pg_prepared_statements
        where statement like '%members.member m where%order by%limit%'`)
      for (const { custom, generic } of rows) {
        plans.custom += custom
        plans.generic += generic
      }
      client.release()
    }
    expect(plans.custom).toBeGreaterThanOrEqual(10)
    expect(plans.generic).toBe(0)
  })

  test('a member of another branch returns 404 with either organisation ID in the URL', async () => {
    const id = await register(memberInput())
    for (const branch of ['甲村党支部', '丙村党支部']) {
      expect(await otherSecretary.refusal(getMember, { params: memberParams(branch, id) })).toMatchObject({ status: 404 })
    }
    expect(await otherSecretary.refusal(revealIdentity, { params: memberParams('丙村党支部', id), purpose: '核对' })).toMatchObject({
      status: 404,
    })
  })

  test("row-level security shows no rows without a scope, and only the scope's rows with one", async () => {
    const pool = openPool(testApp.url, 'app', 1)
    try {
      const counted = sql<{ n: number; paths: string[] }>`select count(*)::int as n, array_agg(distinct path) as paths from members.member`
      expect(await transact(pool, (ctx) => ctx.get(counted))).toMatchObject({ n: 0 })
      const node = testApp.node('丙村党支部')
      const post = { id: randomUUID(), role: 'BRANCH_SECRETARY' as const, node, from: '2020-01-01', until: null }
      const seen = () => transact(pool, (ctx) => ctx.get(counted), { caller: { account: null, post, purpose: null, language: 'zh' } })
      // Other tests in this file may have registered members here.
      const { n } = await seen()
      await testApp.addMembers(node, 2)
      expect(await seen()).toEqual({ n: n + 2, paths: [node.path] })
    } finally {
      await pool.end()
    }
  })
})

describe('reading personal data', () => {
  // Exporting more than 1,000 rows needs two people, and paging must not bypass that.
  test('reading many pages is rate-limited; rereading a page does not count', async () => {
    await testApp.addMembers('丙村党支部', 200)
    const reader = await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委', { name: '勤快人' })
    const params = { organisationId: testApp.node('丙村党支部').id }
    const page = (n: number) =>
      reader.ask(listMembers, { params, query: { limit: 200, asOf: dayOf(new Date()), q: '', cursor: cursors[n] } })
    const cursors = Array.from({ length: 30 }, (_, n) => Buffer.from(`${'!'.repeat(n + 1)}~${randomUUID()}`).toString('base64url'))
    for (let n = 0; n < 30; n += 1) await page(0)
    const answers: number[] = []
    for (let n = 0; n < 30; n += 1) answers.push((await page(n)).status)
    expect([answers.indexOf(429), answers.at(-1), (await page(0)).status]).toEqual([25, 429, 200])
  })

  test('revealing a full number needs a purpose; the member sees the reader, post and purpose', async () => {
    const body = memberInput({ name: '盘文亮' })
    const id = await register(body)
    expect(await secretary.refusal(revealIdentity, { params: memberParams('甲村党支部', id) })).toMatchObject({ code: 'PURPOSE_NEEDED' })
    expect(await secretary.call(revealIdentity, { params: memberParams('甲村党支部', id), purpose: '办理边民证' })).toEqual({
      identityNumber: body.identityNumber,
      phone: body.phone,
    })
    // Revealing a phone number must not also return the identity number.
    const revealed = await secretary.call(revealPhone, { params: memberParams('甲村党支部', id), purpose: '打电话' })
    expect(revealed).toEqual({ phone: body.phone })
    const person = await testApp.signIn('MEMBER', '甲村党支部', { memberId: id, name: '盘文亮' })
    expect(await person.call(getMyMember)).toMatchObject({ id, name: '盘文亮' })
    const { items } = await person.call(listWhoLooked)
    expect(items.find((entry) => entry.operation === 'members.revealIdentity')).toMatchObject({
      actorName: '李阿普',
      post: '支部书记',
      purpose: '办理边民证',
      times: 1,
      operationName: revealIdentity.summary,
    })
    expect(items.find((entry) => entry.operation === 'members.revealPhone')).toMatchObject({ purpose: '打电话', times: 1 })
    expect(await person.refusal(getMember, { params: memberParams('甲村党支部', id) })).toMatchObject({ status: 403 })
  })
})

describe('affiliation', () => {
  test('members move with a merged branch, and past days keep the old affiliation', async () => {
    const into = testApp.node('乙村党支部')
    const department = await testApp.signIn('ORG_DEPARTMENT', '省委')
    const today = dayOf(new Date())
    const newBranch = randomUUID()
    const other = await testApp.signIn('ORG_DEPARTMENT', '省委')
    const decide = (organisationId: string, effectiveOn: string, change: BodyIn<typeof putChange>['change']) => {
      const params = { organisationId, changeId: randomUUID() }
      const body = { documentNo: '甲组〔2026〕1号', decidedOn: effectiveOn, effectiveOn, change }
      return withApproval(other, () => department.call(putChange, { params, body }))
    }
    await decide(testApp.node('甲镇党委').id, '2020-01-02', {
      kind: 'CREATE',
      newId: newBranch,
      parentId: testApp.node('甲镇党委').id,
      organisationKind: 'BRANCH',
      name: '甲镇丁村党支部',
      shortName: '丁村党支部',
      sector: 'RURAL',
    })
    const town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    const id = randomUUID()
    await town.call(putMember, { params: { organisationId: newBranch, memberId: id }, body: memberInput({ name: '罗家旺' }) })
    await testApp.inside((ctx) =>
      ctx.query(sql`update members.affiliation set valid_from = ${addMonths(today, -6)} where member_id = ${id}`),
    )
    await decide(newBranch, today, { kind: 'MERGE', into: into.id })
    await testApp.catchUp()
    const listed = async (organisationId: string, asOf?: string) =>
      (await town.call(listMembers, { params: { organisationId }, query: { asOf, limit: 200 } })).items.filter((member) => member.id === id)
    expect(await listed(into.id)).toMatchObject([{ organisationId: into.id }])
    expect(await listed(newBranch)).toEqual([])
    expect(await listed(newBranch, addDays(today, -10))).toMatchObject([{ organisationId: newBranch }])
    expect(await listed(into.id, addDays(today, -10))).toEqual([])
    expect(await listed(newBranch, addMonths(today, -7))).toEqual([])
    const open = await testApp.inside((ctx) =>
      ctx.query(
        sql<{
          organisationId: string
        }>`select organisation_id as "organisationId" from members.affiliation where member_id = ${id} and valid_to is null`,
      ),
    )
    expect(open).toEqual([{ organisationId: into.id }])
  })
})

test("committee seats accept only the organisation's members, and use their recorded names", async () => {
  const memberId = await register(memberInput({ name: '普秀兰' }))
  const [stranger = ''] = await testApp.addMembers('丙村党支部', 1)
  const town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  const today = dayOf(new Date())
  const seating = (who: string) => {
    const seat = { role: '书记' as const, memberId: who, name: '随便写的', from: today, until: null, source: 'ELECTED' as const }
    const term = { seq: 1, startOn: today, nominalEndOn: addMonths(today, 60), extendedTo: null, seats: [seat] }
    return {
      params: { organisationId: testApp.node('甲村党支部').id, changeId: randomUUID() },
      body: { documentNo: '甲党发〔2026〕9号', decidedOn: today, effectiveOn: today, change: { kind: 'TERM' as const, term } },
    }
  }
  expect(await town.refusal(putChange, seating(stranger))).toMatchObject({ code: 'CHANGE_NOT_POSSIBLE' })
  await town.call(putChange, seating(memberId))
  const { term } = await town.call(getOrganisation, { params: { organisationId: testApp.node('甲村党支部').id } })
  expect(term?.seats).toMatchObject([{ name: '普秀兰' }])
})
