/** Checks a case against other records: the applicant's earlier cases and the branch's roster. */
import { type Context, type Node, type Services, sql, validationError, advisoryLock } from '#platform'
import { findMemberInCounty, rosterOf } from '#modules/directory/members'
import { type Answers, type CompiledCondition, getChosenRecords, type Form, getMemberAnswers, getPersonAnswers } from '#procedures'
import { findCasesOfPerson } from './otherCases.ts'
import type { CaseDetail } from './caseDetail.ts'

/**
 * Enforces `once: 'year'`, per identity number in the form or, if there is none, per applicant. A lock serialises concurrent requests.
 * @throws DomainError INVALID
 */
export async function assertOncePerYear(
  ctx: Context,
  { secrets }: Pick<Services, 'secrets'>,
  { id, defined, applicantId, openedOn }: Pick<CaseDetail, 'id' | 'defined' | 'applicantId' | 'openedOn'>,
  answers: Answers,
): Promise<void> {
  const { code, once, states } = defined
  const [named] = getPersonAnswers(answers)
  if (once !== 'year' || (named === undefined && applicantId === null)) return
  const withdrawn = Object.keys(states).filter((state) => states[state]?.end === 'withdrawn')
  const year = openedOn.slice(0, 4)
  if (named !== undefined) {
    const [field, { identityNumber }] = named
    await advisoryLock(ctx, `once ${code} ${secrets.lookup('identity', identityNumber).toString('hex')}`)
    const thisYear = sql`k.procedure = ${code} and k.id <> ${id} and extract(year from k.opened_on) = ${year}::int and k.state <> all(${withdrawn}::text[])`
    if ((await findCasesOfPerson(ctx, sql`${secrets.lookups('identity', identityNumber)}::bytea[]`, thisYear)).length === 0) return
    const zh = '每年限申请一次，该身份证号本年度已申请。'
    throw validationError('INVALID', `body.answers.${field}`, zh, 'Limited to once a year. This ID number has already been used this year.')
  }
  await advisoryLock(ctx, `once ${code} ${applicantId}`)
  const existing = await ctx.find(sql<{ number: string }>`
    select number from cases.case where applicant_id = ${applicantId} and procedure = ${code} and opened_on >= ${`${year}-01-01`} and state <> all(${withdrawn}::text[])`)
  if (existing === undefined) return
  const end = existing.number.slice(-4)
  throw validationError(
    'INVALID',
    'body.procedure',
    `每年限申请一次，本年度已申请（尾号${end}）。`,
    `Limited to once a year. You have already applied (…${end}).`,
  )
}

/** @throws DomainError INVALID if this organisation, or the named member, already has such an open case about the same selected item */
export async function assertOneOpenAtATime(
  ctx: Context,
  { code, words, states }: CaseDetail['defined'],
  organisation: Node | null,
  answers: Answers,
): Promise<void> {
  const [[field, about] = []] = getChosenRecords(answers)
  const ownerId = organisation?.id ?? getMemberAnswers(answers)[0]?.[1].memberId
  if (about === undefined || ownerId === undefined) return
  await advisoryLock(ctx, `once ${code} ${ownerId}`)
  const other = await ctx.find(sql<{ number: string; state: string }>`
    select number, state from cases.case k where about_id = ${about.entryId} and procedure = ${code} and closed_on is null
      and (organisation_id = ${ownerId} or exists (select from cases.turn t where t.county = k.county and t.case_id = k.id and t.person_id = ${ownerId})) limit 1`)
  if (other === undefined) return
  const [end, stateLabel = words] = [other.number.slice(-4), states[other.state]?.words]
  throw validationError(
    'INVALID',
    `body.answers.${field}`,
    `${about.name}已有一件“${words.zh}”（尾号${end}，${stateLabel.zh}），请在其结束后再提交。`,
    `A case with ${about.name} is already open (…${end}: ${stateLabel.en}). Submit again after it closes.`,
  )
}

/**
 * Checks that every member named in the answers belongs to the organisation.
 * @throws DomainError NOT_ON_ROSTER
 */
export async function assertMembersOnRoster(
  ctx: Context,
  organisation: Pick<Node, 'county' | 'id' | 'path'>,
  form: Form<CompiledCondition>,
  answers: Answers,
): Promise<void> {
  const named = getMemberAnswers(answers)
  const roster = named.length === 0 ? [] : await rosterOf(ctx, organisation)
  for (const [field, { memberId, name }] of named) {
    if (roster.some((member) => member.memberId === memberId && member.name === name)) continue
    const filed = form[field]?.onFile === true ? await findMemberInCounty(ctx, organisation.county, memberId) : undefined
    if (filed?.organisationId === organisation.id && filed.name === name) continue
    const zh = '该人员不是本支部党员，请从名单中选择。'
    throw validationError('NOT_ON_ROSTER', `body.answers.${field}`, zh, 'This is not a member of the branch; choose one from the list.')
  }
}
