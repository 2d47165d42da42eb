/** Connects the roster to the record of deaths, in both directions. */
import { rolesWith } from '#contract/roles'
import { recordDeaths, withdrawDeaths } from '#modules/directory/persons'
import { type Context, identityReference, isUsablePostSql, type PersonReference, type RawBuilder, sql, tableBackfill } from '#platform'

/** Records the deaths of the members whose membership last ended by one. @param condition SQL condition on `members.member` */
const recordMemberDeaths = (ctx: Context, condition: RawBuilder<unknown>): Promise<void> =>
  recordDeaths(
    ctx,
    sql`select m.id, m.identity_sealed, m.identity_hash, (c.recorded_at at time zone 'Asia/Shanghai')::date as recorded_on
      from (select * from members.member where ${condition} and stage = 'FORMER' and identity_sealed <> '') m, lateral (
        select kind, recorded_at from members.change where county = m.county and member_id = m.id and (kind = 'DIED' or gain <> 0)
        order by place desc limit 1) c
      where c.kind = 'DIED'`,
  )

/** Call it after the ledger entry is written. */
export const recordMemberDeath = (ctx: Context, county: string, memberId: string): Promise<void> =>
  recordMemberDeaths(ctx, sql`county = ${county} and id = ${memberId}`)

/** Withdraws a death that was recorded for this member by mistake, if there is one. */
export const withdrawMemberDeath = (ctx: Context, memberId: string): Promise<void> => withdrawDeaths(ctx, sql`d.id = ${memberId}`)

export const deathsBackfill = tableBackfill('members.deaths', 'members.member', recordMemberDeaths)

export async function listMemberIdsByIdentity(ctx: Context, identityHash: Buffer): Promise<string[]> {
  const rows = await ctx.query(sql<{ id: string }>`select id from members.member where identity_hash = ${identityHash}`)
  return rows.map(({ id }) => id)
}

/** SQL: the branch of member `t`, or the nearest superior with an officer if the branch has none, as when its secretary has died. */
const handlerIdsSql = sql<string[]>`array[coalesce((
  with recursive line (id, parent_id, step) as (
    select id, parent_id, 0 from organisations.organisation where id = t.organisation_id
    union all select o.id, o.parent_id, step + 1 from organisations.organisation o join line on o.id = line.parent_id)
  select id from line where exists (
    select from platform.post p where p.node_id = line.id and p.role = any(${rolesWith('write:member')}::text[]) and ${isUsablePostSql})
  order by step limit 1), t.organisation_id)]`

/** Only the party organisation ends a membership, so a death that an agency has recorded gives the branch a task. */
export const identityNumberReference: PersonReference = identityReference({
  on: 'died',
  policy: 'ask',
  isLive: sql`t.stage <> 'FORMER' and t.membership <> 'TERMINATED'`,
  handlerIds: handlerIdsSql,
  nodeId: sql`t.organisation_id`,
  may: 'write:member',
  name: sql`t.name`,
  task: ({ id, name, nodeId }) => ({
    title: { zh: `核实${name}是否已去世`, en: `Check whether ${name} has died` },
    note: {
      zh: '该身份证号已有身后事办理记录。属实的，请办理党籍变更；有误的，请联系便民服务中心。',
      en: 'An agency has recorded a death with this ID number. If it is right, record the change of membership. If not, contact the service centre.',
    },
    act: { zh: '去核实', en: 'Check' },
    href: `/console/o/${nodeId}/members?member=${nodeId}~${id}`,
  }),
})
