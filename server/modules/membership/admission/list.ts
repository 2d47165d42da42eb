/** Lists the admissions of an organisation and of those below it. */
import { loadListedAnswers } from '#modules/core/cases'
import type { listAdmissions } from '#contract/membership/admission'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { nameOf } from '#modules/directory/organisations'
import { type Context, listPage, type Node, type Services, sql } from '#platform'
import { findAuthority } from './authority.ts'
import { findQuota, getBookStock, readOwnQuotas } from './booklets.ts'
import { isCandidate } from './join.ts'
import { admissionRows, canAdmit, isWithin, type StoredAdmission } from './rows.ts'
import { admissionProcedure } from './answers.ts'
import { type RowWithAnswers, serializeRows } from './summary.ts'

type Keys = Pick<Services, 'secrets'>

const allAnswerKeys = Object.values(admissionProcedure.forms).flatMap((form) => Object.keys(form))

/** Adds the answers of each case, and omits the cases that the caller cannot read. */
export async function withAnswers(ctx: Context, keys: Keys, rows: readonly StoredAdmission[]): Promise<RowWithAnswers[]> {
  const cases = rows.map((row) => ({ ...row, procedure: admissionProcedure.code, version: admissionProcedure.version }))
  const answers = await loadListedAnswers(ctx, keys, cases, allAnswerKeys)
  return rows.flatMap((row) => (answers.has(row.id) ? [{ ...row, answers: answers.get(row.id) ?? {} }] : []))
}

export async function listAdmissionsAt(
  ctx: Context,
  keys: Keys,
  node: Node,
  query: QueryOf<typeof listAdmissions>,
): Promise<ReturnsOf<typeof listAdmissions>> {
  const { ended, state } = query
  const due = sql`coalesce(ask_on, (select k.due_on from cases.case k where k.county = w.county and k.id = w.id))`
  const isEnded = state === undefined ? ended !== undefined : admissionProcedure.states[state]?.end !== undefined
  const { items, next } = await listPage(ctx, query, {
    ...admissionRows,
    where: sql`${isWithin(node)} and ${isEnded ? sql`closed_on is not null` : sql`closed_on is null`}`,
    filters: { state: sql`w.state` },
    search: { names: [nameOf(sql`w.organisation_id`), sql`(select m.name from members.member m where m.id = w.member_id)`] },
    order: isEnded ? sql`closed_on desc, id` : sql`${due}, id`,
  })
  // Only the branch itself starts an admission. A superior who started it could not approve it later.
  const begins = canAdmit(node) && node.id === ctx.post.node.id
  const mayJoin = begins && !ended && holds(ctx.post.role, 'write:member')
  const authority = await findAuthority(ctx, node)
  const books = authority && (await getBookStock(ctx, node))
  return {
    items: await serializeRows(ctx, await withAnswers(ctx, keys, items)),
    next,
    more: next !== null,
    begins,
    toJoin: mayJoin
      ? await ctx.query(sql<ReturnsOf<typeof listAdmissions>['toJoin'][number]>`
        select id as "memberId", name, identity_masked, stage from members.member m where county = ${node.county} and organisation_id = ${node.id} and ${isCandidate}
          and not exists (select from admission.way w where w.member_id = m.id and w.closed_on is null) order by pinyin, id`)
      : [],
    quota: await findQuota(ctx, node),
    ...(await readOwnQuotas(ctx, node)),
    authority,
    // A committee without the authority can still return its stock.
    books: authority?.canApprove === true || (books?.free ?? 0) > 0 ? books : null,
  }
}
