/**
 * Builds the case tasks on 今天, for applicants and for offices. Cases with the same procedure and state share one task, unless their
 * deadlines are in minutes.
 */
import { holds, isAgency } from '#contract/roles'
import { type Context, type Node, sql, type Task, type TasksOf } from '#platform'
import { type Answers, type CompiledCondition, isAgreed, isChosen, list, type Procedure, standsInWords, stepsAt } from '#procedures'
import { procedures } from '#procedures/definitions'
import { formatDay, dayOf, isDay, type LocalizedText } from '#rules'
import { lateIn, stillWaitedFor } from './workflow/overdue.ts'
import { apartFrom, isFor, listedIn } from './list.ts'
import { owedBy } from './reporting/dueSubmissions.ts'
import { timeOfDay } from './serialize.ts'
import { definitionOf } from './caseDetail.ts'

interface Line {
  procedure: string
  version: number
  /** The state, or the name of a step that is due in parallel (`owed`). */
  stands: string
  count: number
  since: string
  due: string | null
  /** Set if the deadline is measured in minutes. */
  dueAt: string | null
  /** The case that is due first. */
  id: string
  county: string
  name: string | null
  /** The office only follows the case and has nothing to do. */
  follows?: true
  /** The names of the overdue offices in a followed case. */
  late?: string | null
}

/** The number of task groups per office. Each query scans one index. */
const mostKinds = 12
const mostLooked = 500
/** The newest cases with a deadline in minutes get a task each, up to this limit. The same limit applies to followed cases. */
const mostAlone = 12

/** High-volume procedures, which are processed on their own pages. */
const paged = procedures.flatMap(({ code, page }) => (page === undefined ? [] : [code]))

export async function tasksOf(ctx: Context, keys: Parameters<TasksOf>[1]): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null) return ownTasks(ctx)
  if (!holds(post.role, 'take:case', true)) return []
  const all = (await Promise.all([waitingAt(ctx), followedAt(ctx)])).flat()
  // A grouped task shows no names, so only single cases need the exclusion check.
  const apart = await apartFrom(
    ctx,
    keys,
    all.filter(({ count }) => count === 1),
  )
  const lines = all.filter(({ id }) => !apart.has(id))
  const said = await listedIn(
    ctx,
    keys,
    lines.filter(({ count }) => count === 1),
  )
  const owed = await owedBy(ctx, keys, post.node, post.id)
  return [...lines.map((line) => taskOf(ctx, line, (line.count === 1 && said.get(line.id)) || {})), ...owed]
}

const waitingAt = (ctx: Context): Promise<Line[]> =>
  ctx.query(sql<Line>`
    with first as (
      select county, case_id, since, stands, due_on, due_at from cases.turn t where node_id = ${ctx.post.node.id} and done_on is null and ${isFor(ctx, ctx.post.node)}
      order by coalesce(due_on, '9999-12-31'::date), case_id limit ${mostLooked}),
    waiting as (
      select k.county, k.id, k.procedure, k.version, coalesce(t.stands, k.state) as stands, t.since, t.due_on, t.due_at,
        t.due_at is not null and k.procedure <> all(${paged}::text[]) as presses
      from first t join cases.case k on k.county = t.county and k.id = t.case_id)
    select procedure, version, stands, count(distinct id)::int as count, min(since)::text as since, min(due_on)::text as due, min(due_at) as due_at,
      (array_agg(id order by due_on, id))[1] as id, min(w.county) as county,
      (select c.name from cases.concerned c where c.case_id = (array_agg(w.id order by w.due_on, w.id))[1] and c.county = min(w.county) order by c.field limit 1) as name
    from waiting w
    group by procedure, version, stands, case when presses and id in (select id from waiting where presses order by due_at desc limit ${mostAlone}) then id end
    order by bool_or(presses) desc, min(due_on), min(since) limit ${mostKinds + 2 * mostAlone}`)

/** Lists the cases that this office follows and in which the caller has nothing to do. */
const followedAt = (ctx: Context): Promise<Line[]> =>
  ctx.query(sql<Line>`
    select k.procedure, k.version, k.state as stands, 1 as count, k.opened_on as since, l.due, l.due_at, l.late, k.id, k.county, null as name, true as follows
    from cases.case k, ${lateIn(ctx)} l
    where (k.county, k.id) in (select county, case_id from cases.turn t where node_id = ${ctx.post.node.id} and follows and ${isFor(ctx, ctx.post.node)})
      and not exists (
        select from cases.turn t where t.county = k.county and t.case_id = k.id and t.node_id = ${ctx.post.node.id} and t.done_on is null and ${isFor(ctx, ctx.post.node)})
    order by k.opened_on desc, k.id limit ${mostAlone}`)

/** @param said the listed answers, if the task is for a single case */
function taskOf({ post, now }: Context, line: Line, said: Answers): Task {
  const { procedure, version, stands, count, since, due, dueAt, id, follows } = line
  const defined = definitionOf(procedure, version)
  const { words, grave } = defined
  // An agreed appointment date is not a deadline.
  const until = isAgreed(defined, stands) ? null : due
  const level = grave?.answers.find((answer) => answer === said[grave.by])
  const { [level === undefined ? '' : (grave?.by ?? '')]: _marked, ...others } = said
  const where = standsInWords(defined, stands)
  const more = follows ? { zh: '（跟进）', en: ' (followed)' } : count > 1 ? { zh: `${count}件`, en: ` (${count})` } : { zh: '', en: '' }
  return {
    key: `cases ${post.id} ${procedure} ${stands}${count === 1 && (dueAt ?? follows) ? ` ${id}` : ''}`,
    kind: follows ? 'cases.follow' : 'cases.handle',
    title: { zh: `${words.zh}${more.zh}：${where.zh}`, en: `${words.en}${more.en}: ${where.en}` },
    note:
      count > 1 ? { zh: '最先到期的排在前面。', en: 'The first due stands first.' } : aboutOne(defined, line, others, until, dayOf(now)),
    act: actOf(defined, line),
    href: hrefOf(defined, line, post.node),
    postId: post.id,
    since,
    due: until,
    ...(dueAt !== null && { time: timeOfDay(dueAt) }),
    ...(level !== undefined && { grave: sentenceOf(defined, grave?.by ?? '', level) }),
  }
}

/**
 * Summarises the person and subject of a case.
 * @param until the due date shown next to the task
 */
function aboutOne(
  defined: Procedure<CompiledCondition>,
  { stands, name, late }: Line,
  said: Answers,
  until: string | null,
  today: string,
): LocalizedText {
  // Skip a date that only repeats the task's due date.
  const { until: dueBy, within } = defined.states[stands] ?? {}
  const answers = Object.entries(said).flatMap(([key, answer]) => {
    const text = isChosen(answer) ? answer.name : answer
    if ((key === dueBy && within === undefined && text === until) || typeof text !== 'string') return []
    return [isDay(text) ? formatDay(text, today) : sentenceOf(defined, key, text)]
  })
  const parts = [
    ...(name ? [{ zh: name, en: name }] : []),
    ...answers.filter(({ zh }) => zh !== late),
    ...(late ? [stillWaitedFor(late)] : []),
  ]
  // Remove duplicates, such as equal start and end dates.
  const about = parts.filter(({ zh }, i) => parts.findIndex((part) => part.zh === zh) === i)
  return { zh: about.map(({ zh }) => zh).join(' · '), en: about.map(({ en }) => en).join(' · ') }
}

/**
 * Chooses the label of the task's button, which only opens the case. The label is generic if several steps are possible or the step is
 * conditional. It is also generic if the step's name would suggest that the click completes it: a step without a form (已到场), or one
 * worded as done (办完了).
 */
function actOf(defined: Procedure<CompiledCondition>, { stands, count, follows }: Line): LocalizedText {
  if (follows) return { zh: '看进展', en: 'See how it goes' }
  const [[, next] = [], ...others] = stepsAt(defined, stands)
  const only = defined.steps[stands] ?? (others.length === 0 && next?.when === undefined ? next : undefined)
  return count > 1 || only?.form === undefined || only.words.zh.endsWith('了') ? { zh: '去办理', en: 'Handle' } : only.words
}

/** Returns the task's link. Applications to an agency open in the console. Other cases open in the user's current app. */
function hrefOf({ code, page, area }: Procedure<CompiledCondition>, { id, count }: Line, node: Node): string {
  if (page?.startsWith('/console/') === true) return `${page}?kind=${code}&${count > 1 ? 'view=waiting' : `case=${id}`}`
  if (page !== undefined) return `${page}${count > 1 ? '' : `/${id}`}?of=${node.id}`
  if (count > 1) return `/organisation/cases?kind=${code}&area=${area ?? 'services'}`
  if (area === 'governance' || area === 'data') return `/cases/${id}?of=${node.id}&kind=${code}&area=${area}`
  return isAgency(node) ? `/console/cases?case=${id}` : `/cases/${id}?of=${node.id}`
}

/** Returns the label of a selected option, or else the answer itself. */
function sentenceOf({ forms }: Procedure<CompiledCondition>, key: string, answer: string): LocalizedText {
  const { options } = Object.values(forms).find((form) => Object.hasOwn(form, key))?.[key] ?? {}
  return options?.[answer] ?? { zh: answer, en: answer }
}

async function ownTasks(ctx: Context): Promise<Task[]> {
  const { personId, subjectId } = ctx.account
  const rows = await ctx.query(sql<{
    id: string
    procedure: string
    version: number
    state: string
    side: string
    since: string
    due: string | null
  }>`
    select k.id, k.procedure, k.version, k.state, t.side, t.since, t.due_on as due from cases.turn t
    join cases.case k on k.county = t.county and k.id = t.case_id where t.person_id = any(${[personId, subjectId]}::uuid[]) and t.done_on is null order by t.due_on`)
  return rows.flatMap(({ id, procedure, version, state, side, since, due }): Task[] => {
    const defined = definitionOf(procedure, version)
    const { words, states } = defined
    const [step, next] = stepsAt(defined, state).find(([, { by }]) => list(by).includes(side)) ?? []
    if (next === undefined) return []
    return [
      {
        key: `cases ${id} ${state}`,
        kind: 'cases.answer',
        title: { zh: `${words.zh}：${next.words.zh}`, en: `${words.en}: ${next.words.en}` },
        note: states[state]?.words ?? words,
        act: next.words,
        href: `/cases/${id}?step=${step}`,
        postId: null,
        since,
        due,
      },
    ]
  })
}
