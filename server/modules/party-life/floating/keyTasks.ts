/** Asks the organisation department for the issuer keys that waiting passes need. */
import { holds } from '#contract/roles'
import { superiorPaths } from '#modules/directory/organisations'
import { type Context, queryTrustedKeys, sql, type Task, trustStatusAt } from '#platform'
import { dayOf } from '#rules'
import { issuingKinds } from './keys.ts'
import { awaitsPass } from './pendingSteps.ts'
import { keyPurposes } from './trust.ts'

/** Returns one task while a member waits for a pass and their nearest committee has no valid key. */
export async function listIssuerKeyTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'certify:issuer')) return []
  const homes = await ctx.query(sql<{ path: string }>`
    select distinct r.path from floating.registration r where ${ctx.scope.covers(sql`r.path`)} and ${awaitsPass(dayOf(ctx.now))} limit 1000`)
  if (homes.length === 0) return []
  const committees = await ctx.query(sql<{ id: string; name: string; path: string }>`
    select id, short_name as name, path from organisations.organisation
    where path = any(${homes.flatMap(({ path }) => superiorPaths(path))}::text[]) and kind = any(${issuingKinds}::text[])
      and dissolved_on is null and ${ctx.scope.covers(sql`path`)} order by path`)
  const issuers = new Set(homes.map((home) => committees.findLast(({ path }) => home.path.startsWith(path))))
  const keys = await queryTrustedKeys(ctx, keyPurposes.ISSUER, sql`k.holder_id = any(${committees.map(({ id }) => id)}::uuid[])`)
  const holders = new Set(keys.filter((key) => trustStatusAt(key, ctx.now) === 'TRUSTED').map(({ holderId }) => holderId))
  const waiting = committees.filter((committee) => issuers.has(committee) && !holders.has(committee.id))
  const [first] = waiting
  if (first === undefined) return []
  const others = waiting.length - 1
  return [
    {
      key: `floating ${post.node.id} issuerKey`,
      kind: 'floating.issuerKey',
      title: {
        zh: `${first.name}${others > 0 ? `等${waiting.length}个党委` : ''}的发证授权待启用`,
        en: `Issuer key needed: ${first.name}${others > 0 ? ` and ${others} more` : ''}`,
      },
      note: { zh: '有流动党员待领活动证，启用后党委才能发证。', en: 'Floating members are waiting for passes, which need this key.' },
      act: { zh: '启用授权', en: 'Activate key' },
      href: `/console/o/${first.id}/floating/keys`,
      postId: post.id,
      since: null,
      due: null,
    },
  ]
}
