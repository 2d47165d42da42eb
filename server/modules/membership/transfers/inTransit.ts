/** Transfers in transit (在途转接): lists open transfers into or out of an organisation's subtree, and marks the stuck ones. */
import { filterPages, loadListedAnswers } from '#modules/core/cases'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import type { listTransfers } from '#contract/membership/transfers'
import { nameOf } from '#modules/directory/organisations'
import { type Context, createMatcher, listPage, type LocalizedText, type Node, Scope, type Services, sql, type Task } from '#platform'
import { type Answers, isChosen } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { dayOf, countDaysInclusive } from '#rules'
import { goesToOutsideArea } from './areaChoices.ts'
import { inboundProcedures, stalledStates, textAnswer, inTransitStates } from './row.ts'

const isOpenWithin = ({ path }: Node) => {
  const scope = new Scope(path)
  return sql`t.is_open and (${scope.covers(sql`t.from_path`)} or ${scope.covers(sql`t.to_path`)})`
}

const countTransfers = (ctx: Context, node: Node) =>
  ctx.get(sql<{ total: number; stuck: number; since: string | null }>`
    select count(*)::int as total, count(*) filter (where stuck_on <= platform.today())::int as stuck, min(stuck_on) as since
    from transfers.transfer t where ${isOpenWithin(node)}`)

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

function getStuckReason({ state, due, stuckOn }: Row, validUntil: string | null, today: string): LocalizedText | null {
  if (stuckOn === null || stuckOn > today) return null
  if (state === 'EXPIRED')
    return { zh: '介绍信已过期，请联系本人后重开或收回。', en: 'Letter expired. Contact the member, then reissue or recall it.' }
  if (stalledStates.includes(state))
    return {
      zh: '已退回，请查看原因后变更去向或收回。',
      en: 'Returned. Check the reason, then change the destination or recall the letter.',
    }
  if (due !== null && due < today) {
    const days = countDaysInclusive(due, today) - 1
    return { zh: `已逾期${days}天，请催办。`, en: `${days} days overdue. Please follow up.` }
  }
  const left = countDaysInclusive(today, validUntil ?? today)
  return { zh: `有效期剩余${left}天（含今日），请提醒本人。`, en: `Expires in ${left} days, including today. Remind the member.` }
}

const nameIn = (answers: Answers, key: string): string => (isChosen(answers[key]) ? answers[key].name : textAnswer(answers, key))

export function listTransfersInTransit(
  ctx: Context,
  keys: Pick<Services, 'secrets'>,
  node: Node,
  query: QueryOf<typeof listTransfers>,
): Promise<ReturnsOf<typeof listTransfers>> {
  if (query.q === undefined) return loadPage(ctx, keys, node, query)
  const matches = createMatcher(query.q)
  return filterPages(
    query,
    (paging) => loadPage(ctx, keys, node, { ...query, ...paging }),
    ({ name, from, to, waitsAt, stateWords }) => matches({ names: [name, from, to, waitsAt], texts: [stateWords.zh, stateWords.en] }),
  )
}

async function loadPage(
  ctx: Context,
  keys: Pick<Services, 'secrets'>,
  node: Node,
  query: QueryOf<typeof listTransfers>,
): Promise<ReturnsOf<typeof listTransfers>> {
  const ofCase = sql`county = k.county and case_id = k.id`
  const { items: rows, next } = await listPage(ctx, query, {
    columns: sql<Row>`k.county, k.id, k.procedure, k.version, k.state, k.due_on as due, t.stuck_on, ${nameOf(sql`k.organisation_id`)} as owner, here.node_id as at,
      (select name from cases.concerned where ${ofCase} limit 1) as person,
      (select string_agg(${nameOf(sql`w.node_id`)}, '、' order by length(w.path) desc) from cases.turn w where ${ofCase} and done_on is null) as waits_at`,
    from: sql`transfers.transfer t join cases.case k on k.county = t.county and k.id = t.id
    join lateral (
      select node_id from cases.turn u where ${ofCase} and ${new Scope(node.path).covers(sql`u.path`)} order by length(u.path), u.since desc limit 1) here on true`,
    where: isOpenWithin(node),
    filters: { stuck: () => sql`t.stuck_on <= platform.today()` },
    order: sql`t.stuck_on, t.id`,
  })
  const listed = await loadListedAnswers(ctx, keys, rows, ['validUntil', 'where', 'signedBy'])
  const { total, stuck } = await countTransfers(ctx, node)
  const items = rows.map((row) => {
    const { id, procedure, version, state, at, owner, due } = row
    const answers = listed.get(id) ?? {}
    const isInbound = inboundProcedures.includes(procedure)
    const validUntil = (inTransitStates.includes(state) || state === 'EXPIRED' ? textAnswer(answers, 'validUntil') : '') || null
    const file =
      state === 'AWAY' && goesToOutsideArea(answers)
        ? ('LETTER' as const)
        : state === 'ARRIVED' && 'signedBy' in answers
          ? ('RECEIPT' as const)
          : null
    return {
      caseId: id,
      at,
      name: row.person ?? nameIn(answers, 'moving'),
      from: isInbound ? nameIn(answers, 'issuer') : owner,
      to: isInbound ? owner : nameIn(answers, 'committee') || nameIn(answers, 'addressee'),
      stateWords: findProcedure(procedure, version)?.states[state]?.words ?? { zh: '', en: '' },
      waitsAt: row.waitsAt ?? '',
      due,
      validUntil,
      stuck: getStuckReason(row, validUntil, dayOf(ctx.now)),
      file: at === ctx.post.node.id ? file : null,
    }
  })
  return { items, next, total, stuck }
}

/** Returns one summary task for a committee or department that has stuck transfers in its subtree. */
export async function stuckTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx
  if (!holds(post.role, 'change:organisation')) return []
  const { stuck, since } = await countTransfers(ctx, post.node)
  if (stuck === 0) return []
  return [
    {
      key: `transfers ${post.id}`,
      kind: 'transfers.stuck',
      title: { zh: `${stuck}件组织关系转接异常`, en: `Transfers needing attention: ${stuck}` },
      note: { zh: '含逾期、已退回、即将过期或已过期的转接。', en: 'Overdue, returned, expiring or expired.' },
      act: { zh: '查看详情', en: 'View details' },
      href: `/console/o/${post.node.id}/transfers`,
      postId: post.id,
      since,
      due: null,
    },
  ]
}

/** Lists the open transfers of this subtree that began on or before a day, with the paths of both sides. A side outside the platform is null. */
export const listOpenTransfers = (ctx: Context, node: Node, until: string): Promise<{ id: string; paths: (string | null)[] }[]> =>
  ctx.query(sql<{ id: string; paths: (string | null)[] }>`
    select t.id, array[t.from_path, t.to_path] as paths from transfers.transfer t join cases.case k on k.county = t.county and k.id = t.id
    where ${isOpenWithin(node)} and k.opened_on <= ${until}`)
