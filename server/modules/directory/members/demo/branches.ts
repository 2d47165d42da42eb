/** Selects the branches that get a demo history. */
import { demoId, findNodes } from '#modules/directory/organisations'
import { type Context, type Node, sql } from '#platform'

/** The branches of the users on the sign-in page, and one below the assessed highway office. */
const featuredBranchIds = [
  demoId('branch', '隔界村'),
  demoId('branch', '530602104206', '1'),
  demoId('branch', '昭通驻昆流动党员'),
  demoId('branch', '532301102006', '5'),
  demoId('highways', '532301000000'),
  demoId('highways', '530602000000'),
]

/** The grassroots committees of the users on the sign-in page. */
export const featuredCommitteeIds: readonly string[] = [
  ...['532530102000', '530602104000', '532301102000'].map((township) => demoId('committee', township)),
  demoId('village', '532301102006'),
  demoId('floating', 'committee'),
  demoId('highways'),
]

export interface DemoSite {
  branch: Node
  /** The nearest committee above the branch. */
  committee: Node
  /** Four digits. */
  prefecture: string
  isFeatured: boolean
  /** 0 below a committee with a demo user. Other branches with at least ten full members are numbered from 1 in each prefecture. */
  sample: number
}

/** Lists the branches whose `sample` is at most `perPrefecture`, in a fixed order. */
export async function listDemoSites(ctx: Context, perPrefecture: number): Promise<DemoSite[]> {
  const rows = await ctx.query(sql<{ id: string; committeeId: string; prefecture: string; sample: number }>`
    with branch as (
      select b.id, c.id as committee_id, left(b.area_code, 4) as prefecture, t.full_members,
        c.id = any(${featuredCommitteeIds}::uuid[]) as is_staffed
      from members.tally t join organisations.organisation b on b.id = t.organisation_id and b.dissolved_on is null
      join organisations.organisation p on p.id = b.parent_id
      cross join lateral (select case when p.kind = 'GENERAL_BRANCH' then p.parent_id else p.id end as id) c)
    select * from (
      select id, committee_id, prefecture, case when is_staffed then 0 else row_number() over (partition by prefecture, is_staffed order by id) end as sample
      from branch where full_members >= case when is_staffed then 2 else 10 end) s
    where sample <= ${perPrefecture} order by sample, prefecture, id`)
  const found = await findNodes(ctx, [...new Set(rows.flatMap(({ id, committeeId }) => [id, committeeId]))])
  const nodes = new Map(found.map((node) => [node.id, node]))
  return rows.flatMap(({ id, committeeId, ...rest }) => {
    const [branch, committee] = [nodes.get(id), nodes.get(committeeId)]
    return branch && committee ? { ...rest, branch, committee, isFeatured: featuredBranchIds.includes(id) } : []
  })
}
