/** Drives a transfer through the API, step by step or from start to end. */
import { randomUUID } from 'node:crypto'
import { getCase, openCase, openMyCase, takeStep } from '#contract/core/cases'
import { getCasePaper } from '#contract/core/caseDocuments'
import type { Node } from '#platform'
import type { Member } from '#procedures'
import type { Person } from '../harness/person.ts'

type OrganisationRef = Pick<Node, 'id' | 'name'>

/** A person and the organisation at which they act. */
export interface TransferActor {
  who: Person
  at: OrganisationRef
}

export const organisationAnswer = ({ id, name }: OrganisationRef) => ({ entryId: id, name, organisationId: id })

/** Builds the destination answers. @param to a committee in the province, or the name of one in 广东 */
export const destinationAnswers = (to: OrganisationRef | string) =>
  typeof to === 'string' ? { where: 'OUTSIDE', province: '44', addressee: to } : { where: 'INSIDE', committee: organisationAnswer(to) }

export const readCase = ({ who, at }: TransferActor, caseId: string) => who.call(getCase, { params: { organisationId: at.id, caseId } })

/** Opens a case at the actor's organisation. @returns its id */
export async function openCaseAs({ who, at }: TransferActor, procedure: string, answers: Record<string, unknown>): Promise<string> {
  const caseId = randomUUID()
  await who.call(openCase, { params: { organisationId: at.id, caseId }, body: { procedure, version: 1, answers } })
  return caseId
}

/** Takes a step on the case's current state. @throws Error with the problem when it is rejected */
export async function takeStepAs(actor: TransferActor, caseId: string, step: string, answers: Record<string, unknown> = {}) {
  const seen = (await readCase(actor, caseId)).entries.length
  return actor.who.call(takeStep, { params: { organisationId: actor.at.id, caseId, entryId: randomUUID() }, body: { step, answers, seen } })
}

/** Requests a transfer as the member. @returns the case id */
export async function requestOwnTransfer(member: Person, to: OrganisationRef | string): Promise<string> {
  const caseId = randomUUID()
  await member.call(openMyCase, {
    params: { caseId },
    body: { procedure: 'transfer', version: 1, answers: { ...destinationAnswers(to), cause: 'WORK' } },
  })
  return caseId
}

/** Takes the branch's confirmation step, if one is pending. Dues that are not on record are declared paid up to this month. */
export async function confirmTransfer(branch: TransferActor, caseId: string): Promise<void> {
  const step = (await readCase(branch, caseId)).steps.find((one) => one.step.startsWith('confirm'))?.step
  if (step !== undefined) await takeStepAs(branch, caseId, step, step === 'confirm' ? {} : { paid: 'THIS' })
}

/** Requests and confirms a transfer as the branch; it then waits for the sending committee. @returns the case id */
export async function requestTransfer(branch: TransferActor, member: Member, to: OrganisationRef | string): Promise<string> {
  const caseId = await openCaseAs(branch, 'transfer', { member, ...destinationAnswers(to), cause: 'WORK' })
  await confirmTransfer(branch, caseId)
  return caseId
}

export const approveTransfer = (sender: TransferActor, caseId: string) => takeStepAs(sender, caseId, 'approve')
export const acceptTransfer = (receiver: TransferActor, caseId: string, branch: OrganisationRef) =>
  takeStepAs(receiver, caseId, 'accept', { newBranch: organisationAnswer(branch) })
export const confirmArrival = (home: TransferActor, caseId: string) => takeStepAs(home, caseId, 'arrive')

/** Runs a whole transfer within the province. The approver must differ from the requester. @returns the case id */
export async function transferMember(
  member: Member,
  actors: Record<'branch' | 'sender' | 'receiver' | 'home', TransferActor>,
): Promise<string> {
  const { branch, sender, receiver, home } = actors
  const caseId = await requestTransfer(branch, member, receiver.at)
  await approveTransfer(sender, caseId)
  await acceptTransfer(receiver, caseId, home.at)
  await confirmArrival(home, caseId)
  return caseId
}

/** Runs a whole paper transfer to another province. @param receivedOn a date from the letter's to today @returns the case id */
export async function transferOutOfProvince(
  member: Member,
  { branch, sender }: Record<'branch' | 'sender', TransferActor>,
  receivedOn: string,
): Promise<string> {
  const caseId = await requestTransfer(branch, member, '中共东莞市长安镇委员会')
  await approveTransfer(sender, caseId)
  await takeStepAs(sender, caseId, 'receipt', { receivedOn })
  return caseId
}

/** Downloads the document that a step produced. @param index index among repeats of the step, as for `Array.at` */
export async function downloadStepDocument(actor: TransferActor, caseId: string, step: string, index = -1): Promise<Buffer> {
  const { entries } = await readCase(actor, caseId)
  const entryId = entries.filter((entry) => entry.step === step).at(index)?.id ?? ''
  return (await actor.who.call(getCasePaper, { params: { organisationId: actor.at.id, caseId, entryId } })) as Buffer
}
