/** Tests the built-in streams: the organisation tree and rosters into the intranet, notices out, and their publication dates back in. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { getExchange, makePackage, unpackPackage } from '#contract/core/exchange'
import { getMember, listMembers, putMember, transferMember } from '#contract/directory/members'
import { getOrganisation, putChange } from '#contract/directory/organisations'
import type { BodyIn } from '#contract/operation'
import { getShown, listShown } from '#contract/core/publicCases'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { copyRosters, storeRosterCopy } from '#modules/directory/members'
import { listOrganisationCopies, storeOrganisationCopy } from '#modules/directory/organisations'
import { setClock, sql } from '#platform'
import { dayOf } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { transferPackages, signInExchangeOfficers, pairZones } from '../../../test/drivers/exchange.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { sendRosters } from '../../../test/drivers/roster.ts'
import { noticePublicationStream, releaseNotice, findPublicationPeriod, withdrawNotice } from './notice.ts'
import { rosterStream } from './roster.ts'
import { isAtTop } from './status.ts'

let extranet: TestApp
let intranet: TestApp
/** Organisation department users: `office` on the extranet, `reader` on the intranet. */
let office: Person
let reader: Person
let members: string[]

const syncRosters = async () => {
  await sendRosters(extranet.app)
  await transferPackages(extranet, intranet)
}
const at = (name: string) => ({ organisationId: extranet.node(name).id })
const totalAt = async (name: string) => (await reader.call(listMembers, { params: at(name), query: {} })).total

/** Reads the data that must be equal in both zones. */
const snapshot = (testApp: TestApp) =>
  testApp.inside(async (ctx) => {
    const all = await ctx.query(sql<{ id: string }>`select id from organisations.organisation`)
    const copies = await listOrganisationCopies(
      ctx,
      all.map(({ id }) => id),
    )
    const tallies = await ctx.query(sql`select organisation_id, path, all_members from members.tally where all_members > 0 order by path`)
    return { copies, rosters: await copyRosters(ctx, testApp.app.services.secrets, copies), tallies }
  })

beforeAll(async () => {
  extranet = await createTestApp()
  intranet = await createTestApp([], { zone: 'intranet', spoilt: true })
  members = await extranet.addMembers('甲村党支部', 3)
  office = await extranet.signIn('ORG_DEPARTMENT', '省委')
  await pairZones(extranet, intranet)
  await syncRosters()
  reader = await intranet.signIn('ORG_DEPARTMENT', extranet.node('省委'))
})
afterAll(async () => {
  await intranet.close()
  await extranet.close()
})

describe('the organisation tree and rosters', () => {
  test('are copied to the intranet without phone numbers and addresses, and encrypted with its own keys', async () => {
    const params = { ...at('乙村党支部'), memberId: randomUUID() }
    const secretary = await extranet.signIn('BRANCH_SECRETARY', '乙村党支部')
    await secretary.call(putMember, { params, body: memberBody({ phone: '19700000009', address: '乙村三组', work: '务农' }) })
    await syncRosters()
    expect(await snapshot(intranet)).toEqual(await snapshot(extranet))
    expect(await totalAt('甲县委')).toBe(4)
    expect(await reader.call(getMember, { params })).toMatchObject({ name: '张建国', phoneMasked: '', address: '', work: '' })
    const { sealed } = await intranet.inside((ctx) =>
      ctx.get(sql<{ sealed: Buffer }>`select identity_sealed as sealed from members.member where id = ${params.memberId}`),
    )
    expect(() => extranet.app.services.secrets.open(sealed)).toThrow(Error)
  })

  test("reflect a member's transfer to another county, whichever roster arrives last", async () => {
    const before = await snapshot(extranet)
    const params = { ...at('甲村党支部'), memberId: members[0] ?? '' }
    await office.call(transferMember, { params, body: { branchId: extranet.node('丙村党支部').id, since: dayOf(new Date()) } })
    await syncRosters()
    expect([await totalAt('甲县委'), await totalAt('乙县委')]).toEqual([3, 1])
    const old = extranet.node('甲村党支部')
    await intranet.inside((ctx) => storeRosterCopy(ctx, intranet.app.services.secrets, old, before.rosters.get(old.id) ?? []))
    expect(await snapshot(intranet)).toEqual(await snapshot(extranet))
  })

  test("reflect a township's move to another superior, with its subtree", async () => {
    const today = dayOf(new Date())
    const change = { kind: 'MOVE', newParentId: extranet.node('省委').id } as const
    const { version } = await office.call(getOrganisation, { params: at('甲镇党委'), query: {} })
    const body: BodyIn<typeof putChange> = { documentNo: '省发1号', decidedOn: today, effectiveOn: today, version, change }
    const params = { ...at('甲镇党委'), changeId: randomUUID() }
    await withApproval(await extranet.signIn('ORG_DEPARTMENT', '省委'), () => office.call(putChange, { params, body }))
    await syncRosters()
    expect(await snapshot(intranet)).toEqual(await snapshot(extranet))
    expect([await totalAt('甲县委'), await totalAt('甲镇党委')]).toEqual([0, 3])
  })

  test('reject changes that would alter the top organisation or the scope of intranet posts', async () => {
    const { copies } = await snapshot(extranet)
    const arriving = async (name: string, more: object) => {
      const { id, ...copy } = copies.find((one) => one.id === extranet.node(name).id) ?? expect.unreachable()
      return intranet.inside(async (ctx) => {
        await rosterStream.receive(ctx, intranet.app.services, id, { ...copy, members: [], ...more })
        throw new Error('taken')
      })
    }
    const [top, county] = [extranet.node('省委'), extranet.node('乙县委')]
    for (const forged of [{ dissolvedOn: '2026-01-01' }, { path: `${county.path}${top.path}` }, { parentId: county.id }])
      await expect.soft(arriving('省委', forged)).rejects.toMatchObject({ code: 'REFUSED' })
    for (const path of [county.path.slice(top.path.length), `${top.path}other/`])
      await expect.soft(arriving('乙县委', { path })).rejects.toMatchObject({ code: 'REFUSED' })
    // An organisation with an intranet post cannot move to another superior.
    await intranet.signIn('PERSONNEL_HEAD', county)
    const { id, path } = extranet.node('甲县委')
    await expect(arriving('乙县委', { parentId: id, path: `${path}${county.path.slice(top.path.length)}` })).rejects.toMatchObject({
      code: 'REFUSED',
    })
    // Nor can it change its county, on which its files and quotas depend.
    await expect(arriving('乙县委', { county: '530000' })).rejects.toMatchObject({ code: 'REFUSED' })
    await expect(arriving('乙县委', { dissolvedOn: '2026-01-01' })).rejects.toMatchObject({ code: 'REFUSED' })
    // An organisation whose superior has not arrived yet is not the top.
    expect(isAtTop({ ...county, parentId: null })).toBe(false)
  })

  test('form the same tree when children arrive before their parents', async () => {
    const { copies } = await snapshot(extranet)
    await intranet.inside(async (ctx) => {
      for (const table of ['affiliation', 'organisation']) await ctx.query(sql`delete from ${sql.table(`organisations.${table}`)}`)
      for (const { id, ...copy } of copies.toReversed()) await storeOrganisationCopy(ctx, id, copy)
    })
    expect((await snapshot(intranet)).copies).toEqual(copies)
  })
})

describe('a notice', () => {
  const id = randomUUID()
  // From a Monday to the next: five working days after the first.
  const days = { fromOn: '2026-03-02', untilOn: '2026-03-09' }
  const releaseTestNotice = (more = {}) =>
    intranet.inside((ctx) =>
      releaseNotice(ctx, intranet.app.services, { id, ...at('甲县委'), title: '公示', text: '李明，1980年3月生。', ...days, ...more }),
    )
  const titlesOn = async (day: string, county = '532530') => {
    setClock(`${day}T10:00:00+08:00`)
    return (await extranet.stranger.call(listShown, { query: { county } })).items.map(({ name }) => name)
  }
  const publishedDates = () => intranet.inside((ctx) => findPublicationPeriod(ctx, id))

  test('is rejected if it contains a mobile number or has invalid dates', async () => {
    await expect(releaseTestNotice({ text: '电话 13812345678' })).rejects.toMatchObject({
      fields: [{ path: 'body.text' }],
      sentence: { zh: '公开内容不得包含个人手机号，请改用办公电话。' },
    })
    await expect(releaseTestNotice({ untilOn: '2026-03-01' })).rejects.toMatchObject({ fields: [{ path: 'body.untilOn' }] })
  })

  test('that arrives late is public from that day for its full period, and the intranet learns the dates', async () => {
    expect(await titlesOn('2026-03-04')).toEqual([])
    await releaseTestNotice()
    await transferPackages(intranet, extranet)
    expect(await publishedDates()).toBeUndefined()
    await transferPackages(extranet, intranet)
    expect(await publishedDates()).toEqual({ fromOn: '2026-03-04', untilOn: '2026-03-11' })
    expect(await extranet.stranger.call(getShown, { params: { caseId: id } })).toMatchObject({
      text: '李明，1980年3月生。',
      until: '2026-03-11',
    })
    expect([await titlesOn('2026-03-11'), await titlesOn('2026-03-11', '530602'), await titlesOn('2026-03-12')]).toEqual([['公示'], [], []])
    expect((await extranet.stranger.refusal(getShown, { params: { caseId: id } })).status).toBe(404)
  })

  test('ignores reported dates that start or end earlier than the released ones', async () => {
    const { contentHash } = await intranet.inside((ctx) => ctx.get(sql<{ contentHash: string }>`select content_hash from exchange.notice`))
    for (const forged of [{ fromOn: '2020-03-02' }, { untilOn: '2026-03-03' }]) {
      await intranet.inside((ctx) => noticePublicationStream.receive(ctx, intranet.app.services, id, { ...days, ...forged, contentHash }))
      expect(await publishedDates()).toBeUndefined()
    }
  })

  test('restarts its period when corrected, and disappears when withdrawn', async () => {
    await releaseTestNotice({ title: '更正公示', fromOn: '2026-03-16', untilOn: '2026-03-23' })
    expect(await publishedDates()).toBeUndefined()
    await transferPackages(intranet, extranet)
    expect([await titlesOn('2026-03-13'), await titlesOn('2026-03-16')]).toEqual([[], ['更正公示']])
    await intranet.inside((ctx) => withdrawNotice(ctx, intranet.app.services, id))
    await transferPackages(intranet, extranet)
    expect(await titlesOn('2026-03-16')).toEqual([])
  })
})

test('a withheld withdrawal is displayed as a deletion', async () => {
  const [{ maker, approver }, { services }] = [await signInExchangeOfficers(intranet), intranet.app]
  const [id, params] = [randomUUID(), { packageId: randomUUID() }]
  await intranet.inside(async (ctx) => {
    await releaseNotice(ctx, services, { id, ...at('甲县委'), title: '公示', text: '李明。', fromOn: '2026-03-02', untilOn: '2026-03-09' })
    await withdrawNotice(ctx, services, id)
  })
  await maker.call(makePackage, { params, body: {} })
  await maker.call(unpackPackage, { params, body: { keptBack: [{ stream: 'notice', key: id }] } })
  expect((await approver.call(getExchange)).keptBack.find(({ key }) => key === id)?.line).toBeNull()
})
