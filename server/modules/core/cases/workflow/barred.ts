/** Decides whom separation of duties bars from a step. Routing, tasks, notifications and the step itself all ask here. */
import { nameDots } from '#modules/directory/members'
import { type Context, type Contributors, isContributorSql, opaqueArray, type RawBuilder, sql } from '#platform'
import {
  type CompiledCondition,
  getChildAnswer,
  getChosenRecords,
  getMemberAnswers,
  getPersonAnswers,
  isMember,
  list,
  listJointStepActors,
  type Procedure,
  waysOf,
  isOffice,
  permissionOf,
} from '#procedures'
import { agenciesAbove, findPlaces, type Office } from '#modules/directory/agencies'
import { listAlternateApprovers } from '#modules/directory/organisations'
import type { CaseDetail } from '../caseDetail.ts'
import { excludedAccountIds, fileSubjectId } from './parties.ts'

/** Returns the ids of all members named in any entry, including answers that were later replaced. */
const allNamedMemberIds = ({ rows }: Pick<CaseDetail, 'rows'>): string[] =>
  rows.flatMap(({ answers }) =>
    Object.values(answers)
      .flat()
      .flatMap((answer) => (isMember(answer) ? [answer.memberId] : [])),
  )

/** Checks whether the step decides the case, directly or through a later timeout. People named in the case may not take such a step. */
export const isDecision = ({ states, steps }: Procedure<CompiledCondition>, step: string): boolean => {
  const leadsTo = (name: string) => waysOf(steps[name] ?? { to: [] }, '').flatMap((state) => states[state] ?? [])
  const follows = leadsTo(step).flatMap(({ otherwise }) => list(otherwise ?? []).flatMap(leadsTo))
  return (
    (steps[step]?.notWhoDid ?? steps[step]?.judges) !== undefined ||
    [...leadsTo(step), ...follows].some(({ end, certificate }) => end === 'done' || certificate !== undefined)
  )
}

/**
 * Returns the ids of people with a conflict of interest: the applicant, the file's subject, excluded accounts and, for a decision, every
 * named member.
 */
const interestedPartyIds = (
  { defined, rows, applicantId }: Pick<CaseDetail, 'defined' | 'rows' | 'applicantId'>,
  decides: boolean,
): string[] =>
  [
    applicantId,
    fileSubjectId({ defined, rows }) ?? null,
    ...excludedAccountIds({ defined, rows }),
    ...rows.slice(0, 1).map(({ nodeId, accountId }) => (nodeId === null ? accountId : null)),
    ...(decides ? allNamedMemberIds({ rows }) : []),
  ].filter((id) => id !== null)

/** Returns the accounts that have recused themselves. */
export const recusedAccountIds = ({ defined, rows }: Pick<CaseDetail, 'defined' | 'rows'>): string[] =>
  rows.flatMap(({ step, accountId }) => (defined.steps[step]?.recuses === true ? (accountId ?? []) : []))

/** Returns the ids of people barred from all of these steps, by a conflict of interest, a recusal, or an earlier step in `notWhoDid`. */
export function listBarredIds(detail: Pick<CaseDetail, 'defined' | 'rows' | 'applicantId'>, steps: readonly string[]): string[] {
  const { defined, rows } = detail
  // A named member who may not take the judging step could only reject the case, so it must not wait for them.
  const isJudged = steps.some((step) => defined.steps[step]?.judges === true)
  const [first = [], ...others] = steps.map((step) => [
    ...interestedPartyIds(detail, isJudged || isDecision(defined, step)),
    ...recusedAccountIds(detail),
    ...rows.flatMap((row) =>
      row.accountId !== null && defined.steps[step]?.notWhoDid?.includes(row.step) === true ? [row.accountId] : [],
    ),
  ])
  return [...new Set(first)].filter((id) => others.every((each) => each.includes(id)))
}

/** Like `listBarredIds`, with the people who have taken one of these joint steps for another side. */
export const listBarredOnSide = (detail: CaseDetail, side: string, steps: readonly string[]): string[] => [
  ...listBarredIds(detail, steps),
  ...listJointStepActors(detail.defined, detail.life, side, steps),
]

export const toContributors = (barredIds: readonly string[]): Contributors => ({ accounts: barredIds, subjects: barredIds })

/** SQL: is account `a` barred from a turn? @param turn the alias of `cases.turn` */
export function isBarredSql(turn = 't'): RawBuilder<boolean> {
  const ids = sql`${sql.ref(`${turn}.hands`)}`
  return sql<boolean>`(${ids} <> '{}' and ${isContributorSql({ accounts: ids, subjects: ids })})`
}

/** Characters that are ignored when comparing names. */
const ignoredNameCharacters = ` \t\u3000\u00a0。-_,，、${nameDots}`

/**
 * SQL: is the holder of account `a` a subject of the case, or of a case that it is about? For a decision a matching name is enough, because
 * the holder's identity number may be unverified.
 */
function isSubjectSql({ id, life }: CaseDetail, decides: boolean): RawBuilder<boolean> {
  const caseIds = [id, ...getChosenRecords(life.answers).map(([, { entryId }]) => entryId)]
  const isNamed = sql`(c.member_id = a.subject_id or ((c.member_id is null or a.subject_id is null)
    and translate(c.name, ${ignoredNameCharacters}, '') = translate(a.name, ${ignoredNameCharacters}, '')))`
  return sql<boolean>`exists (select from cases.case k join cases.concerned c on c.county = k.county and c.case_id = k.id
    where k.id = any(${opaqueArray(caseIds, 'uuid')})
      and (c.identity_hash = (select identity_hash from persons.person where id = a.person_id) or ${decides ? isNamed : sql`false`}))`
}

/** SQL: has the holder of account `a` a personal interest in the case? @param decides the step decides the case */
export const isOwnCaseSql = (detail: CaseDetail, decides: boolean): RawBuilder<boolean> =>
  sql<boolean>`(${isContributorSql(toContributors(interestedPartyIds(detail, decides)))} or ${isSubjectSql(detail, decides)})`

/** Returns the ids of all people barred from these steps of a side: `listBarredOnSide`, and the office's staff whom the case is about. */
export async function findBarredIds(ctx: Context, detail: CaseDetail, side: string, steps: readonly string[]): Promise<string[]> {
  const { defined, life, offices } = detail
  const known = listBarredOnSide(detail, side, steps)
  const hasSubjects = [getPersonAnswers, getChildAnswer, getMemberAnswers, getChosenRecords].some((get) => get(life.answers).length > 0)
  if (!hasSubjects) return known
  const decides = steps.every((step) => isDecision(defined, step))
  const subjects = await ctx.query(sql<{ id: string }>`
    select distinct a.id from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${offices.get(side)?.id ?? null} and p.role <> 'MEMBER' and ${isSubjectSql(detail, decides)}`)
  return [...new Set([...known, ...subjects.map(({ id }) => id)])]
}

/**
 * Finds the office to assign this side to: its own, or the nearest superior with an eligible person if all its own staff are barred.
 * @param late true if the deadline has passed, so only superiors are considered
 */
export async function findEligibleOffice(
  ctx: Context,
  { defined, offices }: Pick<CaseDetail, 'defined' | 'offices'>,
  name: string,
  barredIds: readonly string[],
  late = false,
): Promise<Office | undefined> {
  const side = defined.sides[name]
  const office = offices.get(name)
  if (office === undefined || !isOffice(side) || (barredIds.length === 0 && !late)) return office
  const above = await agenciesAbove(ctx, office.path)
  const [other] = await listAlternateApprovers(ctx, { ...office, above, ended: late }, permissionOf(side), toContributors(barredIds))
  if (other === undefined) return late ? undefined : office
  return other.organisationId === office.id ? office : (await findPlaces(ctx, [other.organisationId]))[0]
}
