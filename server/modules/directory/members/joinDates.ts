/** A member's joining date: the day on which the branch meeting approved the admission. */
import { type Context, type Node, Scope, sql } from '#platform'

/** Lists the branch's members who have a joining date (入党时间), ordered by name. Source: MEM-JOIN-DATE. */
export function listJoinDates(ctx: Context, branch: Node): Promise<{ memberId: string; name: string; joinedOn: string }[]> {
  return ctx.query(sql<{ memberId: string; name: string; joinedOn: string }>`
    select id as "memberId", name, joined_on from members.member m
    where county = ${branch.county} and ${new Scope(branch.path).covers(sql`m.path`)} and stage in ('FULL', 'PROBATIONARY') and membership = 'NORMAL'
      and joined_on is not null
    order by pinyin, id`)
}
