/** Reads `admission.way` rows and the candidate's member record. */
import type { CaseDetail } from '#modules/core/cases'
import { type Context, domainError, type Node, type RawBuilder, type RowSource, Scope, selectFrom, sql } from '#platform'
import { isMember, type Member, getCaseState } from '#procedures'
import type { AdmissionProgress } from './answers.ts'

export interface StoredAdmission {
  county: string
  id: string
  memberId: string
  organisationId: string
  state: string
}

export const admissionRows: RowSource<StoredAdmission> = {
  columns: sql`county, id, member_id, organisation_id, state`,
  from: sql`admission.way w`,
}

/** Selects admission rows. @param which an SQL condition on `admission.way w`, optionally followed by an order */
export const selectAdmissions = (ctx: Context, which: RawBuilder<unknown>): Promise<StoredAdmission[]> =>
  ctx.query(selectFrom(admissionRows, which))

/** SQL condition: `w` belongs to this organisation or one below it. */
export const isWithin = ({ path }: Pick<Node, 'path'>): RawBuilder<boolean> => new Scope(path).covers(sql`w.path`)

export const progressOf = ({ life, county }: Pick<CaseDetail, 'life' | 'county'>): AdmissionProgress => ({
  state: getCaseState(life),
  answers: life.answers,
  county,
})

/** Returns the candidate of an admission case. @throws Error if this module did not open the case */
export function candidateOf({ life }: Pick<CaseDetail, 'life'>): Member {
  const { candidate } = life.answers
  if (!isMember(candidate)) throw new Error('the admission case has no candidate')
  return candidate
}

export interface CandidateRecord {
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
  version: number
}

/** Finds the candidate's member record. Returns undefined if it is no longer in the caller's scope. */
export const findCandidateRecord = (ctx: Context, memberId: string): Promise<CandidateRecord | undefined> =>
  ctx.find(sql<CandidateRecord>`
    select name, organisation_id, stage, membership, gender, born_on, ethnicity, education, work, joined_on, version from members.member where id = ${memberId}`)

/** Temporary branches and branches of floating members cannot admit members. */
export const canAdmit = ({ kind, ended }: Node): boolean => !ended && (kind === 'BRANCH' || kind === 'JOINT_BRANCH')

/** @throws DomainError KIND_NOT_APPLICABLE if the branch cannot admit members */
export function assertCanAdmit(branch: Node): void {
  if (canAdmit(branch)) return
  throw domainError(
    'KIND_NOT_APPLICABLE',
    `${branch.name}不能发展党员。请到本人工作、学习或居住地的党支部办理。`,
    `${branch.name} cannot admit members. Apply to the branch where the applicant works, studies or lives.`,
  )
}
