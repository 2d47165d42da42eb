/**
 * Submission tasks (报材料). For each due date, an information request appears on 今天 of every addressed unit until the unit submits or is
 * excused.
 */
import { findPlaces, audiencePathOf } from '#modules/directory/agencies'
import { type Context, defineSingleHook, type Node, type RawBuilder, type Services, sql, type Task } from '#platform'
import type { Answers } from '#procedures'
import { addDays, dayOf, countDaysInclusive } from '#rules'
import { loadListedAnswers } from '../list.ts'
import { nthDueDate, isAddressed, requestFormHook } from './requests.ts'
import { isPublishedToCaller } from '../publicCases.ts'
import { getProcedureDefinition } from '../caseDetail.ts'

interface ActiveRequest {
  id: string
  county: string
  procedure: string
  version: number
  askerId: string
  shownOn: string
  /** The date of this unit's latest submission. */
  reportedOn: string | null
}

/** Returns the page on which a request is answered, if it is not the general submission form. */
export const submissionLinkHook =
  defineSingleHook<(ctx: Context, requestId: string, unitId: string) => Promise<string | undefined>>('cases.submissionLink')

/** SQL: true if an objection has freed the unit from the request. */
export const isExcused = (requestId: RawBuilder<unknown>, unitId: RawBuilder<unknown>): RawBuilder<boolean> => sql`
  exists (select from cases.case a join cases.turn t on t.county = a.county and t.case_id = a.id
    where a.about_id = ${requestId} and a.procedure = 'info-objection' and a.state = 'EXCUSED' and t.node_id = ${unitId})`

/** The maximum number of active requests checked per unit. */
const maxRequests = 200

/**
 * Returns the start and due date of the current reporting period. A submission counts for the nearest due date, so a slightly late one does
 * not count for the next period, and missed periods do not accumulate.
 */
export function currentPeriod({ firstOn, every, times }: Answers, shownOn: string, today: string): { since: string; due: string | null } {
  if (typeof firstOn !== 'string') return { since: shownOn, due: null }
  let [since, due] = [shownOn, firstOn]
  for (let n = 1; n < Number(times); n += 1) {
    const next = nthDueDate(firstOn, every, n)
    const halfway = addDays(due, Math.ceil(countDaysInclusive(due, next) / 2))
    if (today < halfway) break
    since = halfway > shownOn ? halfway : shownOn
    due = next
  }
  return { since, due }
}

/**
 * Lists the submissions that this organisation or agency still owes, as tasks.
 * @param postId the post that gets the tasks
 */
export async function listDueSubmissions(
  ctx: Context,
  keys: Pick<Services, 'secrets'>,
  { id, path }: Pick<Node, 'id' | 'path'>,
  postId: string,
): Promise<Task[]> {
  const rows = await ctx.query(sql<ActiveRequest>`
    select k.id, k.county, k.procedure, k.version, k.received_by as "askerId", k.shown_on,
      (select max(a.opened_on) from cases.case a where a.about_id = k.id and a.procedure = 'info-answer' and a.organisation_id = ${id}) as reported_on
    from cases.case k
    where k.procedure = 'info-request' and k.shown_below not in ('', ${audiencePathOf(path)}) and ${isPublishedToCaller}
      and not ${isExcused(sql`k.id`, sql`${id}`)}
    order by k.shown_on desc, k.id desc limit ${maxRequests}`)
  if (rows.length === 0) return []
  const [answersByCase, requesters] = await Promise.all([
    loadListedAnswers(ctx, keys, rows, ['level', 'only', 'every', 'firstOn', 'times']),
    findPlaces(ctx, [...new Set(rows.map(({ askerId }) => askerId))]),
  ])
  const { code, words, area } = getProcedureDefinition('info-answer', 1)
  const found = await Promise.all(
    rows.map(async ({ id: requestId, askerId, shownOn, reportedOn }): Promise<Task[]> => {
      const [answers = {}, requester] = [answersByCase.get(requestId), requesters.find((each) => each.id === askerId)]
      const { since, due } = currentPeriod(answers, shownOn, dayOf(ctx.now))
      if (requester === undefined || (reportedOn !== null && reportedOn >= since) || !(await isAddressed(ctx, requester, answers, id)))
        return []
      const form = await ctx.hooks.find(requestFormHook)?.findSubmission(ctx, requestId, id)
      if (form?.isOwed === false) return []
      const { rest, every, dueBy } = answers as Partial<Record<string, string>>
      const note = every === 'ONCE' ? '' : `（${dueBy}）`
      return [
        {
          key: `cases owed ${requestId} ${postId}`,
          kind: 'cases.owed',
          title: { zh: `${words.zh}：${form?.title ?? rest}`, en: `${words.en}: ${form?.title ?? rest}` },
          note: { zh: `报${requester.name}${note}`, en: `To ${requester.name}${note}` },
          act: words,
          href:
            form?.href ??
            (await ctx.hooks.find(submissionLinkHook)?.(ctx, requestId, id)) ??
            `/services/${code}/apply?of=${id}&about=${requestId}&area=${area}`,
          postId,
          since,
          due: form?.due ?? due,
        },
      ]
    }),
  )
  return found.flat()
}
