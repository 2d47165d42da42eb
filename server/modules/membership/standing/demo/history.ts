/** Demo history: a past stay abroad in each demo user's branch. It leaves the roster unchanged. */
import { listDemoSites } from '#modules/directory/members'
import { appointDemoActor, openDemoCase } from '#modules/directory/organisations'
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
  }
}
