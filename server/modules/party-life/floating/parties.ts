/**
 * Determines the caller's side in a registration (home, home committee, host or member) and who is excluded by separation of duties. The
 * platform enforces both in `handleGuarded`.
 */
import type { Side } from '#contract/operation'
import type { takeStep } from '#contract/party-life/floating'
import { holds } from '#contract/roles'
import { another } from '#modules/directory/organisations'
import { type Call, type Context, DomainError, type Contributors, type Node, Scope, sql } from '#platform'
import { departureAdvice, type FloatAction, type FloatSide, floatSteps, floatStepsOf, isAnothers } from '#rules'
import { type Entry, isOver, select, type Stored, type RegistrationDetail } from './rows.ts'

const within = (node: Node, path: string | null) => path !== null && new Scope(node.path).contains(path)

/** Returns the sides that the caller has at this organisation. A common superior of home and host has both. */
export function sidesAt(ctx: Context, node: Node, { path, hostPath, branchPath }: Stored): FloatSide[] {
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
export const isShort = (stored: Stored): boolean => departureAdvice(stored, stored.county).advice === 'CERTIFICATE'

/** Returns the people who may not take a step: the member (by subject id) and the officers who registered the absence (by account id). */
const handsIn = ({ memberId, hands }: Stored, action: FloatAction): { subjects: string[]; accounts: string[] } => ({
  subjects: isAnothers(action) ? [memberId] : [],
  accounts: floatSteps[action].notRegistrar === true ? hands : [],
})

/**
 * Lists the steps that the caller may take at this organisation.
 * @returns the steps, and `ownHand`, which is true if another person must issue the pass
 */
export function mayAt(ctx: Context, node: Node, stored: Stored): Pick<RegistrationDetail, 'may' | 'ownHand'> {
  if (ctx.caller.post?.role === 'ORG_DEPARTMENT') return { may: [], ownHand: false }
  const { id, subjectId } = ctx.account
  const all = floatStepsOf(stored, sidesAt(ctx, node, stored)).filter((action) => action !== 'CERTIFY' || isShort(stored))
  const may = all.filter((action) => {
    const { subjects, accounts } = handsIn(stored, action)
    return !accounts.includes(id) && !(subjectId !== null && subjects.includes(subjectId))
  })
  return { may, ownHand: all.includes('ISSUE') && !may.includes('ISSUE') }
}

/**
 * The part of a registration that this organisation may read. The host runs only daily activities, so tracing attempts, the member's
 * reports and the home branch's notes are visible only to the member and the home branch.
 */
export function seenFrom(ctx: Context, node: Node, stored: Stored, whole: RegistrationDetail): RegistrationDetail {
  if (sidesAt(ctx, node, stored).includes('HOME')) return whole
  const isOurs = ({ side, action }: Entry) => side === 'HOST' || side === 'HOME_COMMITTEE' || action === 'REPORT_IN'
  const entries = whole.entries.map((entry) => (isOurs(entry) ? entry : { ...entry, how: '', note: '' }))
  return { ...whole, entries, note: '', advice: [], toTry: [] }
}

/** Finds a registration whose home or host is in this subtree, and optionally locks it. */
export async function findAt(ctx: Context, node: Node, id: string, lock = false): Promise<Stored | undefined> {
  const scope = new Scope(node.path)
  const [stored] = await select(
    ctx,
    sql`r.id = ${id} and (${scope.covers(sql`r.path`)} or ${scope.covers(sql`r.host_path`)} or ${scope.covers(sql`r.branch_path`)})`,
    sql``,
    lock,
  )
  return stored
}

/**
 * Like `findAt`, but throws if there is none.
 * @throws DomainError NOT_FOUND
 */
export async function registrationAt(ctx: Context, node: Node, id: string, lock = false): Promise<Stored> {
  const stored = await findAt(ctx, node, id, lock)
  if (stored === undefined) throw new DomainError('NOT_FOUND')
  return stored
}

/** Finds the caller's open registration, or else their latest one. */
export async function ownRegistration(ctx: Context, lock = false): Promise<Stored | undefined> {
  const { subjectId } = ctx.account
  if (subjectId === null) return undefined
  const [stored] = await select(ctx, sql`r.member_id = ${subjectId}`, sql`order by ${isOver}, r.out_on desc limit 1`, lock)
  return stored
}

/** Returns whether the caller has an open registration. */
export async function isRegisteredOut(ctx: Context): Promise<boolean> {
  const { subjectId } = ctx.account
  if (subjectId === null) return false
  const { out } = await ctx.get(sql<{ out: boolean }>`
    select exists (select from floating.registration r where r.member_id = ${subjectId} and not ${isOver}) as out`)
  return out
}

interface OfRegistration {
  node: Node
  params: { registrationId: string }
}
interface OfParticipation {
  node: Node
  params: { participationId: string }
}

/** Guard that resolves the caller's sides in a registration: home, host, both or none. */
export const standing = {
  async sides(ctx: Context, { node, params }: OfRegistration): Promise<Side[]> {
    const stored = await findAt(ctx, node, params.registrationId)
    return stored === undefined ? [] : sidesAt(ctx, node, stored).filter((side) => side === 'HOME' || side === 'HOST')
  },
}

/** Guard for creating or updating a registration. For a new one, the caller is the home side. */
export const registering = {
  async sides(ctx: Context, call: OfRegistration): Promise<Side[]> {
    const here = await standing.sides(ctx, call)
    return here.length === 0 ? ['HOME'] : here
  },
}

/** Guard for steps. Most steps cannot be taken by the member concerned. */
export const stepping = {
  ...standing,
  async hands(ctx: Context, { node, params, body }: Call<typeof takeStep>): Promise<Contributors> {
    if (!isAnothers(body.action)) return {}
    const may = floatSteps[body.action].by.includes('HOME_COMMITTEE') ? 'issue:pass' : 'write:floating'
    return another(ctx, node, may, handsIn(await registrationAt(ctx, node, params.registrationId, true), body.action))
  },
}

/** Guard for the host's opinion. Members cannot write their own. */
export const opining = {
  ...standing,
  async hands(ctx: Context, { node, params }: OfRegistration): Promise<Contributors> {
    const { memberId } = await registrationAt(ctx, node, params.registrationId, true)
    return another(ctx, node, 'write:floating', { subjects: [memberId] })
  },
}

/** Guard for answering a dispute. The host answers, or the home branch if the host is in another province. */
export const answering = {
  async sides(ctx: Context, { node, params }: OfParticipation): Promise<Side[]> {
    const scope = new Scope(node.path)
    const row = await ctx.find(sql<{ home: boolean; host: boolean }>`
      select ${scope.covers(sql`p.path`)} as home, coalesce(${scope.covers(sql`p.host_path`)}, p.outside is not null) as host
      from floating.participation p where p.id = ${params.participationId} and (${scope.covers(sql`p.path`)} or ${scope.covers(sql`p.host_path`)})`)
    return [...(row?.home === true ? ['HOME' as const] : []), ...(row?.host === true ? ['HOST' as const] : [])]
  },
  async hands(ctx: Context, { node, params }: OfParticipation): Promise<Contributors> {
    const row = await ctx.find(sql<{ memberId: string }>`
      select member_id from floating.participation where id = ${params.participationId} for update`)
    return another(ctx, node, 'write:floating', { subjects: row === undefined ? [] : [row.memberId] })
  },
}
