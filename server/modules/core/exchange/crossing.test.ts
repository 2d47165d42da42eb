/** Tests the built-in streams: the organisation tree and rosters into the intranet, notices out, and their publication dates back in. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { getExchange, makePackage, unpackPackage } from '#contract/core/exchange'
import { getMember, listMembers, putMember, transferMember } from '#contract/directory/members'
import { getOrganisation, putChange } from '#contract/directory/organisations'
import type { BodyIn } from '#contract/operation'
import { getShown, listShown } from '#contract/core/publicCases'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { copyRosters, keepRoster } from '#modules/directory/members'
import { copiesOf, keepCopy } from '#modules/directory/organisations'
import { setClock, sql } from '#platform'
import { dayOf } from '#rules'
import { withApproval } from '../../../test/approvals.ts'
import { carry, officersOf, pair } from '../../../test/exchange.ts'
import { memberBody } from '../../../test/membership.ts'
import { sendRosters } from '../../../test/roster.ts'
import { noticesShown, release, shownSince, withdrawNotice } from './notice.ts'
import { rosters } from './roster.ts'
import { isAtTop } from './status.ts'

let outer: TestApp
let inner: TestApp
/** Organisation department users: `office` on the extranet, `reader` on the intranet. */
let office: Person
let reader: Person
let members: string[]

const disc = async () => {
  await sendRosters(outer.app)
  await carry(outer, inner)
}
const at = (name: string) => ({ organisationId: outer.node(name).id })
const totalAt = async (name: string) => (await reader.call(listMembers, { params: at(name), query: {} })).total

/** Reads the data that must be equal in both zones. */
const known = (testApp: TestApp) =>
  testApp.inside(async (ctx) => {
    const all = await ctx.query(sql<{ id: string }>`select id from organisations.organisation`)
    const copies = await copiesOf(
      ctx,
      all.map(({ id }) => id),
    )
    const tallies = await ctx.query(sql`select organisation_id, path, all_members from members.tally where all_members > 0 order by path`)
    return { copies, rosters: await copyRosters(ctx, testApp.app.services.secrets, copies), tallies }
  })

beforeAll(async () => {
  outer = await createTestApp()
  inner = await createTestApp([], { zone: 'intranet', spoilt: true })
  members = await outer.addMembers('甲村党支部', 3)
  office = await outer.signIn('ORG_DEPARTMENT', '省委')
  await pair(outer, inner)
  await disc()
  reader = await inner.signIn('ORG_DEPARTMENT', outer.node('省委'))
})
afterAll(async () => {
  await inner.close()
  await outer.close()
})

describe('the organisation tree and rosters', () => {
  test('are copied to the intranet without phone numbers and addresses, and encrypted with its own keys', async () => {
    const params = { ...at('乙村党支部'), memberId: randomUUID() }
    const secretary = await outer.signIn('BRANCH_SECRETARY', '乙村党支部')
    await secretary.call(putMember, { params, body: memberBody({ phone: '19700000009', address: '乙村三组', work: '务农' }) })
    await disc()
    expect(await known(inner)).toEqual(await known(outer))
    expect(await totalAt('甲县委')).toBe(4)
    expect(await reader.call(getMember, { params })).toMatchObject({ name: '张建国', phoneMasked: '', address: '', work: '' })
    const { sealed } = await inner.inside((ctx) =>
      ctx.get(sql<{ sealed: Buffer }>`select identity_sealed as sealed from members.member where id = ${params.memberId}`),
    )
    expect(() => outer.app.services.secrets.open(sealed)).toThrow(Error)
  })

  test("reflect a member's transfer to another county, whichever roster arrives last", async () => {
    const before = await known(outer)
    const params = { ...at('甲村党支部'), memberId: members[0] ?? '' }
    await office.call(transferMember, { params, body: { branchId: outer.node('丙村党支部').id, since: dayOf(new Date()) } })
    await disc()
    expect([await totalAt('甲县委'), await totalAt('乙县委')]).toEqual([3, 1])
    const old = outer.node('甲村党支部')
    await inner.inside((ctx) => keepRoster(ctx, inner.app.services.secrets, old, before.rosters.get(old.id) ?? []))
    expect(await known(inner)).toEqual(await known(outer))
  })

  test("reflect a township's move to another superior, with its subtree", async () => {
    const today = dayOf(new Date())
    const change = { kind: 'MOVE', newParentId: outer.node('省委').id } as const
    const { version } = await office.call(getOrganisation, { params: at('甲镇党委'), query: {} })
    const body: BodyIn<typeof putChange> = { documentNo: '省发1号', decidedOn: today, effectiveOn: today, version, change }
    const params = { ...at('甲镇党委'), changeId: randomUUID() }
    await withApproval(await outer.signIn('ORG_DEPARTMENT', '省委'), () => office.call(putChange, { params, body }))
    await disc()
    expect(await known(inner)).toEqual(await known(outer))
    expect([await totalAt('甲县委'), await totalAt('甲镇党委')]).toEqual([0, 3])
  })

  test('reject changes that would alter the top organisation or the scope of intranet posts', async () => {
    const { copies } = await known(outer)
    const arriving = async (name: string, more: object) => {
      const { id, ...copy } = copies.find((one) => one.id === outer.node(name).id) ?? expect.unreachable()
      return inner.inside(async (ctx) => {
        await rosters.receive(ctx, inner.app.services, id, { ...copy, members: [], ...more })
        throw new Error('taken')
      })
    }
    const [top, county] = [outer.node('省委'), outer.node('乙县委')]
    for (const lie of [{ dissolvedOn: '2026-01-01' }, { path: `${county.path}${top.path}` }, { parentId: county.id }])
      await expect.soft(arriving('省委', lie)).rejects.toMatchObject({ code: 'REFUSED' })
    for (const path of [county.path.slice(top.path.length), `${top.path}other/`])
      await expect.soft(arriving('乙县委', { path })).rejects.toMatchObject({ code: 'REFUSED' })
    // An organisation with an intranet post cannot move to another superior.
    await inner.signIn('PERSONNEL_HEAD', county)
    const { id, path } = outer.node('甲县委')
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
    const { copies } = await known(outer)
    await inner.inside(async (ctx) => {
      for (const table of ['affiliation', 'organisation']) await ctx.query(sql`delete from ${sql.table(`organisations.${table}`)}`)
      for (const { id, ...copy } of copies.toReversed()) await keepCopy(ctx, id, copy)
    })
    expect((await known(inner)).copies).toEqual(copies)
  })
})

describe('a notice', () => {
  const id = randomUUID()
  // From a Monday to the next: five working days after the first.
  const days = { fromOn: '2026-03-02', untilOn: '2026-03-09' }
  const released = (more = {}) =>
    inner.inside((ctx) =>
      release(ctx, inner.app.services, { id, ...at('甲县委'), title: '公示', text: '李明，1980年3月生。', ...days, ...more }),
    )
  const titlesOn = async (day: string, county = '532530') => {
    setClock(`${day}T10:00:00+08:00`)
    return (await outer.stranger.call(listShown, { query: { county } })).items.map(({ name }) => name)
  }
  const stood = () => inner.inside((ctx) => shownSince(ctx, id))

  test('is rejected if it contains a mobile number or has invalid dates', async () => {
    await expect(released({ text: '电话 13812345678' })).rejects.toMatchObject({
      fields: [{ path: 'body.text' }],
      sentence: { zh: '公开的内容里不能有个人手机号，请改留办公电话。' },
    })
    await expect(released({ untilOn: '2026-03-01' })).rejects.toMatchObject({ fields: [{ path: 'body.untilOn' }] })
  })

  test('that arrives late is public from that day for its full period, and the intranet learns the dates', async () => {
    expect(await titlesOn('2026-03-04')).toEqual([])
    await released()
    await carry(inner, outer)
    expect(await stood()).toBeUndefined()
    await carry(outer, inner)
    expect(await stood()).toEqual({ fromOn: '2026-03-04', untilOn: '2026-03-11' })
    expect(await outer.stranger.call(getShown, { params: { caseId: id } })).toMatchObject({
      text: '李明，1980年3月生。',
      until: '2026-03-11',
    })
    expect([await titlesOn('2026-03-11'), await titlesOn('2026-03-11', '530602'), await titlesOn('2026-03-12')]).toEqual([['公示'], [], []])
    expect((await outer.stranger.refusal(getShown, { params: { caseId: id } })).status).toBe(404)
  })

  test('ignores reported dates that start or end earlier than the released ones', async () => {
    const { contentHash } = await inner.inside((ctx) => ctx.get(sql<{ contentHash: string }>`select content_hash from exchange.notice`))
    for (const lie of [{ fromOn: '2020-03-02' }, { untilOn: '2026-03-03' }]) {
      await inner.inside((ctx) => noticesShown.receive(ctx, inner.app.services, id, { ...days, ...lie, contentHash }))
      expect(await stood()).toBeUndefined()
    }
  })

  test('restarts its period when corrected, and disappears when withdrawn', async () => {
    await released({ title: '更正公示', fromOn: '2026-03-16', untilOn: '2026-03-23' })
    expect(await stood()).toBeUndefined()
    await carry(inner, outer)
    expect([await titlesOn('2026-03-13'), await titlesOn('2026-03-16')]).toEqual([[], ['更正公示']])
    await inner.inside((ctx) => withdrawNotice(ctx, inner.app.services, id))
    await carry(inner, outer)
    expect(await titlesOn('2026-03-16')).toEqual([])
  })
})

test('a withheld withdrawal is displayed as a deletion', async () => {
  const [{ maker, approver }, { services }] = [await officersOf(inner), inner.app]
  const [id, params] = [randomUUID(), { packageId: randomUUID() }]
  await inner.inside(async (ctx) => {
    await release(ctx, services, { id, ...at('甲县委'), title: '公示', text: '李明。', fromOn: '2026-03-02', untilOn: '2026-03-09' })
    await withdrawNotice(ctx, services, id)
  })
  await maker.call(makePackage, { params, body: {} })
  await maker.call(unpackPackage, { params, body: { keptBack: [{ stream: 'notice', key: id }] } })
  expect((await approver.call(getExchange)).keptBack.find(({ key }) => key === id)?.line).toBeNull()
})
