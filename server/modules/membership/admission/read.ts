/** Admission queries: an organisation's list, one admission in detail, the candidate's own view, and due tasks. */
import type { z } from 'zod'
import { listedIn, present, readAt, readShown, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import type { Admission, AdmissionRow, getMyAdmission, listAdmissions } from '#contract/membership/admission'
import type { ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { findNodes, seatsOf, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import { type Context, DomainError, type Node, type RawBuilder, type Services, sql, type Task, type TasksOf } from '#platform'
import { type Answers, isKnown, isMember } from '#procedures'
import { approvalBy, dayOf } from '#rules'
import { approves, quotaOf, stockOf } from './booklets.ts'
import { correctable, isCorrection } from './stepDates.ts'
import { isOnTheWay } from './join.ts'
import { admits, candidateOf, isWithin, type Row, rowsWhere, wayOf } from './rows.ts'
import { gatheringsFor, motionsIn, outcomeOf } from './votes.ts'
import { aheadOf, defined, missingIn, namesIn, nextOf, papersOf, said, say, stagesOf, sumsOf, toUse, type Way } from './progress.ts'

type Keys = Pick<Services, 'secrets'>
type Shown = z.output<typeof Admission>
type Listed = Row & { answers: Answers }

const mostListed = 200
const everyAnswer = Object.values(defined.forms).flatMap((form) => Object.keys(form))

async function withAnswers(ctx: Context, keys: Keys, rows: readonly Row[]): Promise<Listed[]> {
  const cases = rows.map((row) => ({ ...row, procedure: defined.code, version: defined.version }))
  const answers = await listedIn(ctx, keys, cases, everyAnswer)
  return rows.flatMap((row) => (answers.has(row.id) ? [{ ...row, answers: answers.get(row.id) ?? {} }] : []))
}

/** Labels a deadline as the platform's suggestion, for steps where the regulations set none. */
const proposed = (day: string) => ({
  day,
  sentence: say(
    '细则没有规定时限，这是平台建议的日子，过了会告诉上级。',
    'The regulations give no time. After this day the superior is told.',
  ),
})

async function presentRows(ctx: Context, rows: readonly Listed[]): Promise<z.output<typeof AdmissionRow>[]> {
  const today = dayOf(ctx.now)
  const branches = await findNodes(ctx, [...new Set(rows.map(({ organisationId }) => organisationId))])
  const superiors = await superiorsOf(
    ctx,
    branches.map(({ path }) => path),
  )
  const cases = await ctx.query(sql<{ id: string; number: string; dueOn: string | null; name: string | null }>`
    select k.id, k.number, k.due_on, (select m.name from members.member m where m.id = r.member_id) as name
    from unnest(${rows.map(({ county }) => county)}::text[], ${rows.map(({ id }) => id)}::uuid[], ${rows.map(({ memberId }) => memberId)}::uuid[]) r(county, id, member_id)
    join cases.case k using (county, id)`)
  return rows.map((row) => {
    const { id, memberId, organisationId, state, answers } = row
    const { number = '', dueOn = null, name = null } = cases.find((one) => one.id === id) ?? {}
    const branch = branches.find((one) => one.id === organisationId)
    const committee = ancestorsOf(branch?.path ?? '', superiors).findLast(approves)
    const next = nextOf(row, today)
    const latest = next?.latest ?? (dueOn === null ? null : proposed(dueOn))
    const bare = (reckoned: typeof latest) => reckoned && { day: reckoned.day, sentence: reckoned.sentence }
    return {
      id,
      memberId,
      name: name ?? namesIn(answers, 'candidate'),
      tag: number.slice(-4),
      organisationId,
      organisationName: branch?.name ?? '',
      state,
      stateWords: defined.states[state]?.words ?? defined.words,
      next: next && {
        number: next.number,
        words: next.words,
        by: (next.isCommittees ? committee : branch)?.name ?? '',
        earliest: bare(next.earliest),
        latest: bare(latest),
        ahead: aheadOf(next.number, row),
        late: latest !== null && latest.day < today,
      },
      missing: next === null ? [] : missingIn(row, today),
    }
  })
}

export async function list(ctx: Context, keys: Keys, node: Node, ended: boolean): Promise<ReturnsOf<typeof listAdmissions>> {
  const due = sql`coalesce(ask_on, (select k.due_on from cases.case k where k.county = w.county and k.id = w.id))`
  const which = ended ? sql`closed_on is not null order by closed_on desc` : sql`closed_on is null order by ${due}`
  const rows = await rowsWhere(ctx, sql`${isWithin(node)} and ${which}, id limit ${mostListed + 1}`)
  // Only the branch itself starts an admission. A superior who started it could not approve it later.
  const begins = admits(node) && node.id === ctx.post.node.id
  const mayJoin = begins && !ended && holds(ctx.post.role, 'write:member')
  return {
    items: await presentRows(ctx, await withAnswers(ctx, keys, rows.slice(0, mostListed))),
    more: rows.length > mostListed,
    begins,
    toJoin: mayJoin
      ? await ctx.query(sql<ReturnsOf<typeof listAdmissions>['toJoin'][number]>`
        select id as "memberId", name, identity_masked, stage from members.member m where county = ${node.county} and organisation_id = ${node.id} and ${isOnTheWay}
          and not exists (select from admission.way w where w.member_id = m.id and w.closed_on is null) order by pinyin, id`)
      : [],
    quota: await quotaOf(ctx, node),
    books: approves(node) ? await stockOf(ctx, node) : null,
  }
}

/** Loads an admission at this organisation or below. Callers cannot read their own file. @throws DomainError NOT_FOUND */
export async function readWithin(ctx: Context, keys: Keys, node: Node, caseId: string): Promise<CaseDetail> {
  const isIt = sql`k.id = ${caseId} and exists (
    select from admission.way w where w.county = k.county and w.id = k.id and ${isWithin(node)} and w.member_id is distinct from ${ctx.account.subjectId})`
  return readCaseDetail(ctx, keys, isIt)
}

const rowOf = (whole: CaseDetail): Listed => ({
  ...wayOf(whole),
  id: whole.id,
  memberId: candidateOf(whole).memberId,
  organisationId: whole.organisationId ?? '',
})

/** Returns form defaults: today for dates, the caller as the acting person, the mentors as introducers, and the next book in stock. */
async function knownTo(ctx: Context, step: string, { answers }: Way, asked: readonly string[]): Promise<Answers> {
  const { form = '', again } = defined.steps[step] ?? {}
  const days = Object.entries(defined.forms[form] ?? {}).filter(([, { type, optional }]) => type === 'day' && optional !== true)
  const usual: Answers = {
    ...Object.fromEntries(days.map(([key]) => [key, dayOf(ctx.now)])),
    talker: ctx.account.name,
    interviewer: ctx.account.name,
    leader: ctx.account.name,
    recommendedBy: ['MEMBERS'],
    keptIn: 'COMMITTEE',
    introducer: answers['mentor'],
    secondIntroducer: answers['secondMentor'],
    day: null,
    bookNumber: asked.includes('bookNumber') ? (await stockOf(ctx, ctx.post.node)).next : null,
  }
  const known = again === true ? answers : usual
  return Object.fromEntries(asked.flatMap((key) => (known[key] === undefined || known[key] === null ? [] : [[key, known[key]]])))
}

/**
 * Lists the steps that the caller's post may take, each with the form fields still to fill in.
 * @param decided a step that a meeting has decided but that has not been applied yet
 */
async function actsIn(ctx: Context, keys: Keys, whole: CaseDetail, decided: string | undefined): Promise<Shown['acts']> {
  const [way, today] = [wayOf(whole), dayOf(ctx.now)]
  const mine = await readAt(ctx, keys, ctx.post.node, whole.id).catch((error: unknown) => {
    if (error instanceof DomainError) return undefined
    throw error
  })
  const { steps = [] } = mine === undefined ? {} : await present(ctx, mine.whole, mine.reader)
  const missing = papersOf(way, today).filter(({ stands }) => stands === 'MISSING')
  const approval = way.state === 'INTERVIEWED' ? approvalBy(said(way.answers, 'admittedOn'), way.county) : undefined
  const next = nextOf(way, today)
  const acts: Shown['acts'] = []
  for (const { step, words, form: name } of steps) {
    const options = isCorrection(step) ? correctable(whole, step) : Object.fromEntries(missing.map((one) => [one.paper, one.words]))
    if ((step === 'hold' || isCorrection(step)) && Object.keys(options).length === 0) continue
    const questions = Object.entries(defined.forms[name ?? ''] ?? {})
      .filter(([key, field]) => !isKnown(field) && (key !== 'delay' || today > (approval?.day ?? '')))
      .map(([key, field]) => [key, key === 'held' || key === 'which' ? { ...field, options } : field] as const)
    if (questions.length === 0 && step !== decided) continue
    if (defined.steps[step]?.by === 'committee' && !approves(ctx.post.node)) continue
    const form = Object.fromEntries(questions) as Shown['acts'][number]['form']
    const main = step === next?.step && (next.askOn ?? today) <= today
    acts.push({ step, words, main, form, known: await knownTo(ctx, step, way, Object.keys(form)) })
  }
  return acts
}

const factsOf = (facts: readonly (readonly [zh: string, en: string, value: string])[]) =>
  facts.flatMap(([zh, en, value]) => (value === '' ? [] : [{ words: { zh, en }, value }]))

const helpersIn = (answers: Answers) =>
  [
    ['培养联系人', 'Mentors', namesIn(answers, 'mentor', 'secondMentor')],
    ['入党介绍人', 'Introducers', namesIn(answers, 'introducer', 'secondIntroducer')],
  ] as const

export async function get(ctx: Context, keys: Keys, whole: CaseDetail): Promise<Shown> {
  const [way, today] = [wayOf(whole), dayOf(ctx.now)]
  const { answers, state } = way
  const [row] = await presentRows(ctx, [rowOf(whole)])
  if (row === undefined) throw new DomainError('NOT_FOUND')
  const motions = motionsIn(way)
  const { decided, amiss } = await outcomeOf(ctx, whole)
  const mayPlan = holds(ctx.post.role, 'write:gathering', ctx.post.node.id === whole.organisationId)
  const [title, counted, countedEn] = ['resolved', 'counted', 'countedEn'].map((key) => said(answers, key))
  const last = whole.rows.findLast((entry, n) => entry.state !== whole.rows[n - 1]?.state)
  ctx.audit({ operation: 'admission.getAdmission', county: whole.county, subjectId: row.memberId, rows: 1 })
  return {
    ...row,
    stages: stagesOf(way, today),
    facts: factsOf([
      ...helpersIn(answers),
      ['志愿书编号', 'Application book', state === 'TRAINED' || state === 'SPOILT' ? '' : said(answers, 'bookNumber')],
      ['曾有党籍，至', 'Once a member, until', said(answers, 'formerUntil')],
      ['原党支部', 'Former branch', said(answers, 'formerBranch')],
    ]),
    sums: sumsOf(way),
    papers: [...toUse(way).map((paper) => ({ ...paper, stands: 'TO_USE' as const, printed: true })), ...papersOf(way, today)],
    acts: await actsIn(ctx, keys, whole, decided?.step),
    seen: whole.rows.length,
    returned: said(last?.answers ?? {}, 'reason') || null,
    resolved: [13, 16, 17, 24].includes(row.next?.number ?? 0) ? say(`${title}：${counted}`, `“${title}”: ${countedEn || counted}`) : null,
    meeting:
      motions.length === 0
        ? null
        : {
            motions: mayPlan ? motions : [],
            gatherings: await gatheringsFor(ctx, whole, today),
            amiss,
          },
  }
}

/** Finds the caller's open admission, or else their most recent one. @param which an extra SQL condition on `w` */
async function findOwn(ctx: Context, keys: Keys, which: RawBuilder<unknown> = sql`true`): Promise<CaseDetail | undefined> {
  const [row] = await rowsWhere(
    ctx,
    sql`member_id in (select admission.records_of(${ctx.account.id})) and ${which} order by closed_on desc nulls first, state = 'MOVED' limit 1`,
  )
  return row && readShown(ctx, keys, row)
}

export async function getOwn(ctx: Context, keys: Keys): Promise<ReturnsOf<typeof getMyAdmission>> {
  const whole = await findOwn(ctx, keys)
  const [row] = whole === undefined ? [] : await presentRows(ctx, [rowOf(whole)])
  if (whole === undefined || row === undefined) return null
  const secretary = (await seatsOf(ctx, [row.organisationId])).find(({ role }) => role === '书记')?.name ?? ''
  const { organisationName, stateWords, next } = row
  const ask = factsOf([...helpersIn(whole.life.answers), ['支部书记', 'Branch secretary', secretary]])
  return { organisationName, stateWords, next, stages: stagesOf(wayOf(whole), dayOf(ctx.now)), ask }
}

const mostTasks = 12

/**
 * Lists reminders for the branch, and for a probationary member who must request full membership. The case engine creates no tasks for
 * these steps, because they have no time limit.
 */
export const tasksOf: TasksOf = async (ctx, keys) => {
  const { post, account } = ctx.caller
  const today = dayOf(ctx.now)
  if (post === null) {
    const whole = account?.subjectId ? await findOwn(ctx, keys, sql`state = 'PROBATION' and ask_on <= ${today}`) : undefined
    const { number, latest = null, askOn = null } = (whole && nextOf(wayOf(whole), today)) ?? {}
    if (number !== 22 || latest === null) return []
    const title = say('预备期快满了：请写转正申请书交给支部', 'Your probation ends: write your request and give it to the branch')
    const task = { key: 'admission own', kind: 'admission.request', title, note: latest.sentence, act: say('看进程', 'See my way') }
    return [{ ...task, href: '/me/admission', postId: null, since: askOn, due: latest.day }]
  }
  if (!admits(post.node) || !holds(post.role, 'take:case')) return []
  const isDue = sql`organisation_id = ${post.node.id} and closed_on is null and ask_on <= ${today} and member_id is distinct from ${ctx.account.subjectId}`
  const rows = await withAnswers(ctx, keys, await rowsWhere(ctx, sql`${isDue} order by ask_on, id limit ${mostTasks}`))
  return rows.flatMap((row): Task[] => {
    const next = nextOf(row, today)
    const { candidate } = row.answers
    if (next === null || !isMember(candidate)) return []
    return [
      {
        key: `admission ${row.id}`,
        kind: 'admission.due',
        title: say(`发展党员：${candidate.name}，${next.words.zh}`, `Admission of ${candidate.name}: ${next.words.en}`),
        note:
          next.step === 'choose'
            ? say('申请已有一段时间，条件成熟的可以研究确定。', 'They applied a while ago: decide when they are ready.')
            : ((next.latest ?? next.earliest)?.sentence ?? next.words),
        act: defined.steps[next.step]?.words ?? next.words,
        href: `/admissions/${row.id}?of=${post.node.id}`,
        postId: post.id,
        since: next.askOn,
        due: next.latest?.day ?? null,
      },
    ]
  })
}
