/** Demo history: a member has just left each demo user's branch that had no floating member. */
import { putRegistration } from '#contract/party-life/floating'
import { listDemoSites } from '#modules/directory/members'
import { demoId, getDemoActor, seatsOf } from '#modules/directory/organisations'
import { type Context, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'

const destination = { areaCode: '530112', place: '马街街道', unit: '物流园', fixed: true }

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const outOn = addDays(dayOf(ctx.now), -2)
  for (const { branch, isFeatured } of await listDemoSites(ctx, 0)) {
    if (!isFeatured || branch.kind !== 'BRANCH') continue
    const seated = (await seatsOf(ctx, [branch.id])).map(({ memberId }) => memberId)
    const member = await ctx.find(sql<{ memberId: string }>`
      select id as member_id from members.member
      where county = ${branch.county} and organisation_id = ${branch.id} and stage = 'FULL' and membership = 'NORMAL' and id <> all(${seated}::uuid[])
        and not exists (select from floating.registration r where r.organisation_id = ${branch.id}) order by born_on desc limit 1`)
    if (member === undefined) continue
    const secretary = await getDemoActor(ctx, services, branch, 'BRANCH_SECRETARY')
    const params = { registrationId: demoId('registration', member.memberId) }
    await secretary.call(outOn, putRegistration, params, { ...member, reason: 'WORK', destination, outOn, contactId: seated[0] ?? null })
  }
}
