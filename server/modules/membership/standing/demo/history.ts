/** Demo history: a past stay abroad in each demo user's branch, and one that was entered for the wrong member and voided. It leaves the roster unchanged. */
import { correctMemberChange } from '#contract/directory/memberChanges'
import { listDemoSites } from '#modules/directory/members'
import { appointDemoActor, demoId, openDemoCase } from '#modules/directory/organisations'
import { type Context, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'

const countries = ['越南', '老挝', '泰国']

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const sites = (await listDemoSites(ctx, 0)).filter(({ isFeatured }) => isFeatured)
  for (const [n, { branch }] of sites.entries()) {
    const member = await ctx.find(sql<{ memberId: string; name: string }>`
      select id as member_id, name from members.member
      where county = ${branch.county} and organisation_id = ${branch.id} and stage = 'FULL' and membership = 'NORMAL' and mobility = 'RESIDENT'
        and name not in (select name from identity.demo_person) order by born_on limit 1`)
    if (member === undefined) continue
    const secretary = await appointDemoActor(ctx, services, branch, 'BRANCH_SECRETARY')
    const record = (on: string, what: string, grounds: string) => openDemoCase(secretary, on, 'standing', { member, what, on, grounds })
    const leftOn = addDays(dayOf(ctx.now), -30 - n * 41)
    await record(leftOn, 'ABROAD', `赴${countries[n % countries.length]}探亲，本人已事先向支部报告。`)
    await record(addDays(leftOn, 9), 'BACK', '已按期回国，并向支部报到。')
    const mistakenOn = addDays(leftOn, 20)
    await record(mistakenOn, 'ABROAD', '赴缅甸经商，家属代为报告。')
    const { changeId } = await ctx.get(sql<{ changeId: string }>`
      select id as change_id from members.change where county = ${branch.county} and member_id = ${member.memberId} order by place desc limit 1`)
    const params = { changeId, correctionId: demoId('correction', branch.id) }
    await secretary.call(addDays(mistakenOn, 1), correctMemberChange, params, { reason: '选错了人：出境的是其同村同姓党员' })
  }
}
