/** Reads classes and their learners from the `training-class` and `enrolment` cases. */
import {
  activeStates,
  admittedStates,
  type Learner,
  type listClasses as listClassesOperation,
  type TrainingClass,
} from '#contract/education/classes'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { assertPeriod, type CaseDetail, filterPages, loadListedAnswers, readCaseDetail } from '#modules/core/cases'
import { nameOf, selectActiveSubtreeIds, selectOwnAndSuperiorIds } from '#modules/directory/organisations'
import { isRevokedEnrolment } from '#modules/party-life/study'
import {
  type Context,
  createMatcher,
  domainError,
  listPage,
  type LocalizedText,
  type Node,
  type RawBuilder,
  type RowSource,
  selectFrom,
  type Services,
  sql,
} from '#platform'
import { type Answers, getCaseState, isChosen } from '#procedures'
import { findProcedure } from '#procedures/definitions'

export type Keys = Pick<Services, 'secrets'>
export type Schedule = Pick<TrainingClass, 'title' | 'audience' | 'firstDay' | 'lastDay' | 'hours' | 'places' | 'roomName'>

/** A class, with the organisation that runs it. */
export interface OwnClass extends Schedule {
  id: string
  node: Node
  state: string
  detail: CaseDetail
}

/** Applications that await a decision or a place. */
export const waitingStates: readonly string[] = ['ASKED', 'WAITING']

/** Enrolments whose hours are credited. */
export const attendedStates: readonly string[] = ['ATTENDED', 'CERTIFIED', 'GRADUATED']

export const stateNameOf = (procedure: string, state: string): LocalizedText =>
  findProcedure(procedure)?.states[state]?.words ?? { zh: state, en: state }

export const toSchedule = ({ subject, whom, firstDay, lastDay, hours, places, room }: Answers): Schedule => ({
  title: String(subject),
  audience: String(whom),
  firstDay: String(firstDay),
  lastDay: String(lastDay),
  hours: Number(hours),
  places: Number(places),
  roomName: isChosen(room) ? room.name : '',
})

/** SQL: is case `k` a class that this organisation may see: its own, a subordinate's, or a superior's that is still open? */
export const isVisibleFrom = ({
  path,
}: Node): RawBuilder<boolean> => sql<boolean>`(k.procedure = 'training-class' and k.key_sealed is not null
  and (k.received_by in (${selectActiveSubtreeIds(path)}) or (k.closed_on is null and k.received_by in (${selectOwnAndSuperiorIds(path)}))))`

/** Gets a class that `node` runs. @throws DomainError NOT_FOUND */
export async function getOwnClass(ctx: Context, keys: Keys, node: Node, id: string, lock = false): Promise<OwnClass> {
  const isOwn = sql`k.id = ${id} and k.procedure = 'training-class' and k.received_by = ${node.id} and k.key_sealed is not null`
  const detail = await readCaseDetail(ctx, keys, isOwn, lock)
  return { id, node, state: getCaseState(detail.life), detail, ...toSchedule(detail.life.answers) }
}

export function assertNotCancelled({ state }: Pick<OwnClass, 'state'>): void {
  if (state === 'CALLED_OFF') throw domainError('WRONG_STATE', '该培训班已取消。', 'This class was cancelled.')
}

const countEnrolments = (states: readonly string[], condition: RawBuilder<unknown> = sql`true`) =>
  sql`(select count(*)::int from cases.case e where e.about_id = k.id and e.procedure = 'enrolment' and e.state = any(${states}::text[]) and ${condition})`
const countCredited = (states: readonly string[]) => countEnrolments(states, sql`not ${isRevokedEnrolment}`)

type ClassRow = Omit<TrainingClass, keyof Schedule | 'stateName'> & { county: string; procedure: string; version: number; openedOn: string }

const classRows: RowSource<ClassRow> = {
  columns: sql`k.id, k.county, k.procedure, k.version, k.opened_on, k.state, k.received_by as organisation_id, ${nameOf(sql`k.received_by`)} as organisation_name,
    ${countEnrolments(admittedStates)} as admitted_count, ${countEnrolments(waitingStates)} as waiting_count,
    ${countCredited(attendedStates)} as attended_count, ${countCredited(['GRADUATED'])} as graduated_count`,
  from: sql`cases.case k`,
}

/** SQL: the rows of the classes `k` that meet a condition, without what is encrypted. */
export const selectClasses = (condition: RawBuilder<unknown>): RawBuilder<ClassRow> => selectFrom(classRows, condition)

export function serializeClass(
  { county: _county, procedure, version: _version, openedOn: _openedOn, ...row }: ClassRow,
  answers: Answers,
): TrainingClass {
  return { ...row, ...toSchedule(answers), stateName: stateNameOf(procedure, row.state) }
}

/** Lists the most recently announced first. @throws DomainError INVALID for a reversed period */
export function listClasses(
  ctx: Context,
  keys: Keys,
  node: Node,
  query: QueryOf<typeof listClassesOperation>,
): Promise<ReturnsOf<typeof listClassesOperation>> {
  const { q, from, until } = query
  if ((q ?? from ?? until) === undefined) return loadClassPage(ctx, keys, node, query)
  assertPeriod(query)
  const matches = createMatcher(q)
  return filterPages(
    query,
    (paging) => loadClassPage(ctx, keys, node, { ...query, ...paging }),
    ({ title, audience, roomName, organisationName, firstDay }) =>
      firstDay >= (from ?? firstDay) &&
      firstDay <= (until ?? firstDay) &&
      matches({ names: [organisationName], texts: [title, audience, roomName] }),
  )
}

async function loadClassPage(
  ctx: Context,
  keys: Keys,
  node: Node,
  query: QueryOf<typeof listClassesOperation>,
): Promise<ReturnsOf<typeof listClassesOperation>> {
  const { items, next } = await listPage(ctx, query, {
    ...classRows,
    where: isVisibleFrom(node),
    filters: { own: () => sql`k.received_by = ${node.id}`, state: sql`k.state` },
    order: [
      ['day', sql`k.opened_on`, 'desc'],
      ['id', sql`k.id`, 'desc'],
    ],
  })
  const answers = await loadListedAnswers(ctx, keys, items)
  return { items: items.flatMap((row) => (answers.has(row.id) ? serializeClass(row, answers.get(row.id) ?? {}) : [])), next }
}

/** SQL: enrolments `e` with their learners `c`. */
export const enrolments = sql`cases.case e join cases.concerned c on c.county = e.county and c.case_id = e.id and c.field = 'member' and e.procedure = 'enrolment'`

/**
 * Lists a class's admitted and waiting learners that the caller may see, each member once.
 * @param memberIds only these
 */
export async function listLearners(ctx: Context, classId: string, memberIds?: readonly string[]): Promise<(Learner & { path: string })[]> {
  const isWaiting = sql`e.state = any(${waitingStates}::text[])`
  const rows = await ctx.query(sql<Omit<Learner, 'stateName'> & { path: string }>`
    select case_id, member_id, name, organisation_name, state, path from (
      select distinct on (c.member_id) e.id as case_id, c.member_id, c.name, o.short_name as organisation_name, o.path, e.state, e.number, ${isWaiting} as is_waiting,
        case when ${isWaiting} then (select min(at) from cases.entry n where n.county = e.county and n.case_id = e.id) end as applied_at
      from ${enrolments} join organisations.organisation o on o.id = e.organisation_id
      where e.about_id = ${classId} and e.state = any(${[...admittedStates, ...waitingStates]}::text[])
        and ${memberIds === undefined ? sql`true` : sql`c.member_id = any(${memberIds}::uuid[])`}
      order by c.member_id, ${isWaiting}, e.number) learner
    order by is_waiting, case when not is_waiting then path end, applied_at, substr(number, 7)`)
  return rows.map((row) => ({ ...row, stateName: stateNameOf('enrolment', row.state) }))
}

/** SQL: the caller's enrolments `e`. */
export const ownEnrolments = (ctx: Context): RawBuilder<unknown> => sql`cases.turn t
  join cases.case e on e.county = t.county and e.id = t.case_id and e.procedure = 'enrolment' and t.first and t.person_id = ${ctx.account.subjectId}`

/**
 * Gets the caller's member id and the organisation that runs their class. It decrypts nothing, because every exam request calls it.
 * @throws DomainError NOT_FOUND unless the caller is enrolled; WRONG_STATE unless the enrolment is in one of `states`
 */
export async function getOwnEnrolment(
  ctx: Context,
  classId: string,
  states = activeStates,
): Promise<{ memberId: string; organiser: Pick<Node, 'id' | 'county' | 'path'> }> {
  const { state, memberId, ...organiser } = await ctx.get(sql<{
    state: string
    memberId: string
    id: string
    county: string
    path: string
  }>`
    select e.state, t.person_id as member_id, o.id, o.county, o.path from ${ownEnrolments(ctx)} join organisations.organisation o on o.id = e.received_by
    where e.about_id = ${classId} order by e.state = any(${states}::text[]) desc, e.opened_on desc limit 1`)
  if (states.includes(state)) return { memberId, organiser }
  const { zh, en } = stateNameOf('enrolment', state)
  throw domainError('WRONG_STATE', `您的报名状态为“${zh}”，不能进行此操作。`, `Your enrolment is “${en}”, so this is not possible.`)
}
