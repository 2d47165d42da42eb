/** Follows a member of 甲村 who works in another county, from registration to the participation record shared by home, host and member. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import {
  getMyFloating,
  getRegistration,
  listFloating,
  putRegistration,
  registerMyself,
  takeIn,
  takeMyStep,
  takeStep,
} from '#contract/party-life/floating'
import { openToGuests } from '#contract/party-life/hosts'
import {
  answerDispute,
  disputeParticipation,
  getLedger,
  getMyLedger,
  getMyMonth,
  listParticipations,
} from '#contract/party-life/participations'
import { getLetter } from '#contract/portal/papers'
import { bindPass, putDoorCheck } from '#contract/party-life/passes'
import { getGathering, notifyGathering, putGathering } from '#contract/party-life/meetings'
import { getMember } from '#contract/directory/members'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { verify } from '#pass'
import { sql } from '#platform'
import { addDays, addMonths, formatDayWithYear } from '#rules'
import {
  daysAgo,
  assignToHostBranch,
  startHostGathering,
  bindPassToPhone,
  confirmHostGathering,
  passStepRequest,
  departureBody,
  issueTestPass,
  createFloatingScenario,
  registerDeparture,
  presentPass,
  type FloatingScenario,
  reportInAtHost,
  today,
  fetchTrustBundle,
} from '../../../test/drivers/floating.ts'
import { readPdf } from '../../../test/readers/pdf.ts'

let testApp: TestApp
let story: FloatingScenario

beforeAll(async () => {
  testApp = await createTestApp()
})
afterAll(() => testApp.close())
beforeEach(async () => {
  story = await createFloatingScenario(testApp)
})

const year = Number(today.slice(0, 4))

describe('the full lifecycle', () => {
  test('attendance at the host creates one row that member, home and host all see, and is credited at home @main', async () => {
    const { member, memberId, secretary, hostBranch, home, branch } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    const phone = await bindPassToPhone(member)
    await reportInAtHost(story, phone)
    await assignToHostBranch(story, registrationId)
    const gatheringId = await startHostGathering(story)
    const params = { organisationId: branch, gatheringId }
    // The guest is on the roster without a vote, even before the entry check.
    const roster = (await hostBranch.call(getGathering, { params })).roster
    expect(roster.find((row) => row.memberId === memberId)).toMatchObject({
      capacity: 'FLOW_IN',
      hasVote: false,
      expected: true,
      state: 'EXPECTED',
    })
    const check = await hostBranch.call(putDoorCheck, {
      params: { ...params, checkId: randomUUID() },
      body: { presented: await presentPass(phone), deviceAt: new Date().toISOString(), admitted: true },
    })
    expect(check).toMatchObject({ outcome: 'VALID', admitted: true, elsewhere: false })
    await confirmHostGathering(story, gatheringId)
    await testApp.catchUp()
    const rows = await Promise.all([
      secretary.call(listParticipations, { params: { organisationId: home }, query: { memberId } }),
      hostBranch.call(listParticipations, { params: { organisationId: branch }, query: { memberId } }),
      member.call(getMyLedger, { params: { year } }).then(({ participations: items }) => ({ items })),
    ])
    expect(rows[0].items).toHaveLength(1)
    expect(rows[0].items[0]).toMatchObject({
      gatheringId,
      attendance: 'PRESENT',
      kinds: ['THEME_DAY'],
      hostName: '丙村党支部',
      homeName: '甲村党支部',
    })
    expect(rows[1]).toEqual(rows[0])
    expect(rows[2].items).toEqual(rows[0].items)
    const { credits } = await member.call(getMyLedger, { params: { year } })
    expect(credits.find(({ kind, period }) => kind === 'THEME_DAY' && period === today.slice(0, 7))).toMatchObject({
      credit: 'MET_AT_HOST',
    })
    const ledgers = await Promise.all([
      secretary.call(getLedger, { params: { organisationId: home, registrationId, year } }),
      hostBranch.call(getLedger, { params: { organisationId: branch, registrationId, year } }),
      member.call(getMyLedger, { params: { year } }),
    ])
    expect(ledgers[1]).toEqual({ ...ledgers[0], draft: '' })
    expect(ledgers[2]).toEqual(ledgers[0])
    const registration = await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })
    expect(registration).toMatchObject({ state: 'PARTICIPATING', pass: { state: 'ACTIVE', coSignedByName: '乙镇党委' } })
  })

  test('a hosted member is excused from home meetings, and their file shows the destination', async () => {
    const { member, memberId, secretary, home } = story
    const registrationId = await registerDeparture(story, memberId)
    await testApp.catchUp()
    const file = await secretary.call(getMember, { params: { organisationId: home, memberId } })
    expect(file).toMatchObject({ mobility: 'FLOW_OUT' })
    expect(file.flowDestination).toContain('某某工地')
    await issueTestPass(testApp, story, registrationId)
    await reportInAtHost(story, await bindPassToPhone(member))
    const params = { organisationId: home, gatheringId: randomUUID() }
    const segments = [{ id: randomUUID(), kind: 'GENERAL_MEETING' as const }]
    await secretary.call(putGathering, {
      params,
      body: { title: '党员大会', segments, mode: 'ONSITE', plannedStart: new Date().toISOString() },
    })
    const { roster } = await secretary.call(notifyGathering, { params })
    expect(roster.find((row) => row.memberId === memberId)).toMatchObject({ state: 'EXCUSED_LONG_TERM', leaveReason: 'FLOATING' })
    await secretary.call(takeStep, {
      params: { organisationId: home, registrationId, stepId: randomUUID() },
      body: { action: 'RETURN', on: today, note: '查验' },
    })
    await testApp.catchUp()
    expect(await secretary.call(getMember, { params: { organisationId: home, memberId } })).toMatchObject({
      mobility: 'RESIDENT',
      flowDestination: '',
    })
  })
})

test("the month lists the host's gathering before the member is on its roster", async () => {
  const { member, memberId, hostBranch, branch } = story
  const registrationId = await registerDeparture(story, memberId)
  await issueTestPass(testApp, story, registrationId)
  await reportInAtHost(story, await bindPassToPhone(member))
  await assignToHostBranch(story, registrationId)
  // As in Kunming, the host committee is above the branch's county.
  await testApp.inside((ctx) => ctx.query(sql`update floating.registration set host_county = '530100' where id = ${registrationId}`))
  const [gatheringId, day] = [randomUUID(), addDays(today, 1)]
  await hostBranch.call(putGathering, {
    params: { organisationId: branch, gatheringId },
    body: { title: '主题党日', segments: [{ id: randomUUID(), kind: 'THEME_DAY' }], mode: 'ONSITE', plannedStart: `${day}T19:30:00+08:00` },
  })
  const { items } = await member.call(getMyMonth, { params: { month: day.slice(0, 7) } })
  expect(items.filter((item) => item.gatheringId === gatheringId)).toMatchObject([{ side: 'HOST' }])
})

test('opening or closing an unknown gathering to guests fails with NOT_FOUND', async () => {
  const { secretary, home } = story
  for (const open of [true, false]) {
    const params = { organisationId: home, gatheringId: randomUUID() }
    expect((await secretary.refusal(openToGuests, { params, body: { open } })).code).toBe('NOT_FOUND')
  }
})

describe('registering', () => {
  test('a second open registration is rejected, and repeating the first changes nothing', async () => {
    const { memberId, secretary, member, home } = story
    const registrationId = await registerDeparture(story, memberId)
    const again = await secretary.call(putRegistration, { params: { organisationId: home, registrationId }, body: departureBody(memberId) })
    expect(again.version).toBe(1)
    const refusal = await secretary.refusal(putRegistration, {
      params: { organisationId: home, registrationId: randomUUID() },
      body: departureBody(memberId, { reason: 'STUDY' }),
    })
    expect(refusal.code).toBe('ALREADY_OUT')
    const { memberId: _member, ...own } = departureBody(memberId)
    expect((await member.refusal(registerMyself, { params: { registrationId: randomUUID() }, body: own })).code).toBe('ALREADY_OUT')
  })

  test('advises a letter for a short absence, a transfer for a fixed place, and a branch for three who leave together', async () => {
    const { secretary, home } = story
    const ids = await testApp.addMembers('甲村党支部', 3)
    const short = await registerDeparture(story, story.memberId, {
      expectedBackOn: addMonths(daysAgo(40), 3),
      destination: { areaCode: '530302', fixed: false },
    })
    const adviceOf = async (registrationId: string) =>
      (await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })).advice.map(({ ruleId }) => ruleId)
    expect(await adviceOf(short)).toEqual(['FLOW-CERTIFICATE'])
    const all = []
    for (const id of ids) all.push(await registerDeparture(story, id, { destination: { areaCode: '530402', fixed: true } }))
    expect(await adviceOf(all[0] ?? '')).toEqual(['FLOW-TRANSFER', 'FLOW-GROUP'])
  })

  test("a member's own registration appears in the secretary's list", async () => {
    const { member, memberId, secretary, home } = story
    const { memberId: _own, ...body } = departureBody(memberId)
    const registrationId = randomUUID()
    const mine = await member.call(registerMyself, { params: { registrationId }, body })
    expect(mine.registration).toMatchObject({ id: registrationId, state: 'REGISTERED_OUT', may: ['REPORT_OUTSIDE', 'REPORT_BACK'] })
    const { items, counts } = await secretary.call(listFloating, { params: { organisationId: home }, query: { side: 'OUT', q: '' } })
    expect(items.some(({ id }) => id === registrationId)).toBe(true)
    expect(counts.REGISTERED_OUT).toBeGreaterThan(0)
  })
})

describe('the pass', () => {
  test('and its copies become invalid when a new pass is issued', async () => {
    const { member, memberId } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    const old = await bindPassToPhone(member)
    expect((await verify(await presentPass(old), await fetchTrustBundle(testApp), new Date())).outcome).toBe('VALID')
    await issueTestPass(testApp, story, registrationId)
    expect((await verify(await presentPass(old), await fetchTrustBundle(testApp), new Date())).outcome).toBe('REVOKED')
    const fresh = await bindPassToPhone(member)
    expect((await verify(await presentPass(fresh), await fetchTrustBundle(testApp), new Date())).outcome).toBe('VALID')
  })

  test('has its suspension, resumption and revocation published in the status list', async () => {
    const { member, memberId, committee } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    const phone = await bindPassToPhone(member)
    const outcome = async () => (await verify(await presentPass(phone), await fetchTrustBundle(testApp), new Date())).outcome
    await committee.call(takeStep, passStepRequest(testApp, registrationId, 'SUSPEND'))
    expect(await outcome()).toBe('SUSPENDED')
    await committee.call(takeStep, passStepRequest(testApp, registrationId, 'RESUME'))
    expect(await outcome()).toBe('VALID')
    await committee.call(takeStep, passStepRequest(testApp, registrationId, 'REVOKE'))
    expect(await outcome()).toBe('REVOKED')
    expect(
      (
        await member.refusal(bindPass, {
          params: { copyId: randomUUID() },
          body: { kty: 'EC', crv: 'P-256', x: 'A'.repeat(43), y: 'A'.repeat(43) },
        })
      ).code,
    ).toBe('WRONG_STATE')
  })

  test('cannot be issued by a committee that has no issuer key', async () => {
    const { memberId } = story
    const registrationId = await registerDeparture(story, memberId)
    const wrong = await testApp.signIn('COMMITTEE_ADMIN', '甲县委')
    const refusal = await wrong.refusal(takeStep, {
      params: { organisationId: testApp.node('甲县委').id, registrationId, stepId: randomUUID() },
      body: { action: 'ISSUE', on: today },
    })
    expect(refusal.code).toBe('ISSUER_KEY_NEEDED')
  })
})

describe('at the host', () => {
  test('a member can report in by pass number, but not with an unknown or revoked pass', async () => {
    const { memberId, committee, hostCommittee, host, secretary, home } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    const { pass } = await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })
    const arrive = (presented: string) =>
      ({ params: { organisationId: host, stepId: randomUUID() }, body: { presented, on: today } }) as const
    expect((await hostCommittee.refusal(takeIn, arrive('530000-0000-0000'))).code).toBe('PASS_REFUSED')
    expect((await hostCommittee.refusal(takeIn, arrive('https://example.com'))).code).toBe('PASS_REFUSED')
    const done = await hostCommittee.call(takeIn, arrive(pass?.number ?? ''))
    expect(done).toMatchObject({ state: 'REPORTED_IN', hostId: host, may: expect.arrayContaining(['ASSIGN', 'MOVE', 'CONTACT']) })
    await committee.call(takeStep, passStepRequest(testApp, registrationId, 'REVOKE'))
    expect((await hostCommittee.refusal(takeIn, arrive(pass?.number ?? ''))).code).toBe('PASS_REFUSED')
  })

  test('after the host records a move, home can still read the registration and the host cannot', async () => {
    const { member, memberId, hostCommittee, host, secretary, home } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    await reportInAtHost(story, await bindPassToPhone(member))
    await assignToHostBranch(story, registrationId)
    const moved = await hostCommittee.call(takeStep, {
      params: { organisationId: host, registrationId, stepId: randomUUID() },
      body: { action: 'MOVE', on: today, destination: { areaCode: '530302', place: '另一个工地', unit: '', fixed: false } },
    })
    expect(moved).toMatchObject({ state: 'MOVED', hostId: null })
    expect((await hostCommittee.refusal(getRegistration, { params: { organisationId: host, registrationId } })).status).toBe(404)
    const atHome = await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })
    expect(atHome).toMatchObject({ state: 'MOVED', destination: { place: '另一个工地' }, hostId: null, branchId: null })
    expect(atHome.entries.map(({ action }) => action)).toEqual(expect.arrayContaining(['MOVE', 'ASSIGN', 'REPORT_IN', 'ISSUE']))
    // The deadline to report in at the next place must start, although the host can no longer see the registration.
    await testApp.catchUp()
    const due = await secretary.call(listFloating, { params: { organisationId: home }, query: { clock: 'FLOW-ARRIVE' } })
    expect(due.items.map(({ id }) => id)).toContain(registrationId)
  })

  test('the member holds a guest post at the host branch until they move away', async () => {
    const { member, memberId, branch } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    await reportInAtHost(story, await bindPassToPhone(member))
    await assignToHostBranch(story, registrationId)
    const posts = await testApp.inside((ctx) => testApp.app.services.identity.posts(ctx, member.accountId))
    expect(posts.map(({ role, node }) => [role, node.id])).toContainEqual(['GUEST', branch])
    await member.call(takeMyStep, {
      params: { registrationId, stepId: randomUUID() },
      body: { action: 'MOVE', on: today, destination: { areaCode: '530302', place: '', unit: '', fixed: false } },
    })
    const after = await testApp.inside((ctx) => testApp.app.services.identity.posts(ctx, member.accountId))
    expect(after.map(({ role }) => role)).not.toContain('GUEST')
    expect((await member.call(getMyFloating)).registration).toMatchObject({ state: 'MOVED' })
  })

  test('an admitted guest takes part whatever the verification result, even after the record is confirmed', async () => {
    const { member, memberId, hostBranch, hostRecorder, branch, secretary, home } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    const phone = await bindPassToPhone(member)
    const gatheringId = await startHostGathering(story)
    // Admitting a copy without holder proof is a manual decision, so the person who does it cannot confirm the record.
    const check = (presented: string, admitted: boolean) =>
      hostRecorder.call(putDoorCheck, {
        params: { organisationId: branch, gatheringId, checkId: randomUUID() },
        body: { presented, deviceAt: new Date().toISOString(), admitted, note: '本人在场' },
      })
    expect(await check('https://example.com/other', false)).toMatchObject({ outcome: 'OTHER_CODE', admitted: false })
    expect(await check(phone.text, true)).toMatchObject({ outcome: 'COPY', admitted: true })
    const { roster } = await hostBranch.call(getGathering, { params: { organisationId: branch, gatheringId } })
    expect(roster.find((row) => row.memberId === memberId)).toMatchObject({
      capacity: 'FLOW_IN',
      expected: false,
      hasVote: false,
      state: 'PRESENT_ONSITE',
    })
    await confirmHostGathering(story, gatheringId)
    const other = await startHostGathering(story)
    await confirmHostGathering(story, other)
    // The phone used at the door comes back online only after confirmation.
    await hostBranch.call(putDoorCheck, {
      params: { organisationId: branch, gatheringId: other, checkId: randomUUID() },
      body: {
        presented: await presentPass(phone, new Date(Date.now() - 600_000)),
        deviceAt: new Date(Date.now() - 600_000).toISOString(),
        admitted: true,
      },
    })
    await testApp.catchUp()
    const { items } = await secretary.call(listParticipations, { params: { organisationId: home }, query: { memberId } })
    expect(items).toHaveLength(2)
    expect(items.map((item) => item.gatheringId)).toEqual(expect.arrayContaining([gatheringId, other]))
  })

  test('turning a visitor away from an unknown gathering returns 404', async () => {
    const answer = await story.hostBranch.ask(putDoorCheck, {
      params: { organisationId: story.branch, gatheringId: randomUUID(), checkId: randomUUID() },
      body: { presented: '介绍信', name: '韦昌盛', deviceAt: new Date().toISOString(), admitted: false },
    })
    expect(answer).toMatchObject({ status: 404, body: { code: 'NOT_FOUND' } })
  })

  test('an entry check looks up a typed number, and admits an unidentified visitor by name as an observer', async () => {
    const { memberId, hostRecorder, hostBranch, branch, secretary, home } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    const { pass } = await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })
    const gatheringId = await startHostGathering(story)
    const check = (presented: string, name: string) =>
      hostRecorder.ask(putDoorCheck, {
        params: { organisationId: branch, gatheringId, checkId: randomUUID() },
        body: { presented, name, deviceAt: new Date().toISOString(), admitted: true },
      })
    expect((await check(pass?.number ?? '', '')).status).toBe(200)
    expect((await check('介绍信', '')).body).toMatchObject({ code: 'NAME_NEEDED', fields: [{ path: 'body.name' }] })
    expect((await check('介绍信', '韦昌盛')).status).toBe(200)
    const { roster } = await hostBranch.call(getGathering, { params: { organisationId: branch, gatheringId } })
    expect(roster.find((row) => row.memberId === memberId)).toMatchObject({ capacity: 'FLOW_IN', state: 'PRESENT_ONSITE' })
    expect(roster.find((row) => row.name === '韦昌盛')).toMatchObject({ capacity: 'OBSERVER', state: 'PRESENT_ONSITE' })
  })

  test('a guest admitted by letter number gets a participation record at home', async () => {
    const { memberId, hostRecorder, hostCommittee, host, branch, secretary, home } = story
    const registrationId = await registerDeparture(story, memberId, { outOn: today, expectedBackOn: addDays(today, 20) })
    const params = { organisationId: home, registrationId }
    await secretary.call(takeStep, { params: { ...params, stepId: randomUUID() }, body: { action: 'CERTIFY', on: today } })
    const letter = await secretary.ask(getLetter, { params })
    const [presented = ''] = /Z\d{6}-\d{4}-\d{4}/.exec(readPdf(letter.body as Buffer).text) ?? []
    const gatheringId = await startHostGathering(story)
    const check = await hostRecorder.call(putDoorCheck, {
      params: { organisationId: branch, gatheringId, checkId: randomUUID() },
      body: { presented: presented.toLowerCase(), deviceAt: new Date().toISOString(), admitted: true },
    })
    expect(check.sentence.zh).toContain('证明信')
    const arrival = { params: { organisationId: host, stepId: randomUUID() }, body: { presented, on: today } }
    expect(await hostCommittee.refusal(takeIn, arrival), 'joining the host requires a pass').toMatchObject({ code: 'WRONG_STATE' })
    await confirmHostGathering(story, gatheringId)
    await testApp.catchUp()
    const { items } = await secretary.call(listParticipations, { params: { organisationId: home }, query: { memberId } })
    expect(items).toMatchObject([{ gatheringId, attendance: 'PRESENT' }])
  })

  test('a typed number must match the name, is flagged when used in two places, and counts as a member at home', async () => {
    const { memberId, hostRecorder, hostBranch, branch, secretary, home } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    const { pass, name } = await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })
    const presented = pass?.number ?? ''
    const check = (person: Person, organisationId: string, gatheringId: string, said: string) =>
      person.ask(putDoorCheck, {
        params: { organisationId, gatheringId, checkId: randomUUID() },
        body: { presented, name: said, deviceAt: new Date().toISOString(), admitted: true },
      })
    const gatheringId = await startHostGathering(story)
    expect((await check(hostRecorder, branch, gatheringId, '韦昌盛')).body).toMatchObject({ code: 'NAME_NEEDED' })
    const { roster: before } = await hostBranch.call(getGathering, { params: { organisationId: branch, gatheringId } })
    expect(before.map((row) => row.memberId)).not.toContain(memberId)
    expect((await check(hostRecorder, branch, gatheringId, name)).body).toMatchObject({ elsewhere: false })
    const atHome = await startHostGathering({ ...story, hostBranch: secretary, branch: home })
    expect((await check(secretary, home, atHome, name)).body).toMatchObject({ elsewhere: true })
    const { roster } = await secretary.call(getGathering, { params: { organisationId: home, gatheringId: atHome } })
    expect(roster.find((row) => row.memberId === memberId)).toMatchObject({ capacity: 'MEMBER', state: 'PRESENT_ONSITE' })
  })

  test('a typed number reports an expired, suspended or revoked pass', async () => {
    const { memberId, committee, hostBranch, hostCommittee, branch, host, secretary, home } = story
    const registrationId = await registerDeparture(story, memberId)
    const passId = await issueTestPass(testApp, story, registrationId)
    const { pass } = await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })
    const presented = pass?.number ?? ''
    const gatheringId = await startHostGathering(story)
    const said = async (deviceAt = new Date()) => {
      const params = { organisationId: branch, gatheringId, checkId: randomUUID() }
      const check = await hostBranch.call(putDoorCheck, { params, body: { presented, deviceAt: deviceAt.toISOString(), admitted: false } })
      return check.sentence.zh
    }
    const set = (action: 'SUSPEND' | 'RESUME' | 'REVOKE') => committee.call(takeStep, passStepRequest(testApp, registrationId, action))
    const until = (day: string) =>
      testApp.inside((ctx) =>
        ctx.query(sql`update floating.pass set issued_on = ${daysAgo(60)}, valid_until = ${day} where id = ${passId}`),
      )
    expect(await said()).toContain('按证号查得')
    await until(daysAgo(1))
    expect(await said()).toContain('已到期')
    expect(await said(new Date(Date.now() - 86_400_000)), 'on its last day').toContain('按证号查得')
    const arrival = { params: { organisationId: host, stepId: randomUUID() }, body: { presented, on: today } }
    expect(await hostCommittee.refusal(takeIn, arrival)).toMatchObject({ code: 'PASS_REFUSED' })
    await until(today)
    await set('SUSPEND')
    expect(await said()).toContain('已暂停')
    await set('RESUME')
    await set('REVOKE')
    expect(await said()).toContain('已收回')
  })

  test("the host's answer to a dispute is visible to member, home and host", async () => {
    const { member, memberId, hostBranch, branch, secretary, home } = story
    const registrationId = await registerDeparture(story, memberId)
    await issueTestPass(testApp, story, registrationId)
    await reportInAtHost(story, await bindPassToPhone(member))
    await assignToHostBranch(story, registrationId)
    await confirmHostGathering(story, await startHostGathering(story))
    await testApp.catchUp()
    const { participations } = await member.call(getMyLedger, { params: { year } })
    const [row] = participations
    expect(row).toMatchObject({ attendance: 'ABSENT' })
    const participationId = row?.id ?? ''
    await member.call(disputeParticipation, { params: { participationId }, body: { text: '我在场，手机没电了' } })
    expect(
      (
        await secretary.refusal(answerDispute, {
          params: { organisationId: home, participationId },
          body: { outcome: 'STANDS', text: '不' },
        })
      ).code,
    ).toBe('NOT_YOURS')
    const answered = await hostBranch.call(answerDispute, {
      params: { organisationId: branch, participationId },
      body: { outcome: 'CORRECTED', attendance: 'PRESENT', text: '核对签到照片，确实在场' },
    })
    expect(answered).toMatchObject({ attendance: 'PRESENT', dispute: { text: '我在场，手机没电了', answer: { outcome: 'CORRECTED' } } })
    const seen = await Promise.all([
      secretary.call(listParticipations, { params: { organisationId: home }, query: { memberId } }),
      member.call(getMyLedger, { params: { year } }).then(({ participations: items }) => ({ items })),
    ])
    expect(seen[0].items).toEqual([answered])
    expect(seen[1].items).toEqual([answered])
    // The correction must also update the registration's state and deadlines.
    await testApp.catchUp()
    const { state, clocks } = await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })
    expect(state).toBe('PARTICIPATING')
    expect(clocks.find(({ ruleId }) => ruleId === 'FLOW-RADAR')?.sentence.zh).toContain(`最近参加日期：${formatDayWithYear(today).zh}`)
  })
})
