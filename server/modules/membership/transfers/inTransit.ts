/** Transfers in transit (在途转接): lists open transfers into or out of an organisation's subtree, and marks the stuck ones. */
import { listedIn } from '#modules/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import type { listTransfers } from '#contract/membership/transfers'
import { nameOf } from '#modules/directory/organisations'
import { type Context, type Node, Scope, type LocalizedText, type Services, sql, type Task } from '#platform'
import { type Answers, isChosen } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { dayOf, daysFrom } from '#rules'
import { stranded, textOf, travelling } from './row.ts'

const mostListed = 200

const touches = ({ path }: Node) => {
  const scope = new Scope(path)
  return sql`t.is_open and (${scope.covers(sql`t.from_path`)} or ${scope.covers(sql`t.to_path`)})`
}

const count = (ctx: Context, node: Node) =>
  ctx.get(sql<{ total: number; stuck: number; since: string | null }>`
    select count(*)::int as total, count(*) filter (where stuck_on <= platform.today())::int as stuck, min(stuck_on) as since
    from transfers.transfer t where ${touches(node)}`)

interface Row {
  county: string
  id: string
  procedure: string
  version: number
  state: string
  due: string | null
  stuckOn: string | null
  owner: string
  person: string | null
  waitsAt: string | null
  at: string
}

function whyStuck({ state, due, stuckOn }: Row, validUntil: string | null, today: string): LocalizedText | null {
  if (stuckOn === null || stuckOn > today) return null
  if (state === 'EXPIRED')
    return { zh: '信已过期：请联系本人，重开或收回。', en: 'Expired: ask the member, then issue it anew or take it back.' }
  if (stranded.includes(state))
    return { zh: '被退回：请看原因，改去向或收回。', en: 'Sent back: read why, then send it anew or take it back.' }
  if (due !== null && due < today) {
    const days = daysFrom(due, today) - 1
    return { zh: `超过期限${days}天，请催办。`, en: `Late by ${days} days; please ask after it.` }
  }
  const left = daysFrom(today, validUntil ?? today)
  return { zh: `连今天还有${left}天过期，请提醒本人。`, en: `It expires in ${left} days, today included; remind the member.` }
}

const nameIn = (said: Answers, key: string): string => (isChosen(said[key]) ? said[key].name : textOf(said, key))

export async function listAt(ctx: Context, keys: Pick<Services, 'secrets'>, node: Node): Promise<ReturnsOf<typeof listTransfers>> {
  const its = sql`county = k.county and case_id = k.id`
  const rows = await ctx.query(sql<Row>`
    select k.county, k.id, k.procedure, k.version, k.state, k.due_on as due, t.stuck_on, ${nameOf(sql`k.organisation_id`)} as owner, here.node_id as at,
      (select name from cases.concerned where ${its} limit 1) as person,
      (select string_agg(${nameOf(sql`w.node_id`)}, '、' order by length(w.path) desc) from cases.turn w where ${its} and done_on is null) as waits_at
    from transfers.transfer t join cases.case k on k.county = t.county and k.id = t.id
    join lateral (
      select node_id from cases.turn u where ${its} and ${new Scope(node.path).covers(sql`u.path`)} order by length(u.path), u.since desc limit 1) here on true
    where ${touches(node)} order by t.stuck_on, t.id limit ${mostListed}`)
  const listed = await listedIn(ctx, keys, rows, ['validUntil', 'where', 'signedBy'])
  const { total, stuck } = await count(ctx, node)
  const items = rows.map((row) => {
    const { id, procedure, version, state, at, owner, due } = row
    const said = listed.get(id) ?? {}
    const comes = procedure === 'transfer-in'
    const validUntil = (travelling.includes(state) || state === 'EXPIRED' ? textOf(said, 'validUntil') : '') || null
    const file =
      state === 'AWAY' && said['where'] === 'OUTSIDE'
        ? ('LETTER' as const)
        : state === 'ARRIVED' && 'signedBy' in said
          ? ('RECEIPT' as const)
          : null
    return {
      caseId: id,
      at,
      name: row.person ?? nameIn(said, 'moving'),
      from: comes ? nameIn(said, 'issuer') : owner,
      to: comes ? owner : nameIn(said, 'committee') || nameIn(said, 'addressee'),
      stateWords: findProcedure(procedure, version)?.states[state]?.words ?? { zh: '', en: '' },
      waitsAt: row.waitsAt ?? '',
      due,
      validUntil,
      stuck: whyStuck(row, validUntil, dayOf(ctx.now)),
      file: at === ctx.post.node.id ? file : null,
    }
  })
  return { items, total, stuck }
}

/** Returns one summary task for a committee or department that has stuck transfers in its subtree. */
export async function stuckTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx
  if (!holds(post.role, 'change:organisation')) return []
  const { stuck, since } = await count(ctx, post.node)
  if (stuck === 0) return []
  return [
    {
      key: `transfers ${post.id}`,
      kind: 'transfers.stuck',
      title: { zh: `${stuck}件组织关系转接卡住了`, en: `Transfers that are stuck: ${stuck}` },
      note: { zh: '超期、被退回、快过期或已过期的。', en: 'Late, sent back, about to expire or expired.' },
      act: { zh: '看卡在哪里', en: 'See where' },
      href: `/console/o/${post.node.id}/transfers`,
      postId: post.id,
      since,
      due: null,
    },
  ]
}
