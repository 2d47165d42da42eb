/** A guide steps a kiosk from a phone. The kiosk asks for the latest step, so it needs no account and writes nothing. */
import type * as contract from '#contract/education/exhibition'
import type { ParamsOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { type Context, domainError, DomainError, sql } from '#platform'
import { selectHalls } from './read.ts'

type Kiosk = ParamsOf<typeof contract.getKioskStep>

/** A superior's hall may stand in a subordinate's building, so officers on either side can guide. @throws DomainError NOT_FOUND, NOT_ALLOWED */
export async function stepKiosk(ctx: Context, { hallId, code }: Kiosk, exhibitId: string | null): Promise<void> {
  const { path, published } = await ctx.get(selectHalls(sql`h.id = ${hallId} and h.published is not null`))
  const isGuide = ctx.account.posts.some(
    ({ role, node }) => holds(role, 'take:case', true) && (path.startsWith(node.path) || node.path.startsWith(path)),
  )
  if (!isGuide) throw domainError('NOT_ALLOWED', '仅展厅工作人员可以导览。', 'Only the staff of a hall can guide a tour.')
  if (exhibitId !== null && published?.exhibits.some(({ id }) => id === exhibitId) !== true) throw new DomainError('NOT_FOUND')
  await ctx.query(sql`
    insert into exhibition.kiosk_step values (${hallId}, ${code}, ${exhibitId}, 1, platform.now())
    on conflict (hall_id, code) do update set exhibit_id = excluded.exhibit_id, step = kiosk_step.step + 1, stepped_at = excluded.stepped_at`)
}

export async function getKioskStep(ctx: Context, { hallId, code }: Kiosk): Promise<ReturnsOf<typeof contract.getKioskStep>> {
  const found = await ctx.find(sql<{ exhibitId: string | null; step: number }>`
    select case when stepped_at > platform.now() - interval '10 minutes' then exhibit_id end as exhibit_id, step
    from exhibition.kiosk_step where hall_id = ${hallId} and code = ${code}`)
  return found ?? { exhibitId: null, step: 0 }
}
