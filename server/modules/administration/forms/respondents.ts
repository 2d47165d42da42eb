/** Decides which forms a user can answer and in which post, and fills in the values that the platform knows. */
import type * as contract from '#contract/administration/forms'
import type { ReturnsOf } from '#contract/operation'
import { holds, isAgency, type Role, roleNames } from '#contract/roles'
import { isAddressed } from '#modules/core/cases'
import { audiencePathOf, findPlaces, withPredecessors } from '#modules/directory/agencies'
import { isOnRoster } from '#modules/directory/members'
import { seatsOf, superiorPaths } from '#modules/directory/organisations'
import { type Context, DomainError, isCurrentPostSql, type Node, type Post, type RawBuilder, sql, isUsablePostSql } from '#platform'
import type { Answers, DesignField, FormDesign } from '#procedures'
import { dayOf } from '#rules'
import { periodOn } from './periods.ts'
import {
  findActiveReplyId,
  type FormWithVersions,
  isFormOpen,
  type Keys,
  loadForm,
  type StoredForm,
  type StoredVersion,
} from './storage.ts'

type FillableForm = ReturnsOf<typeof contract.getMyForm>

export interface Respondent {
  owner: Node
  /** Null on a form for any user. */
  post: Post | null
  /** The organisation in whose name the user answers; null for a personal reply. */
  organisationId: string | null
}

const maxFormsPerPost = 100

/** The roles that answer in their office's name. */
export const officerRoles: readonly Role[] = roleNames.filter((role) => holds(role, 'take:case', true))
const actsForOffice = ({ role }: Post): boolean => officerRoles.includes(role)

/** SQL: the `account_id` of each officer of unit `u`. @param condition SQL condition on their post `p` */
export const selectUnitOfficers = (condition: RawBuilder<unknown> = sql`true`): RawBuilder<unknown> => sql`
  select p.account_id from platform.post p where p.node_id = u.id and p.role = any(${officerRoles}::text[]) and ${isUsablePostSql} and ${condition}`

/**
 * Lists the senders whose replies are the caller's own: their account, their offices and the offices that were merged into those.
 * @returns each with the post in which the caller acts for it
 */
export async function listOwnSenders(ctx: Context): Promise<Map<string, Post | undefined>> {
  const senders = new Map<string, Post | undefined>([[ctx.account.id, undefined]])
  const posts = ctx.account.posts.filter(actsForOffice)
  if (posts.length === 0) return senders
  const offices = await ctx.query(sql<{ ids: string[] }>`
    select ${withPredecessors(sql`select own.id`)}::text[] as ids
    from unnest(${posts.map(({ node }) => node.id)}::uuid[]) with ordinality own (id, n) order by own.n`)
  for (const [n, { ids }] of offices.entries()) for (const id of ids) if (!senders.has(id)) senders.set(id, posts[n])
  return senders
}

/** Lists the capacities in which the caller can answer this version, the current post first. */
async function listRespondents(ctx: Context, form: StoredForm, { design, collection }: StoredVersion): Promise<Respondent[]> {
  const [owner] = await findPlaces(ctx, [form.nodeId])
  if (owner === undefined) return []
  if (design.audience === 'ANYONE') return [{ owner, post: null, organisationId: null }]
  const posts = [ctx.caller.post ?? [], ctx.account.posts]
    .flat()
    .filter(({ node }) => !node.ended && isAgency(node) === isAgency(owner) && node.path.startsWith(audiencePathOf(owner.path)))
  if (design.audience === 'MEMBERS') {
    // A branch officer is a member too, even if the account is not linked to the roster.
    const [post] = ['MEMBER', 'GUEST', 'BRANCH_SECRETARY', 'RECORDER'].flatMap((wanted) => posts.filter(({ role }) => role === wanted))
    return post === undefined ? [] : [{ owner, post, organisationId: null }]
  }
  const respondents: Respondent[] = []
  for (const [id, post] of new Map(posts.filter(actsForOffice).map((each) => [each.node.id, each])))
    if (id !== owner.id && (collection === null || (await isAddressed(ctx, owner, collection, id))))
      respondents.push({ owner, post, organisationId: id })
  return respondents
}

/**
 * @param organisationId selects one of the caller's offices; ignored on a personal form
 * @throws DomainError NOT_FOUND if the version is not addressed to the caller
 */
export async function getRespondent(
  ctx: Context,
  form: StoredForm,
  version: StoredVersion,
  organisationId: string | null,
): Promise<Respondent> {
  const respondents = await listRespondents(ctx, form, version)
  const found = respondents.find(
    (each) => organisationId === null || each.organisationId === null || each.organisationId === organisationId,
  )
  if (found === undefined) throw new DomainError('NOT_FOUND')
  return found
}

async function findSecretaryName(ctx: Context, node: Node): Promise<string | undefined> {
  const seat = (await seatsOf(ctx, [node.id])).find(({ role }) => role === '书记')
  const holder = sql<{ name: string }>`
    select a.name from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${node.id} and p.role = 'BRANCH_SECRETARY' and ${isCurrentPostSql} order by p.from_day desc, p.granted_at desc, p.id limit 1`
  return (seat ?? (await ctx.find(holder)))?.name
}

async function findKnownValue(ctx: Context, { secrets }: Keys, source: DesignField['prefill']): Promise<string | number | undefined> {
  const node = ctx.caller.post?.node
  if (source === 'NAME') return ctx.account.name
  if (source === 'TODAY') return dayOf(ctx.now)
  if (source === 'ORGANISATION') return node?.name
  if (source === 'PHONE') {
    const { phoneSealed } = await ctx.get(
      sql<{ phoneSealed: Buffer }>`select phone_sealed from platform.account where id = ${ctx.account.id}`,
    )
    return secrets.open(phoneSealed)
  }
  if (node === undefined || isAgency(node)) return undefined
  if (source === 'SECRETARY') return findSecretaryName(ctx, node)
  const { count } = await ctx.get(
    sql<{ count: number }>`select count(*)::int from members.member m where ${ctx.scope.covers(sql`m.path`)} and ${isOnRoster}`,
  )
  return count
}

/** Returns the values that the platform knows for these fields, as seen from one of the caller's posts. */
export const prefillAnswers = (ctx: Context, keys: Keys, { fields }: Pick<FormDesign, 'fields'>, post: Post | null): Promise<Answers> =>
  ctx.as({ ...ctx.caller, post }, async (postCtx) => {
    const answers: Record<string, unknown> = {}
    for (const { key, prefill } of fields) {
      const value = prefill && (await findKnownValue(postCtx, keys, prefill))
      if (value !== undefined) answers[key] = value
    }
    return answers
  })

async function toFillable(
  ctx: Context,
  keys: Keys,
  form: FormWithVersions,
  live: StoredVersion,
  { owner, post, organisationId }: Respondent,
): Promise<FillableForm> {
  const { design, version, collection } = live
  const period = periodOn(live, dayOf(ctx.now))
  return {
    id: form.id,
    version,
    design,
    ownerName: owner.name,
    organisationId,
    organisationName: organisationId && (post?.node.name ?? null),
    isOpen: form.isOpen && !owner.ended,
    closesOn: form.closesOn,
    dueOn: period ?? collection?.firstOn ?? null,
    prefilled: await prefillAnswers(ctx, keys, design, post),
    replyId: (await findActiveReplyId(ctx, form.id, organisationId ?? ctx.account.id, period)) ?? null,
    ticket: design.anonymous ? form.ticket : null,
  }
}

/** Returns the live version, also of a closed form. @throws DomainError NOT_FOUND */
export async function getMyForm(ctx: Context, keys: Keys, id: string, organisationId: string | null): Promise<FillableForm> {
  const form = await loadForm(ctx, sql`f.id = ${id}`)
  if (form.live === undefined) throw new DomainError('NOT_FOUND')
  return toFillable(ctx, keys, form, form.live, await getRespondent(ctx, form, form.live, organisationId))
}

/** Lists the open forms that are addressed to the caller, newest first. Forms for any user are reached by their link. */
export async function listMyForms(ctx: Context, keys: Keys): Promise<FillableForm[]> {
  const { posts } = ctx.account
  const paths = posts.flatMap(({ node }) => [...superiorPaths(node.path), node.path])
  const audiences = posts.some(actsForOffice) ? ['MEMBERS', 'COLLECTION', 'ORGANISATIONS'] : ['MEMBERS']
  const candidates = await ctx.query(sql<{ id: string }>`
    select f.id from forms.form f join forms.version v on v.form_id = f.id and v.version = f.live_version
    where f.path = any(${paths}::text[]) and ${isFormOpen} and v.design ->> 'audience' = any(${audiences}::text[])
    order by v.released_at desc, f.id limit ${maxFormsPerPost * posts.length}`)
  const items: FillableForm[] = []
  for (const { id } of candidates) {
    const form = await loadForm(ctx, sql`f.id = ${id}`)
    if (form.live === undefined) continue
    for (const respondent of await listRespondents(ctx, form, form.live))
      items.push(await toFillable(ctx, keys, form, form.live, respondent))
  }
  return items.filter(({ isOpen }) => isOpen)
}
