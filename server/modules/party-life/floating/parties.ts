/**
 * Determines the caller's side in a registration (home, home committee, host or member) and who is excluded by separation of duties. The
 * platform enforces both in `handleGuarded`.
 */
import type { Side } from '#contract/operation'
import type { takeStep } from '#contract/party-life/floating'
import { holds } from '#contract/roles'
import { withAlternateApprovers } from '#modules/directory/organisations'
import { type Call, type Context, DomainError, type Contributors, type Node, Scope, sql } from '#platform'
import { departureAdvice, type FloatAction, type FloatSide, floatSteps, allowedFloatActions, requiresOtherPerson } from '#rules'
import { type Entry, isAbsenceOver, selectRegistrations, type StoredRegistration, type RegistrationDetail } from './rows.ts'

const within = (node: Node, path: string | null) => path !== null && new Scope(node.path).contains(path)

/** Returns the sides that the caller has at this organisation. A common superior of home and host has both. */
export function sidesAt(ctx: Context, node: Node, { path, hostPath, branchPath }: StoredRegistration): FloatSide[] {
  const { post } = ctx.caller
  const sides: FloatSide[] = []
  if (within(node, path)) {
    sides.push('HOME')
    if (post !== null && holds(post.role, 'issue:pass') && post.node.path !== path) sides.push('HOME_COMMITTEE')
  }
  if (within(node, hostPath) || within(node, branchPath)) sides.push('HOST')
  return sides
}

/** Returns whether the absence is short enough for a letter of membership instead of a pass. */
export const isShortAbsence = (registration: StoredRegistration): boolean =>
  departureAdvice(registration, registration.county).advice === 'CERTIFICATE'

/** Returns the people who may not take a step: the member (by subject id) and the officers who registered the absence (by account id). */
const excludedFromStep = ({ memberId, hands }: StoredRegistration, action: FloatAction): { subjects: string[]; accounts: string[] } => ({
  subjects: requiresOtherPerson(action) ? [memberId] : [],
  accounts: floatSteps[action].notRegistrar === true ? hands : [],
})

/**
 * Lists the steps that the caller may take at this organisation.
 * @returns the steps, and `ownHand`, which is true if another person must issue the pass
 */
export function allowedRegistrationSteps(
  ctx: Context,
  node: Node,
  registration: StoredRegistration,
): Pick<RegistrationDetail, 'may' | 'ownHand'> {
  if (ctx.caller.post?.role === 'ORG_DEPARTMENT') return { may: [], ownHand: false }
  const { id, subjectId } = ctx.account
  const all = allowedFloatActions(registration, sidesAt(ctx, node, registration)).filter(
    (action) =>
      (action !== 'CERTIFY' || isShortAbsence(registration)) && (action !== 'ATTEND_OUTSIDE' || registration.outsideHost !== null),
  )
  const may = all.filter((action) => {
    const { subjects, accounts } = excludedFromStep(registration, action)
    return !accounts.includes(id) && !(subjectId !== null && subjects.includes(subjectId))
  })
  return { may, ownHand: all.includes('ISSUE') && !may.includes('ISSUE') }
}

/**
 * The part of a registration that this organisation may read. The host runs only daily activities, so tracing attempts, the member's
 * reports and the home branch's notes are visible only to the member and the home branch.
 */
export function redactForHost(ctx: Context, node: Node, registration: StoredRegistration, detail: RegistrationDetail): RegistrationDetail {
  if (sidesAt(ctx, node, registration).includes('HOME')) return detail
  const isVisibleToHost = ({ side, action }: Entry) => side === 'HOST' || side === 'HOME_COMMITTEE' || action === 'REPORT_IN'
  const entries = detail.entries.map((entry) => (isVisibleToHost(entry) ? entry : { ...entry, how: '', note: '' }))
  return { ...detail, entries, note: '', advice: [], toTry: [] }
}

/** Finds a registration whose home or host is in this subtree, and optionally locks it. */
export async function findRegistrationAt(ctx: Context, node: Node, id: string, lock = false): Promise<StoredRegistration | undefined> {
  const scope = new Scope(node.path)
  const [registration] = await selectRegistrations(
    ctx,
    sql`r.id = ${id} and (${scope.covers(sql`r.path`)} or ${scope.covers(sql`r.host_path`)} or ${scope.covers(sql`r.branch_path`)})`,
    sql``,
    lock,
  )
  return registration
}

/**
 * Like `findRegistrationAt`, but throws if there is none.
 * @throws DomainError NOT_FOUND
 */
export async function getRegistrationAt(ctx: Context, node: Node, id: string, lock = false): Promise<StoredRegistration> {
  const registration = await findRegistrationAt(ctx, node, id, lock)
  if (registration === undefined) throw new DomainError('NOT_FOUND')
  return registration
}

/** Finds the caller's open registration, or else their latest one. */
export async function findOwnRegistration(ctx: Context, lock = false): Promise<StoredRegistration | undefined> {
  const { subjectId } = ctx.account
  if (subjectId === null) return undefined
  const [registration] = await selectRegistrations(
    ctx,
    sql`r.member_id = ${subjectId}`,
    sql`order by ${isAbsenceOver}, r.out_on desc limit 1`,
    lock,
  )
  return registration
}

/** Returns whether the caller has an open registration. */
export async function isRegisteredOut(ctx: Context): Promise<boolean> {
  const { subjectId } = ctx.account
  if (subjectId === null) return false
  const { out } = await ctx.get(sql<{ out: boolean }>`
    select exists (select from floating.registration r where r.member_id = ${subjectId} and not ${isAbsenceOver}) as out`)
  return out
}

interface RegistrationCall {
  node: Node
  params: { registrationId: string }
}
interface ParticipationCall {
  node: Node
  params: { participationId: string }
}

/** Guard that resolves the caller's sides in a registration: home, host, both or none. */
export const registrationGuard = {
  async sides(ctx: Context, { node, params }: RegistrationCall): Promise<Side[]> {
    const registration = await findRegistrationAt(ctx, node, params.registrationId)
    return registration === undefined ? [] : sidesAt(ctx, node, registration).filter((side) => side === 'HOME' || side === 'HOST')
  },
}

/** Guard for creating or updating a registration. For a new one, the caller is the home side. */
export const putRegistrationGuard = {
  async sides(ctx: Context, call: RegistrationCall): Promise<Side[]> {
    const here = await registrationGuard.sides(ctx, call)
    return here.length === 0 ? ['HOME'] : here
  },
}

/** Guard for steps. Most steps cannot be taken by the member concerned. */
export const stepGuard = {
  ...registrationGuard,
  async hands(ctx: Context, { node, params, body }: Call<typeof takeStep>): Promise<Contributors> {
    if (!requiresOtherPerson(body.action)) return {}
    const permission = floatSteps[body.action].by.includes('HOME_COMMITTEE') ? 'issue:pass' : 'write:floating'
    return withAlternateApprovers(
      ctx,
      node,
      permission,
      excludedFromStep(await getRegistrationAt(ctx, node, params.registrationId, true), body.action),
    )
  },
}

/** Guard for the host's opinion. Members cannot write their own. */
export const opinionGuard = {
  ...registrationGuard,
  async hands(ctx: Context, { node, params }: RegistrationCall): Promise<Contributors> {
    const { memberId } = await getRegistrationAt(ctx, node, params.registrationId, true)
    return withAlternateApprovers(ctx, node, 'write:floating', { subjects: [memberId] })
  },
}

/** Guard for answering a dispute. The host answers, or the home branch if the host is in another province. */
export const disputeAnswerGuard = {
  async sides(ctx: Context, { node, params }: ParticipationCall): Promise<Side[]> {
    const scope = new Scope(node.path)
    const row = await ctx.find(sql<{ home: boolean; host: boolean }>`
      select ${scope.covers(sql`p.path`)} as home, coalesce(${scope.covers(sql`p.host_path`)}, p.outside is not null) as host
      from floating.participation p where p.id = ${params.participationId} and (${scope.covers(sql`p.path`)} or ${scope.covers(sql`p.host_path`)})`)
    return [...(row?.home === true ? ['HOME' as const] : []), ...(row?.host === true ? ['HOST' as const] : [])]
  },
  async hands(ctx: Context, { node, params }: ParticipationCall): Promise<Contributors> {
    const row = await ctx.find(sql<{ memberId: string }>`
      select member_id from floating.participation where id = ${params.participationId} for update`)
    return withAlternateApprovers(ctx, node, 'write:floating', { subjects: row === undefined ? [] : [row.memberId] })
  },
}
