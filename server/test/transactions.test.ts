/** What a request may change when it is refused or waits for approval, what a read sees, and who counts as able to act. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { listMembers } from '#contract/directory/members'
import { previewChange, putChange } from '#contract/directory/organisations'
import { listAgreements } from '#contract/portal/agreements'
import { listAlternateApprovers } from '#modules/directory/organisations'
import { type Context, listPostHolders, onBehalfOf, requireApproval, resumeAccount, sql, suspendAccount, transact } from '#platform'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { interleave } from './harness/interleave.ts'

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

describe('a request that needs approval', () => {
  /** Runs work as the person, with a function that renames their account and then asks for approval. */
  async function runAs(person: Person, work: (ctx: Context, renameAndAsk: (ctx: Context) => Promise<void>) => Promise<unknown>) {
    const { services, pool } = testApp.app
    const posts = await testApp.inside((ctx) => services.identity.posts(ctx, person.accountId))
    const caller = onBehalfOf({ id: person.accountId, provenAt: new Date().toISOString(), posts }, posts[0])
    async function renameAndAsk(ctx: Context) {
      await ctx.query(sql`update platform.account set name = '已改名' where id = ${person.accountId}`)
      const about = { zh: '改名', en: 'Rename' }
      await requireApproval(ctx, services, { operation: putChange, needs: 'agree:change', node: ctx.post.node, about, asked: {} })
    }
    return transact(pool, (ctx) => work(ctx, renameAndAsk), { caller })
  }
  const readState = async (person: Person) => ({
    ...(await testApp.inside((ctx) => ctx.get(sql<{ name: string }>`select name from platform.account where id = ${person.accountId}`))),
    requests: (await person.call(listAgreements)).mine.map(({ state }) => state),
  })
  const signIn = () => testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '原名' })

  test('stores the request once and nothing else, also when two copies arrive together', async () => {
    const person = await signIn()
    const ask = () => expect(runAs(person, (ctx, renameAndAsk) => renameAndAsk(ctx))).rejects.toThrow('AGREEMENT_NEEDED')
    await Promise.all([ask(), ask()])
    await ask()
    expect(await readState(person)).toEqual({ name: '原名', requests: ['ASKED'] })
  })

  test('is stored when its error leaves a savepoint, and not when a caller catches the error', async () => {
    const person = await signIn()
    await runAs(person, (ctx, renameAndAsk) => ctx.as(ctx.caller, renameAndAsk).catch(() => {}))
    expect(await readState(person)).toEqual({ name: '原名', requests: [] })
    await expect(runAs(person, (ctx, renameAndAsk) => ctx.as(ctx.caller, renameAndAsk))).rejects.toThrow('AGREEMENT_NEEDED')
    expect(await readState(person)).toEqual({ name: '原名', requests: ['ASKED'] })
  })
})

describe('a read', () => {
  test('does not see a change that commits between its statements', async () => {
    const [branch, into] = [testApp.node('甲村党支部'), testApp.node('乙村党支部')]
    const town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    await testApp.addMembers(branch, 2)
    const today = dayOf(new Date())
    const body = { documentNo: '组1号', decidedOn: today, effectiveOn: today, change: { kind: 'MERGE' as const, into: into.id } }
    const preview = () => town.call(previewChange, { params: { organisationId: branch.id }, body })
    await preview()
    const during = await interleave(preview, /from organisations\.organisation/, () => testApp.addMembers(branch, 1))
    expect([during.membersAffected, (await preview()).membersAffected]).toEqual([2, 3])
  })

  test('keeps its snapshot and is counted, although a parallel read has updated the daily quota', async () => {
    const branch = testApp.node('丙村党支部')
    const secretary = await testApp.signIn('BRANCH_SECRETARY', branch)
    await testApp.addMembers(branch, 2)
    const list = (limit: number) => secretary.call(listMembers, { params: { organisationId: branch.id }, query: { limit } })
    const first = await interleave(
      () => list(50),
      /from members\.member/,
      async () => [await testApp.addMembers(branch, 1), await list(40)],
    )
    expect(first.items).toHaveLength(2)
    const quota = await testApp.inside((ctx) =>
      ctx.get(sql`select used from platform.daily_quota where account_id = ${secretary.accountId}`),
    )
    expect(quota).toEqual({ used: 2 + 3 })
  })
})

test.each(['ADMINISTRATOR', 'DISUSE'] as const)(
  'work passes over an officer who is suspended (%s), until they are resumed',
  async (cause) => {
    const { services } = testApp.app
    const branch = testApp.node('乙村党支部')
    const { accountId } = await testApp.signIn('BRANCH_SECRETARY', branch, { name: randomUUID().slice(0, 8) })
    const isAsked = () =>
      testApp.inside(async (ctx) => [
        (await listPostHolders(ctx, branch.id, ['BRANCH_SECRETARY'])).includes(accountId),
        (await listAlternateApprovers(ctx, branch, 'confirm:gathering', {})).some((each) => each.accountId === accountId),
      ])
    await testApp.inside((ctx) => suspendAccount(ctx, services, accountId, { cause, reason: '外出' }))
    expect(await isAsked()).toEqual([false, false])
    await testApp.inside((ctx) => resumeAccount(ctx, services, accountId))
    expect(await isAsked()).toEqual([true, true])
  },
)
