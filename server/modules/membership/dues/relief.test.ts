/** Tests voiding the approval of dues relief. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { takeStep } from '#contract/core/cases'
import { transferMember } from '#contract/directory/members'
import { getMyDues } from '#contract/membership/dues'
import { setClock, sql } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { previewOwnStep, settleMemberChanges, voidOwnStep } from '../../../test/drivers/corrections.ts'
import { appointDuesClerks, assessDues, grantDuesRelief } from '../../../test/drivers/dues.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'
import { selectMonthlyDues } from './monthlyDuesSql.ts'

let testApp: TestApp

beforeAll(async () => {
  setClock(new Date('2026-06-10T10:00:00+08:00'))
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

/** A member who owes 10 yuan a month from June is exempted for two months. */
async function createExemption(name: string) {
  const [branch, committee] = [testApp.node(name), testApp.node('甲镇党委')]
  const [secretary, admin] = [await testApp.signIn('BRANCH_SECRETARY', branch), await testApp.signIn('COMMITTEE_ADMIN', committee)]
  const [memberId = ''] = await registerMembers(secretary, branch, 1, { branchSince: '2020-01-01' })
  const member = await testApp.signIn('MEMBER', branch, { memberId })
  await appointDuesClerks(secretary, branch)
  await assessDues(secretary, branch, memberId, { fen: 200_000 })
  const grant = (months: number, monthly?: number) => grantDuesRelief({ member, secretary, admin }, { branch, committee }, months, monthly)
  const { caseId } = await grant(2)

  /** Returns the dues of June to August, on which the account and the summary's SQL must agree. */
  async function readDues(): Promise<number[]> {
    const summed = await testApp.inside((ctx) =>
      ctx.query(sql<{ fen: number }>`
        select d.fen from members.member p, lateral (${selectMonthlyDues(['2026-06', '2026-07', '2026-08'])}) d where p.id = ${memberId} order by d.month`),
    )
    const { account } = await (await member.elsewhere(testApp.app)).call(getMyDues)
    expect(account?.months.slice(0, 3).map(({ due }) => due)).toEqual(summed.map(({ fen }) => fen))
    return summed.map(({ fen }) => fen)
  }
  return { office: { person: admin, organisationId: committee.id }, caseId, memberId, grant, readDues }
}

test('voiding an approval makes the months due again, and the case can be approved and voided once more', async () => {
  const { office, caseId, grant, readDues } = await createExemption('甲村党支部')
  expect(await readDues()).toEqual([0, 0, 1000])
  expect(JSON.stringify((await previewOwnStep(office, caseId)).effects)).toContain('2026年6月1日至2026年7月31日的减免取消')
  const { entries } = await voidOwnStep(office, caseId)
  expect(await readDues()).toEqual([1000, 1000, 1000])

  const params = { organisationId: office.organisationId, caseId, entryId: randomUUID() }
  await office.person.call(takeStep, { params, body: { step: 'approve', seen: entries.length } })
  expect(await readDues()).toEqual([0, 0, 1000])
  await voidOwnStep(office, caseId)
  await grant(1, 200)
  expect(await readDues()).toEqual([200, 1000, 1000])
})

test('an approval can be voided after 90 days and a move to another committee, and a later relief stays', async () => {
  const { office, caseId, memberId, grant, readDues } = await createExemption('乙村党支部')
  await grant(1, 200)
  const province = await testApp.signIn('COMMITTEE_ADMIN', '省委')
  const body = { branchId: testApp.node('丙村党支部').id, since: '2026-06-10' }
  await province.call(transferMember, { params: { organisationId: testApp.node('省委').id, memberId }, body })
  await settleMemberChanges(testApp)
  setClock(new Date('2026-10-10T10:00:00+08:00'))
  await voidOwnStep({ ...office, person: await office.person.elsewhere(testApp.app) }, caseId)
  expect(await readDues()).toEqual([1000, 1000, 200])
})
