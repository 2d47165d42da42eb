/** Demo history: a member of the border village who was registered twice, and whose records were merged. It leaves the roster unchanged. */
import { putMember } from '#contract/directory/members'
import { appointDemoActor, demoId, findNode } from '#modules/directory/organisations'
import { type Context, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { planCorrection } from '../corrections/plan.ts'
import { applyDuplicateMerge } from '../duplicates/merge.ts'
import { fakeIdentityNumber } from './people.ts'

interface Original {
  id: string
  name: string
  gender: '1' | '2'
  ethnicity: string
  education: string
  bornOn: string
  joinedOn: string
  fullMemberOn: string
}

/** Above the numbers of the demo’s members and applicants. */
const duplicateNumber = 162_000

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const branch = await findNode(ctx, demoId('branch', '隔界村'))
  if (branch === undefined) return
  const original = await ctx.find(sql<Original>`
    select id, name, gender, ethnicity, education, born_on, joined_on, full_member_on from members.member
    where county = ${branch.county} and organisation_id = ${branch.id} and name = '熊开文' and stage = 'FULL'`)
  if (original === undefined) return
  const { id: keptId, ...fields } = original
  const secretary = await appointDemoActor(ctx, services, branch, 'BRANCH_SECRETARY')
  const [duplicateId, enteredOn] = [demoId('member', 'duplicate', keptId), addDays(dayOf(ctx.now), -12)]
  const body = {
    ...fields,
    stage: 'FULL',
    identityNumber: fakeIdentityNumber(duplicateNumber, fields.gender),
    membership: 'NORMAL',
    contact: 'IN_CONTACT',
    mobility: 'RESIDENT',
    work: '',
    phone: null,
    address: '',
  } as const
  await secretary.call(enteredOn, putMember, { memberId: duplicateId }, body)
  await secretary.run(addDays(enteredOn, 1), async (past) => {
    const voiding = await planCorrection(past, services, duplicateId, ([registration]) => registration)
    const merge = { county: branch.county, id: demoId('merge', keptId), keptId, duplicateId }
    if (voiding !== undefined) await applyDuplicateMerge(past, services, merge, voiding, '按旧名册补录时身份证号错了一位')
  })
}
