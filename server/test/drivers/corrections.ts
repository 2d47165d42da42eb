/** Records, voids and amends member changes, and voids steps of cases, through the API. */
import { randomUUID } from 'node:crypto'
import { previewVoidStep, voidStep } from '#contract/core/caseCorrections'
import { getCase, openCase } from '#contract/core/cases'
import { correctMemberChange, listMemberChanges } from '#contract/directory/memberChanges'
import type { BodyIn } from '#contract/operation'
import type { Node } from '#platform'
import type { Answers, Member } from '#procedures'
import type { TestApp } from '#test-app'
import { runQueuedJobs } from '../harness/passTime.ts'
import type { Person } from '../harness/person.ts'
import { withApproval } from './approvals.ts'
import { branchCaseRequest, takeCaseStep } from './standing.ts'

export interface BranchOffice {
  secretary: Person
  branch: Node
  admin: Person
  committee: Node
}

/** Opens a status change at the branch, and approves it if it needs that. @returns the case id */
export async function recordStatusChange(office: BranchOffice, member: Member, what: string, answers: Answers = {}): Promise<string> {
  const { secretary, branch, admin, committee } = office
  const { id, state } = await secretary.call(
    openCase,
    branchCaseRequest(branch, 'standing', { member, what, grounds: '已核实', ...answers }),
  )
  if (state !== 'NOTED') await takeCaseStep(admin, committee, id, 'approve')
  return id
}

/** Returns the path parameters of the last entry of this kind about a member in a branch's list that is not voided. */
export async function findChange({ secretary, branch }: Pick<BranchOffice, 'secretary' | 'branch'>, memberId: string, kind: string) {
  const { items } = await secretary.call(listMemberChanges, { params: { organisationId: branch.id }, query: { limit: 200 } })
  const change = items.find((each) => each.memberId === memberId && each.kind === kind && each.voided === null)
  if (change === undefined) throw new Error(`${branch.name} lists no ${kind} entry`)
  return { organisationId: branch.id, changeId: change.id }
}

/** Voids that entry as the secretary, or corrects its day, with the committee's approval. */
export async function correctChange(
  office: BranchOffice,
  memberId: string,
  kind: string,
  body: Partial<BodyIn<typeof correctMemberChange>> = {},
): Promise<void> {
  const params = { ...(await findChange(office, memberId, kind)), correctionId: randomUUID() }
  await withApproval(office.admin, () => office.secretary.call(correctMemberChange, { params, body: { reason: '录入有误', ...body } }))
}

const followUpJobs = [
  'persons.applyDeath',
  'members.undoConsequences',
  'members.followMerge',
  'members.finishReturn',
  'cases.applyDeparture',
  'admission.follow',
  'transfers.look',
  'standing.removeSuspension',
]

/** Runs the projections and jobs that follow a member's change or its correction. */
export async function settleMemberChanges(testApp: TestApp): Promise<void> {
  await testApp.catchUp()
  for (const job of followUpJobs) await runQueuedJobs(testApp.app, job)
  await testApp.catchUp()
}

type Office = { person: Person; organisationId: string }

/** Returns the path parameters of the office's latest step in a case. */
export async function findOwnStep({ person, organisationId }: Office, caseId: string) {
  const { ownEntryId: entryId = '' } = await person.call(getCase, { params: { organisationId, caseId } })
  return { organisationId, caseId, entryId }
}

export const previewOwnStep = async (office: Office, caseId: string) =>
  office.person.call(previewVoidStep, { params: await findOwnStep(office, caseId) })

export const voidOwnStep = async (office: Office, caseId: string, reason = '点错了办件') =>
  office.person.call(voidStep, { params: await findOwnStep(office, caseId), body: { reason } })
