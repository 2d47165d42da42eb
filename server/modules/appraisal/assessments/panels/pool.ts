/**
 * The expert pool (专家库): the invited experts and the units each must not assess. Each gets the post EXPERT at the assessing
 * organisation.
 */
import type { z } from 'zod'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/appraisal/panels'
import { apart } from '#contract/roles'
import {
  findAccountsBySubject,
  domainError,
  type Context,
  isId,
  put,
  Scope,
  type Services,
  sql,
  notifyAll,
  validationError,
} from '#platform'
import type { Assessment } from '../read.ts'
import { findCurrentMemberNames } from '../departures.ts'

export type Expert = z.output<typeof contract.PoolExpert> & { postId: string }

/** The page on which experts and units see their invitations and appointments. */
export const myAssessmentsPath = '/assessing'

/** SQL: the rows of this assessment. */
export const matchesAssessment = ({ county, id }: Assessment) => sql`county = ${county} and assessment_id = ${id}`

/** @throws DomainError WRONG_STATE if the assessment is closed */
export function assertAssessmentOpen({ state }: Assessment): void {
  if (state === 'CLOSED')
    throw domainError(
      'WRONG_STATE',
      '考核已结束，专家和日程不可修改。',
      'The assessment is closed. Experts and schedule cannot be changed.',
    )
}

/**
 * SQL: conflicts of interest found in the records. Starts from every organisation where an expert has ever been a member or had a post, and
 * follows parents and mergers to the assessed units. The ground is SAME_UNIT for a current link and FORMER_POST otherwise.
 */
const selectRecordedConflicts = (assessment: Assessment) => sql`
  with recursive pool as (select account_id, member_id from assessments.expert where ${matchesAssessment(assessment)}),
  line as (
    select * from (
      select e.account_id, a.organisation_id as id, a.valid_to is null as is_now
      from pool e join members.affiliation a on a.member_id = e.member_id
        and a.county = any(array(select distinct county from organisations.organisation))
      union select e.account_id, p.node_id, coalesce(p.until_day >= platform.today(), true)
      from pool e join platform.post p on p.account_id = e.account_id and p.role <> 'EXPERT') places
    union select l.account_id, next.id, l.is_now and next.holds from line l, lateral (
      select parent_id as id, valid_to is null as holds from organisations.affiliation where organisation_id = l.id and parent_id is not null
      union all select other_id, true from organisations.change where organisation_id = l.id and kind = 'MERGE') next)
  select l.account_id, s.unit_id, case when bool_or(l.is_now) then 'SAME_UNIT' else 'FORMER_POST' end as ground, null as by_name
  from line l join (select unit_id from assessments.session where ${matchesAssessment(assessment)}) s on s.unit_id = l.id group by 1, 2`

/** Lists all invited experts with their conflicts of interest, both declared and found in the current records. */
export async function listPoolExperts(ctx: Context, assessment: Assessment): Promise<Expert[]> {
  type Conflict = Expert['conflicts'][number] & { accountId: string }
  const [experts, inRecords, declared] = await Promise.all([
    ctx.query(sql<Omit<Expert, 'conflicts'>>`
      select account_id, post_id, name, about, fields, state, away from assessments.expert where ${matchesAssessment(assessment)} order by invited_at, name, account_id`),
    ctx.query(sql<Conflict>`${selectRecordedConflicts(assessment)} order by 2`),
    ctx.query(
      sql<Conflict>`select account_id, unit_id, ground, by_name from assessments.conflict where ${matchesAssessment(assessment)} order by declared_at`,
    ),
  ])
  return experts.map((expert) => {
    const own = [...inRecords, ...declared].filter(({ accountId }) => accountId === expert.accountId)
    return { ...expert, conflicts: [...new Map(own.map(({ unitId, ground, byName }) => [unitId, { unitId, ground, byName }])).values()] }
  })
}

/** Lists the experts who have not withdrawn but cannot score, because their post has ended, as it does with the membership. */
export const listExpertsWithoutPost = (ctx: Context, assessment: Assessment): Promise<Pick<Expert, 'accountId' | 'name'>[]> =>
  ctx.query(sql<Pick<Expert, 'accountId' | 'name'>>`
    select account_id, name from assessments.expert e where ${matchesAssessment(assessment)} and state <> 'LEFT'
      and exists (select from platform.post p where p.id = e.post_id and p.until_day < platform.today()) order by name`)

/** Lists the experts who can be drawn for a seat. */
export async function listAvailableExperts(ctx: Context, assessment: Assessment): Promise<Expert[]> {
  const [pool, withoutPost] = await Promise.all([listPoolExperts(ctx, assessment), listExpertsWithoutPost(ctx, assessment)])
  return pool.filter(({ accountId, state }) => state !== 'LEFT' && !withoutPost.some((expert) => expert.accountId === accountId))
}

/** Converts an expert to the input format of the draw. */
export const toDrawCandidate = ({ accountId, fields, conflicts }: Expert) => ({
  id: accountId,
  fields,
  conflicts: conflicts.map(({ unitId }) => unitId),
})

type RegisteredExpert = ReturnsOf<typeof contract.listExpertEntries>['items'][number]

/** Lists the expert-register entries that are linked to a member, from this organisation, its ancestors and its descendants. */
export async function listRegisteredExperts(ctx: Context, { path }: Assessment): Promise<RegisteredExpert[]> {
  const entries = await ctx.query(sql<RegisteredExpert>`
    select distinct on (1) answers #>> '{member,memberId}' as member_id, answers #>> '{member,name}' as name, answers ->> 'unit' as about, answers -> 'field' as fields
    from registers.entry e where register = 'experts' and latest and not gone and (until_on is null or until_on >= platform.today())
      and (${new Scope(path).covers(sql`e.path`)} or starts_with(${path}, e.path)) and answers -> 'member' is not null order by 1, length(e.path) desc`)
  return entries.filter(({ memberId }) => isId(memberId))
}

/**
 * Grants or restores the EXPERT post.
 * @param field the request field to name in an error
 * @returns the post ID
 * @throws DomainError POSTS_SEPARATE
 */
export async function grantExpertPost(
  ctx: Context,
  services: Services,
  { organisationId }: Assessment,
  { accountId, name, postId: id }: { accountId: string; name: string; postId: string | undefined },
  field: string,
) {
  if ((await services.identity.posts(ctx, accountId)).some(({ role }) => apart.includes(role)))
    throw validationError(
      'POSTS_SEPARATE',
      field,
      `${name}是系统、安全或审计管理员，不能兼任专家。`,
      `${name} is a platform administrator and cannot also be an expert.`,
    )
  ctx.after(() => services.forget(accountId))
  return services.identity.putPost(ctx, { ...(id === undefined ? {} : { id }), accountId, role: 'EXPERT', nodeId: organisationId })
}

/**
 * Invites experts. One who is already in the pool keeps their reply and gets the given fields of expertise.
 * @throws DomainError INVALID, WRONG_STATE, SAME_PERSON, POSTS_SEPARATE
 */
export async function inviteToPool(
  ctx: Context,
  services: Services,
  assessment: Assessment,
  { experts }: BodyOf<typeof contract.inviteExperts>,
) {
  assertAssessmentOpen(assessment)
  const { county, id: assessmentId, organisationId, organisationName, path, title } = assessment
  const ids = experts.map(({ memberId }) => memberId)
  const [names, accounts, entries, pool] = await Promise.all([
    findCurrentMemberNames(ctx, ids, new Scope(path)),
    findAccountsBySubject(ctx, ids),
    listRegisteredExperts(ctx, assessment),
    listPoolExperts(ctx, assessment),
  ])
  for (const [n, { memberId, fields }] of experts.entries()) {
    const field = `body.experts.${n}.memberId`
    const fieldError = (code: string, zh: string, en: string) => validationError(code, field, zh, en)
    const entry = entries.find((each) => each.memberId === memberId)
    const name = names.get(memberId) ?? entry?.name
    if (ids.indexOf(memberId) < n) throw fieldError('INVALID', '人员重复。', 'This person is already selected.')
    if (name === undefined)
      throw fieldError('INVALID', '请从专家名册或本级及下级党员中选择。', 'Select a registered expert, or a member at this level or below.')
    const accountId = accounts.get(memberId)
    const account = await ctx.find(sql<{ name: string }>`select name from platform.account where id = ${accountId ?? null}`)
    // A register's editor could enter any member ID, so the name must match the account.
    if (accountId === undefined || (!names.has(memberId) && account?.name !== name))
      throw fieldError('INVALID', `${name}尚未开通账号，请本人先用手机号登录。`, `${name} has no account yet: ask them to sign in once.`)
    if (accountId === ctx.caller.account?.id)
      throw fieldError('SAME_PERSON', '考核组织人员不能邀请本人担任专家。', 'Organisers cannot invite themselves.')
    const posts = await services.identity.posts(ctx, accountId)
    const before = pool.find((each) => each.accountId === accountId)
    const about = entry?.about ?? posts.find(({ role }) => role === 'MEMBER')?.node.name ?? ''
    const postId = await grantExpertPost(ctx, services, assessment, { accountId, name, postId: before?.postId }, field)
    const isNew = before === undefined || before.state === 'LEFT'
    const row = { county, assessmentId, accountId, path, memberId, postId, name, about, fields: [...new Set(fields)] }
    await ctx.query(
      put('assessments.expert', ['county', 'assessmentId', 'accountId'], {
        ...row,
        ...(isNew ? { state: 'INVITED', invitedAt: ctx.now } : {}),
      }),
    )
    if (!isNew) continue
    ctx.happened('assessments.expert.invited', { id: organisationId, county, path }, assessmentId, { person: memberId })
    await notifyAll(ctx, [accountId], {
      kind: 'assessments.invited',
      title: { zh: `邀请您担任${title}的专家`, en: `You are invited as an expert: ${schemeText(title).en}` },
      body: { zh: '请回复是否参加，并申报回避单位。', en: 'Reply to the invitation and declare any conflicts of interest.' },
      because: { zh: `您收到${organisationName}的邀请。`, en: `${organisationName} has invited you.` },
      href: myAssessmentsPath,
      once: `assessments.invited:${assessmentId}:${ctx.now.getTime()}`,
      insteadOf: `assessments.invited:${assessmentId}`,
    })
  }
}

/** Ends the posts granted with the invitations. Called when the assessment is closed. */
export async function dismissExperts(ctx: Context, services: Pick<Services, 'identity' | 'forget'>, assessment: Assessment): Promise<void> {
  const experts = await ctx.query(
    sql<{ accountId: string; postId: string }>`select account_id, post_id from assessments.expert where ${matchesAssessment(assessment)}`,
  )
  for (const { accountId, postId } of experts) {
    await services.identity.endPost(ctx, postId)
    ctx.after(() => services.forget(accountId))
  }
}
