/** Decides who acts for each side of a case (agencies by matter, organisations by permission, applicants and named members), and who may read it. */
import { agencyId } from '#modules/directory/agencies'
import { holds, isAgency } from '#contract/roles'
import type { Caller, Context, Node } from '#platform'
import {
  type Answers,
  type CompiledCondition,
  isMember,
  isOffice,
  type Member,
  permissionOf,
  type Procedure,
  isSideActive,
} from '#procedures'
import { findStepHooks } from './stepHooks.ts'
import type { CaseDetail } from '../caseDetail.ts'

type Definition = Procedure<CompiledCondition>

export interface CaseReader {
  /** The sides this reader may act for. */
  sides: readonly string[]
  /** The reader is the applicant. */
  own: boolean
  /** The reader heads the receiving office, which keeps the file and may erase it. */
  keeps?: boolean
  /** The reader has only the receipt and is not identified, so personal numbers are masked. */
  bySecret?: true
  /** The reader was removed from the case, and sees only this many entries. */
  entryCount?: number
}

/** Finds the member whom the answers name for this side. */
export function findMemberOnSide(
  { defined, life }: Pick<CaseDetail, 'defined'> & { life: Pick<CaseDetail['life'], 'answers'> },
  name: string,
): Member | undefined {
  const side = defined.sides[name]
  const named = typeof side === 'object' && 'named' in side ? life.answers[side.named] : undefined
  return isMember(named) ? named : undefined
}

const sidesWhere = ({ defined }: Pick<CaseDetail, 'defined'>, predicate: (name: string) => boolean): string[] =>
  Object.keys(defined.sides).filter(predicate)

/** Builds the reader for the applicant, who is signed in or uses the receipt secret. */
export const applicantReader = (detail: Pick<CaseDetail, 'defined'>): CaseReader => ({
  own: true,
  sides: sidesWhere(detail, (name) => detail.defined.sides[name] === 'applicant'),
})

/** Switches the caller to their member post at the home branch, if any. Members handle their own cases in that post. */
export function asMember(caller: Caller): Caller {
  const post = caller.account?.posts.find(({ role }) => role === 'MEMBER') ?? caller.post
  return { ...caller, post }
}

/** Builds the reader for the caller as a private person: the applicant or a named member. */
export function personalReader({ account }: Context, detail: CaseDetail): CaseReader {
  const own = detail.applicantId !== null && detail.applicantId === account.personId
  const named = sidesWhere(detail, (name) => account.subjectId !== null && findMemberOnSide(detail, name)?.memberId === account.subjectId)
  return { own, sides: [...(own ? applicantReader(detail).sides : []), ...named] }
}

/**
 * Builds the reader for the caller's post at an office.
 * @param escalatedSides the sides that were escalated to this office
 * @param counters the ids of this office and of its predecessors
 */
export function officeReader(
  { post }: Context,
  detail: CaseDetail,
  node: Pick<Node, 'id'>,
  escalatedSides: readonly string[],
  counters: readonly string[] = [node.id],
): CaseReader {
  const { defined, offices, rows, organisationId } = detail
  const may = (permission: Parameters<typeof holds>[1]) => holds(post.role, permission, post.node.id === node.id)
  const sides = sidesWhere(detail, (name) => {
    const side = defined.sides[name]
    const isSelected = offices.get(name)?.id === node.id && isSideActive(defined, name, detail.life)
    if (isOffice(side)) return (isSelected || escalatedSides.includes(name)) && may(permissionOf(side))
    // The counter that took the case keeps acting for the applicant. A branch acts for members without a phone.
    if (side === 'applicant') return counters.includes(rows[0]?.nodeId ?? '')
    return side !== 'machine' && organisationId === node.id && may('take:case')
  })
  return {
    own: false,
    sides,
    keeps: defined.confided === undefined && may('erase:case') && [...offices.values()][0]?.id === node.id,
  }
}

/**
 * Checks whether the caller's post may read this procedure's cases at a node that takes part in them. Agencies read area cases. At an
 * organisation, the post needs the permission of a side or of `readers`. A party superior cannot read confidential (`sealed`) or voluntary
 * cases of lower nodes.
 */
export const mayReadProcedure = ({ post }: Pick<Context, 'post'>, defined: Definition, node: Pick<Node, 'id'>): boolean =>
  (post.node.id === node.id || (defined.voluntary !== true && (defined.sealed !== true || isAgency(post.node)))) &&
  (defined.confided !== undefined
    ? post.node.id === node.id && node.id === agencyId(`${post.node.county}000000`, defined.confided)
    : (defined.readers !== undefined && holds(post.role, defined.readers, post.node.id === node.id)) ||
      Object.values(defined.sides).some(
        (side) =>
          isOffice(side) && ('matter' in side ? isAgency(post.node) : holds(post.role, permissionOf(side), post.node.id === node.id)),
      ))

/** Checks whether any text answer contains the name, ignoring everything but letters. A name shorter than two letters never matches. */
export const answersMentionName = (answers: Answers, name: string): boolean => {
  const plain = (text: string) => text.replaceAll(/[^\p{L}]/gu, '').toLowerCase()
  const letters = plain(name)
  return letters.length > 1 && Object.values(answers).some((answer) => typeof answer === 'string' && plain(answer).includes(letters))
}

/** Returns the accounts that the procedure's module has excluded from the case, at opening or in a later step. */
export const excludedAccountIds = ({ defined, rows }: Pick<CaseDetail, 'defined' | 'rows'>): readonly string[] =>
  rows.flatMap(({ answers }) => (answers[defined.apart ?? ''] as string[] | undefined) ?? [])

/** Returns the id of the member whose personal file this case belongs to, if any. */
export const fileSubjectId = ({ defined, rows }: Pick<CaseDetail, 'defined' | 'rows'>): string | undefined =>
  [rows[0]?.answers[defined.fileOf ?? '']].find(isMember)?.memberId

/** Checks whether the caller is excluded from the case, by its stored list or by the procedure's `isApart` hook. */
export const isExcludedFromCase = async (ctx: Context, detail: CaseDetail): Promise<boolean> =>
  excludedAccountIds(detail).includes(ctx.account.id) || ((await findStepHooks(ctx, detail.procedure)?.isApart?.(ctx, detail)) ?? false)
