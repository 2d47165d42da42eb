/** Transfers of a member between branches, and their effects on records, counts, rosters, posts and seats. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { me } from '#contract/portal/identity'
import { getGathering, notifyGathering, putGathering } from '#contract/party-life/meetings'
import { getMember, getMyMember, listMembers, putMember, transferMember } from '#contract/directory/members'
import { listNotifications } from '#contract/portal/notifications'
import { getOrganisation, putChange } from '#contract/directory/organisations'
import { listPosts } from '#contract/portal/posts'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { rosterOf } from '#modules/directory/members'
import { sql } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import { createTestGroup } from '../../../test/fixtures/group.ts'
import { memberBody, registerMembers } from '../../../test/drivers/membership.ts'

let testApp: TestApp
let town: Person
let people: string[]
const today = dayOf(new Date())
const [old, next] = ['甲村党支部', '乙村党支部']

beforeAll(async () => {
  testApp = await createTestApp()
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' })
  people = await testApp.addMembers(old, 7)
  await testApp.addMembers(next, 3)
})
afterAll(() => testApp.close())

const id = (name: string) => testApp.node(name).id
const transferRequest = (memberId: string, branch: string, since = today) => ({
  params: { organisationId: id('甲镇党委'), memberId },
  body: { branchId: id(branch), since },
})
const notificationTitles = async (person: Person) => (await person.call(listNotifications)).items.map(({ title }) => title.zh)
const memberCount = async (branch: string) => (await town.call(listMembers, { params: { organisationId: id(branch) } })).total

/** Registers who leads a branch. */
const setSecretary = (branch: string, memberId: string) =>
  town.call(putChange, {
    params: { organisationId: id(branch), changeId: randomUUID() },
    body: {
      documentNo: '甲党发〔2026〕7号',
      decidedOn: addDays(today, -30),
      effectiveOn: addDays(today, -30),
      change: {
        kind: 'TERM',
        term: {
          seq: 1,
          startOn: addDays(today, -30),
          nominalEndOn: addMonths(today, 60),
          extendedTo: null,
          seats: [{ role: '书记', memberId, name: '-', from: addDays(today, -30), until: null, source: 'ELECTED' }],
        },
      },
    },
  })

describe('transfer to another branch', () => {
  test('by the common superior updates the record, counts, rosters and posts, and notifies both branches', async () => {
    const [memberId = ''] = people
    const member = await testApp.signIn('MEMBER', old, { memberId, name: '白世志' })
    const [oldSecretary, newSecretary] = [await testApp.signIn('BRANCH_SECRETARY', old), await testApp.signIn('BRANCH_SECRETARY', next)]
    const gatherings = { [old]: randomUUID(), [next]: randomUUID() }
    for (const [branch, secretary] of [
      [old, oldSecretary],
      [next, newSecretary],
    ] as const) {
      const params = { organisationId: id(branch), gatheringId: gatherings[branch] ?? '' }
      const plannedStart = new Date(Date.now() + 3 * 86_400_000).toISOString()
      const segments = [{ id: randomUUID(), kind: 'THEME_DAY' as const }]
      await secretary.call(putGathering, { params, body: { title: '主题党日', segments, mode: 'ONSITE', plannedStart } })
      await secretary.call(notifyGathering, { params })
    }
    const expected = async (branch: string) => {
      const params = { organisationId: id(branch), gatheringId: gatherings[branch] ?? '' }
      return (await town.call(getGathering, { params })).roster.some((row) => row.memberId === memberId)
    }
    const before = [await memberCount(old), await memberCount(next)] as const
    await testApp.catchUp()
    expect([await expected(old), await expected(next)]).toEqual([true, false])

    expect(await town.call(transferMember, transferRequest(memberId, next))).toMatchObject({ organisationId: id(next), branchSince: today })
    expect(await town.call(transferMember, transferRequest(memberId, next))).toMatchObject({ organisationId: id(next), version: 2 })
    await testApp.catchUp()

    expect([await memberCount(old), await memberCount(next)]).toEqual([before[0] - 1, before[1] + 1])
    expect([await expected(old), await expected(next)]).toEqual([false, true])
    expect(await notificationTitles(member)).toContain(`您的组织关系已转至${next}`)
    expect(await notificationTitles(oldSecretary)).toContain(`1名党员转出${old}`)
    expect(await notificationTitles(newSecretary)).toContain(`1名党员转入${next}`)
    // The post in the new branch starts on the day of the transfer.
    const { items } = await town.call(listPosts, { params: { organisationId: id(next) } })
    expect(items.find(({ personName }) => personName === '白世志')).toMatchObject({ role: 'MEMBER', from: today })
    const asOf = addDays(today, -1)
    const then = await town.call(listMembers, { params: { organisationId: id(next) }, query: { asOf } })
    expect(then.items.some((row) => row.id === memberId)).toBe(false)
  })

  // Moving an ended post would make it start after its end, which would block transfers and mergers for once-suspended members.
  test('leaves ended posts unchanged and ends the group leader post', async () => {
    const [, , , memberId = ''] = people
    const group = await createTestGroup(testApp, testApp.node(old), '甲村第一党小组')
    const member = await testApp.signIn('MEMBER', old, { memberId, name: '黄开才' })
    const posts = () =>
      testApp.inside((ctx) =>
        ctx.query(sql<{ role: string; nodeId: string; ended: boolean }>`
          select p.role, p.node_id as "nodeId", coalesce(p.until_day < platform.today(), false) as ended from platform.post p
          join platform.account a on a.id = p.account_id where a.subject_id = ${memberId} order by p.role, p.from_day`),
      )
    const add = (role: 'MEMBER' | 'GROUP_LEADER', nodeId: string, from: string, until: string | null) =>
      testApp.inside((ctx) =>
        testApp.app.services.identity.putPost(ctx, {
          id: randomUUID(),
          accountId: member.accountId,
          role,
          nodeId,
          from,
          until,
          grantedBy: null,
        }),
      )
    await add('MEMBER', id(old), '2020-01-01', '2020-12-31')
    await add('GROUP_LEADER', group.id, '2021-01-01', null)
    await town.call(transferMember, transferRequest(memberId, next))
    expect(await posts()).toEqual([
      { role: 'GROUP_LEADER', nodeId: group.id, ended: true },
      { role: 'MEMBER', nodeId: id(old), ended: true },
      { role: 'MEMBER', nodeId: id(next), ended: false },
    ])
  })

  test('is rejected from a branch user, outside the scope, into a committee, before the arrival or in the future', async () => {
    const [memberId = ''] = await registerMembers(town, testApp.node(old), 1, { branchSince: addDays(today, -3) })
    const secretary = await testApp.signIn('BRANCH_SECRETARY', old)
    expect(await secretary.refusal(transferMember, transferRequest(memberId, next))).toMatchObject({ status: 403 })
    expect(await town.refusal(transferMember, transferRequest(memberId, '丙村党支部'))).toMatchObject({ status: 404 })
    expect(await town.refusal(transferMember, transferRequest(memberId, '甲镇党委'))).toMatchObject({ code: 'KIND_NOT_APPLICABLE' })
    for (const since of [addDays(today, 1), addDays(today, -4)])
      expect(await town.refusal(transferMember, transferRequest(memberId, next, since))).toMatchObject({ fields: [{ path: 'body.since' }] })
    expect(await town.call(getMember, { params: { organisationId: id(old), memberId } })).toMatchObject({ version: 1 })
  })

  // The common superior must not get the message "ask the superior organisation".
  test("a duplicate registration names the member's branch only to a caller who can see it", async () => {
    const memberId = randomUUID()
    const body = memberBody({ name: '陶正学' })
    await town.call(putMember, { params: { organisationId: id(old), memberId }, body })
    const again = { params: { organisationId: id(next), memberId: randomUUID() }, body }
    expect((await town.refusal(putMember, again)).detail).toContain(`陶正学已在${old}`)
    const other = await testApp.signIn('BRANCH_SECRETARY', next)
    expect((await other.refusal(putMember, again)).detail).not.toContain('陶正学')
  })
})

describe('transfer to another county', () => {
  const far = '丙村党支部'

  test('keeps the ID, account and past rosters, leaves one active record, and allows a return', async () => {
    const memberId = randomUUID()
    const body = memberBody({ name: '罗远行', branchSince: addDays(today, -400), phone: '10000007001', address: '甲村一组' })
    await town.call(putMember, { params: { organisationId: id(old), memberId }, body })
    const member = await testApp.signIn('MEMBER', old, { memberId, name: '罗远行' })
    const [province, oldSecretary] = [await testApp.signIn('ORG_DEPARTMENT', '省委'), await testApp.signIn('BRANCH_SECRETARY', old)]
    const newSecretary = await testApp.signIn('BRANCH_SECRETARY', far)
    const to = (branch: string, since: string) =>
      province.call(transferMember, { params: { organisationId: id('省委'), memberId }, body: { branchId: id(branch), since } })
    const listed = async (who: Person, branch: string, asOf?: string) =>
      (await who.call(listMembers, { params: { organisationId: id(branch) }, query: { asOf, q: '罗远' } })).items.map((row) => row.name)
    await oldSecretary.call(getMember, { params: { organisationId: id(old), memberId } })
    const before = await memberCount(old)

    expect(await to(far, addDays(today, -10))).toMatchObject({ id: memberId, county: '530602', address: '甲村一组' })
    expect(await memberCount(old)).toBe(before - 1)
    expect(await member.call(getMyMember)).toMatchObject({ organisationId: id(far), branchSince: addDays(today, -10) })
    expect((await member.call(me)).posts).toMatchObject([{ role: 'MEMBER', organisationId: id(far) }])
    expect(await oldSecretary.refusal(getMember, { params: { organisationId: id(old), memberId } })).toMatchObject({ status: 404 })
    const [earlier, later] = [addDays(today, -11), addDays(today, -10)]
    expect([await listed(oldSecretary, old), await listed(oldSecretary, old, later), await listed(oldSecretary, old, earlier)]).toEqual([
      [],
      [],
      ['罗远行'],
    ])
    expect([await listed(newSecretary, far), await listed(newSecretary, far, earlier)]).toEqual([['罗远行'], []])
    for (const asOf of [undefined, earlier, later]) expect(await listed(province, '省委', asOf)).toEqual(['罗远行'])
    const roster = await testApp.inside((ctx) => rosterOf(ctx, testApp.node(old), { day: earlier }))
    expect(roster).toContainEqual(expect.objectContaining({ name: '罗远行', hasVote: true }))
    // The old branch cannot register the identity number or the ID again.
    const again = (as: string, more = body) =>
      oldSecretary.refusal(putMember, { params: { organisationId: id(old), memberId: as }, body: more })
    expect(await again(randomUUID())).toMatchObject({ code: 'IDENTITY_NUMBER_TAKEN' })
    expect(await again(memberId, memberBody())).toMatchObject({ code: 'ID_TAKEN' })

    expect(await to(next, addDays(today, -5))).toMatchObject({ county: '532530', organisationId: id(next), address: '甲村一组' })
    expect(await listed(newSecretary, far, later)).toEqual(['罗远行'])
    const ledger = await testApp.inside((ctx) =>
      ctx.query(sql<{ line: string }>`
        select concat_ws(' ', county, kind, gain, platform.today() - on_day) as line from members.change where member_id = ${memberId} order by place`),
    )
    expect(ledger.map(({ line }) => line)).toEqual([
      '532530 REGISTERED 1 400',
      '532530 MOVED_OUT -1 10',
      '530602 MOVED_IN 1 10',
      '530602 MOVED_OUT -1 5',
      '532530 MOVED_IN 1 5',
    ])
  })
})

describe('transfer of a secretary', () => {
  test('vacates the seat from today and notifies the superior until a new secretary is entered', async () => {
    const [, , memberId = ''] = people
    expect(await notificationTitles(town)).toContain(`${old}尚未登记书记`)
    // An earlier test put an administrator at the branch itself, who would be notified instead.
    await testApp.inside((ctx) => ctx.query(sql`delete from platform.post where node_id = ${id(old)} and role = 'COMMITTEE_ADMIN'`))
    await setSecretary(old, memberId)
    await testApp.catchUp()
    const branch = async (asOf?: string) => town.call(getOrganisation, { params: { organisationId: id(old) }, query: { asOf } })
    expect((await branch()).findings.map(({ ruleId }) => ruleId)).not.toContain('ORG-NO-COMMITTEE')
    await town.call(transferMember, transferRequest(memberId, next))
    await testApp.catchUp()
    expect(await notificationTitles(town)).toContain(`${old}书记空缺`)
    const now = await branch()
    expect(now.term?.seats).toEqual([])
    expect(now.findings.map(({ sentence }) => sentence.zh).join()).toContain('书记空缺')
    expect((await branch(addDays(today, -1))).term?.seats).toMatchObject([{ role: '书记', memberId }])
    await setSecretary(old, people[1] ?? '')
    await testApp.catchUp()
    expect(await notificationTitles(town)).not.toContain(`${old}书记空缺`)
  })
})
