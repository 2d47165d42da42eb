/** The demo's walls: one for the unit of each committee administrator and government officer. No display is behind them. */
import { demoId } from '#modules/directory/organisations'
import { type Context, insert, sql } from '#platform'

export async function seed(ctx: Context): Promise<void> {
  const owners = await ctx.query(sql<{ unitId: string }>`
    select distinct p.node_id as unit_id from identity.demo_person d join platform.account a on a.name = d.name join platform.post p on p.account_id = a.id
    where p.role in ('ORG_DEPARTMENT', 'COMMITTEE_ADMIN', 'AGENCY_HEAD', 'CASE_OFFICER')
    except select unit_id from boards.wall`)
  const hoursAgo = (hours: number) => new Date(ctx.now.getTime() - hours * 3_600_000)
  const times = { pairedAt: hoursAgo(24 * 40), steeredAt: hoursAgo(24 * 3), seenAt: hoursAgo(15) }
  await ctx.query(
    insert(
      'boards.wall',
      owners.map(({ unitId }) => ({ id: demoId('wall', unitId), unitId, name: '一楼大厅展示屏', ...times })),
    ),
  )
}
