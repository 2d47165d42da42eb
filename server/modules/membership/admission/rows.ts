/** The row of an admission, and the record of its person. */
import type { CaseDetail } from '#modules/core/cases'
import { domainError, type Context, type Node, type RawBuilder, Scope, sql } from '#platform'
import { isMember, type Member, stateOf } from '#procedures'
import type { Way } from './progress.ts'

export interface Row {
  county: string
  id: string
  memberId: string
  organisationId: string
  state: string
}

/** @param which SQL: a condition on `admission.way w`, and its order */
export const rowsWhere = (ctx: Context, which: RawBuilder<unknown>): Promise<Row[]> =>
  ctx.query(sql<Row>`select county, id, member_id, organisation_id, state from admission.way w where ${which}`)

/** SQL: is `w` of this organisation or of one below? */
export const isWithin = ({ path }: Pick<Node, 'path'>): RawBuilder<boolean> => new Scope(path).covers(sql`w.path`)

export const wayOf = ({ life, county }: Pick<CaseDetail, 'life' | 'county'>): Way => ({
  state: stateOf(life),
  answers: life.answers,
  county,
})

/** @throws Error on a case that this module did not open */
export function candidateOf({ life }: Pick<CaseDetail, 'life'>): Member {
  const { candidate } = life.answers
  if (!isMember(candidate)) throw new Error('an admission without its person')
  return candidate
}

export interface OnFile {
  name: string
  organisationId: string
  stage: string
  membership: string
  gender: string
  bornOn: string
  ethnicity: string
  education: string
  work: string
  joinedOn: string | null
}

/** Undefined once they have left the caller's scope. */
export const findOnFile = (ctx: Context, memberId: string): Promise<OnFile | undefined> =>
  ctx.find(sql<OnFile>`
    select name, organisation_id, stage, membership, gender, born_on, ethnicity, education, work, joined_on from members.member where id = ${memberId}`)

/** Temporary branches and branches of floating members cannot admit members. */
export const admits = ({ kind, ended }: Node): boolean => !ended && (kind === 'BRANCH' || kind === 'JOINT_BRANCH')

/** @throws DomainError KIND_NOT_APPLICABLE */
export function mustAdmit(branch: Node): void {
  if (admits(branch)) return
  throw domainError(
    'KIND_NOT_APPLICABLE',
    `${branch.name}不能发展党员。请到本人工作、学习或居住地的党支部办理。`,
    `${branch.name} admits nobody. That is done by the branch where the person works, studies or lives.`,
  )
}
