/** Who stands on the sides of a case: offices by what they answer for, organisations by what somebody may do there, and people who asked or were named. */
import { agenciesAbove, agencyId, findPlaces, type Office } from '#modules/directory/agencies'
import { holds, isAgency } from '#contract/roles'
import { listAlternateApprovers } from '#modules/directory/organisations'
import type { Caller, Context, Contributors, Node } from '#platform'
import {
  type Answers,
  type CompiledCondition,
  isMember,
  isOffice,
  list,
  type Member,
  permissionOf,
  type Procedure,
  waysOf,
} from '#procedures'
import { consequencesOf } from './stepHooks.ts'
import type { CaseDetail } from '../caseDetail.ts'

type Defined = Procedure<CompiledCondition>

export interface Reader {
  /** The sides this reader may act for. */
  sides: readonly string[]
  /** They asked for it. */
  own: boolean
  /** They head the office that received it, which keeps its file. */
  keeps?: boolean
  /** They hold its receipt and nothing says who they are: numbers are masked. */
  bySecret?: true
}

/** The member who stands on a side because an answer names them. */
export function memberOn(
  { defined, life }: Pick<CaseDetail, 'defined'> & { life: Pick<CaseDetail['life'], 'answers'> },
  name: string,
): Member | undefined {
  const side = defined.sides[name]
  const named = typeof side === 'object' && 'named' in side ? life.answers[side.named] : undefined
  return isMember(named) ? named : undefined
}

const sidesWhere = ({ defined }: Pick<CaseDetail, 'defined'>, stands: (name: string) => boolean): string[] =>
  Object.keys(defined.sides).filter(stands)

/** Whoever asked for it, signed in or by its secret. */
export const asApplicant = (whole: Pick<CaseDetail, 'defined'>): Reader => ({
  own: true,
  sides: sidesWhere(whole, (name) => whole.defined.sides[name] === 'applicant'),
})

/** The caller as a member of the home branch, whatever post they act in: what is one's own is done from there. */
export function asMember(caller: Caller): Caller {
  const post = caller.account?.posts.find(({ role }) => role === 'MEMBER') ?? caller.post
  return { ...caller, post }
}

/** Somebody as a person, in no post: they asked for it, or are named in it. */
export function asOneself({ account }: Context, whole: CaseDetail): Reader {
  const own = whole.applicantId !== null && whole.applicantId === account.personId
  const named = sidesWhere(whole, (name) => account.subjectId !== null && memberOn(whole, name)?.memberId === account.subjectId)
  return { own, sides: [...(own ? asApplicant(whole).sides : []), ...named] }
}

/** An office, in the post that acts there. @param raised sides that were handed up to it @param counters itself, and those whose successor it is */
export function asOffice(
  { post }: Context,
  whole: CaseDetail,
  node: Pick<Node, 'id'>,
  raised: readonly string[],
  counters: readonly string[] = [node.id],
): Reader {
  const { defined, offices, rows, organisationId } = whole
  const may = (permission: Parameters<typeof holds>[1]) => holds(post.role, permission, post.node.id === node.id)
  const stands = sidesWhere(whole, (name) => {
    const side = defined.sides[name]
    if (isOffice(side)) return (offices.get(name)?.id === node.id || raised.includes(name)) && may(permissionOf(side))
    // Whoever served somebody at the counter goes on acting for them; a branch acts for members without a phone.
    if (side === 'applicant') return counters.includes(rows[0]?.nodeId ?? '')
    return side !== 'machine' && organisationId === node.id && may('take:case')
  })
  return {
    own: false,
    sides: stands,
    keeps: defined.confided === undefined && may('erase:case') && [...offices.values()][0]?.id === node.id,
  }
}

/**
 * May this post read cases of this kind where it has a part in them? Those of a place are for its offices; at an organisation, for whoever stands on a side, and
 * those whom the definition names. What is sealed or voluntary no party superior reads by looking down.
 */
export const mayRead = ({ post }: Context, defined: Defined, node: Pick<Node, 'id'>): boolean =>
  (post.node.id === node.id || (defined.voluntary !== true && (defined.sealed !== true || isAgency(post.node)))) &&
  (defined.confided !== undefined
    ? post.node.id === node.id && node.id === agencyId(`${post.node.county}000000`, defined.confided)
    : (defined.readers !== undefined && holds(post.role, defined.readers, post.node.id === node.id)) ||
      Object.values(defined.sides).some(
        (side) =>
          isOffice(side) && ('matter' in side ? isAgency(post.node) : holds(post.role, permissionOf(side), post.node.id === node.id)),
      ))

/** Does any of these answers hold this name, however it is spaced? One letter, or none, is no name. */
export const namesAnybody = (answers: Answers, name: string): boolean => {
  const plain = (text: string) => text.replaceAll(/[^\p{L}]/gu, '').toLowerCase()
  const letters = plain(name)
  return letters.length > 1 && Object.values(answers).some((answer) => typeof answer === 'string' && plain(answer).includes(letters))
}

/** Members whom any answer of the case named, also one that a later answer replaced. */
const everNamed = ({ rows }: Pick<CaseDetail, 'rows'>): string[] =>
  rows.flatMap(({ answers }) =>
    Object.values(answers)
      .flat()
      .flatMap((answer) => (isMember(answer) ? [answer.memberId] : [])),
  )

/** Does this step decide on what was asked for, or does that follow by itself when nobody objects? Then nobody takes it whom the case names. */
export const isDecision = ({ states, steps }: Defined, step: string): boolean => {
  const leadsTo = (name: string) => waysOf(steps[name] ?? { to: [] }, '').flatMap((state) => states[state] ?? [])
  const follows = leadsTo(step).flatMap(({ otherwise }) => list(otherwise ?? []).flatMap(leadsTo))
  return (
    (steps[step]?.notWhoDid ?? steps[step]?.judges) !== undefined ||
    [...leadsTo(step), ...follows].some(({ end, certificate }) => end === 'done' || certificate !== undefined)
  )
}

/** Accounts that the module of a case keeps out of it, since the opening or a later step. */
const keptApart = ({ defined, rows }: Pick<CaseDetail, 'defined' | 'rows'>): readonly string[] =>
  rows.flatMap(({ answers }) => (answers[defined.apart ?? ''] as string[] | undefined) ?? [])

/** The member whose personal file it is. */
export const filedAbout = ({ defined, rows }: Pick<CaseDetail, 'defined' | 'rows'>): string | undefined =>
  [rows[0]?.answers[defined.fileOf ?? '']].find(isMember)?.memberId

/** Is the caller kept from the case: by its list, or by what its module knows today? */
export const isKeptFrom = async (ctx: Context, whole: CaseDetail): Promise<boolean> =>
  keptApart(whole).includes(ctx.account.id) || ((await consequencesOf(ctx, whole.procedure)?.isApart?.(ctx, whole)) ?? false)

/** Whose own it is: whoever asked for it or is kept apart, and where it is decided whom the case names. */
export const ownersOf = (
  { defined, rows, applicantId }: Pick<CaseDetail, 'defined' | 'rows' | 'applicantId'>,
  decides: boolean,
): string[] =>
  [
    applicantId,
    filedAbout({ defined, rows }) ?? null,
    ...keptApart({ defined, rows }),
    ...rows.slice(0, 1).map(({ nodeId, accountId }) => (nodeId === null ? accountId : null)),
    ...(decides ? everNamed({ rows }) : []),
  ].filter((id) => id !== null)

/** Accounts of those who have stood aside. */
export const recusedIn = ({ defined, rows }: Pick<CaseDetail, 'defined' | 'rows'>): string[] =>
  rows.flatMap(({ step, accountId }) => (defined.steps[step]?.recuses === true ? (accountId ?? []) : []))

/** Who may take none of these steps: those whose own it is, who stood aside, and who took an earlier step that is kept apart. */
export function handsIn(whole: Pick<CaseDetail, 'defined' | 'rows' | 'applicantId'>, steps: readonly string[]): string[] {
  const { defined, rows } = whole
  const [first = [], ...others] = steps.map((step) => [
    ...ownersOf(whole, isDecision(defined, step)),
    ...recusedIn(whole),
    ...rows.flatMap((row) =>
      row.accountId !== null && defined.steps[step]?.notWhoDid?.includes(row.step) === true ? [row.accountId] : [],
    ),
  ])
  return [...new Set(first)].filter((id) => others.every((each) => each.includes(id)))
}

export const handsOf = (hands: readonly string[]): Contributors => ({ accounts: hands, subjects: hands })

/**
 * Where this side of an organisation is waited for: there, or at the nearest superior who has somebody for it, if all who may act had a hand in it.
 * @param late its own time has run out, so it is up to a superior
 */
export async function placeFor(
  ctx: Context,
  { defined, offices }: Pick<CaseDetail, 'defined' | 'offices'>,
  name: string,
  hands: readonly string[],
  late = false,
): Promise<Office | undefined> {
  const side = defined.sides[name]
  const office = offices.get(name)
  if (office === undefined || !isOffice(side) || (hands.length === 0 && !late)) return office
  const above = await agenciesAbove(ctx, office.path)
  const [other] = await listAlternateApprovers(ctx, { ...office, above, ended: late }, permissionOf(side), handsOf(hands))
  if (other === undefined) return late ? undefined : office
  return other.organisationId === office.id ? office : (await findPlaces(ctx, [other.organisationId]))[0]
}
