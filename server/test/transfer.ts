/** Drives a transfer through the API, step by step or from start to end. */
import { randomUUID } from 'node:crypto'
import { getCase, openCase, openMyCase, takeStep } from '#contract/core/cases'
import { getCasePaper } from '#contract/core/caseDocuments'
import type { Node } from '#platform'
import type { Member } from '#procedures'
import type { Person } from './person.ts'

type Place = Pick<Node, 'id' | 'name'>

/** A person and the organisation at which they act. */
export interface Hand {
  who: Person
  at: Place
}

export const chosen = ({ id, name }: Place) => ({ entryId: id, name, organisationId: id })

/** Builds the destination answers. @param to a committee in the province, or the name of one in 广东 */
export const destination = (to: Place | string) =>
  typeof to === 'string' ? { where: 'OUTSIDE', province: '44', addressee: to } : { where: 'INSIDE', committee: chosen(to) }

export const readCase = ({ who, at }: Hand, caseId: string) => who.call(getCase, { params: { organisationId: at.id, caseId } })

/** Opens a case at the actor's organisation. @returns its id */
export async function openAt({ who, at }: Hand, procedure: string, answers: Record<string, unknown>): Promise<string> {
  const caseId = randomUUID()
  await who.call(openCase, { params: { organisationId: at.id, caseId }, body: { procedure, version: 1, answers } })
  return caseId
}

/** Takes a step on the case's current state. @throws Error with the problem when it is rejected */
export async function stepAt(hand: Hand, caseId: string, step: string, answers: Record<string, unknown> = {}) {
  const seen = (await readCase(hand, caseId)).entries.length
  return hand.who.call(takeStep, { params: { organisationId: hand.at.id, caseId, entryId: randomUUID() }, body: { step, answers, seen } })
}

/** Requests a transfer as the member. @returns the case id */
export async function askOwnTransfer(member: Person, to: Place | string): Promise<string> {
  const caseId = randomUUID()
  await member.call(openMyCase, {
    params: { caseId },
    body: { procedure: 'transfer', version: 1, answers: { ...destination(to), cause: 'WORK' } },
  })
  return caseId
}

/** Takes the branch's confirmation step, if one is pending. Dues that are not on record are declared paid up to this month. */
export async function confirmTransfer(branch: Hand, caseId: string): Promise<void> {
  const step = (await readCase(branch, caseId)).steps.find((one) => one.step.startsWith('confirm'))?.step
  if (step !== undefined) await stepAt(branch, caseId, step, step === 'confirm' ? {} : { paid: 'THIS' })
}

/** Requests and confirms a transfer as the branch; it then waits for the sending committee. @returns the case id */
export async function askTransfer(branch: Hand, member: Member, to: Place | string): Promise<string> {
  const caseId = await openAt(branch, 'transfer', { member, ...destination(to), cause: 'WORK' })
  await confirmTransfer(branch, caseId)
  return caseId
}

export const approveTransfer = (sender: Hand, caseId: string) => stepAt(sender, caseId, 'approve')
export const acceptTransfer = (receiver: Hand, caseId: string, branch: Place) =>
  stepAt(receiver, caseId, 'accept', { newBranch: chosen(branch) })
export const sayArrived = (home: Hand, caseId: string) => stepAt(home, caseId, 'arrive')

/** Runs a whole transfer within the province. The approver must differ from the requester. @returns the case id */
export async function transferMember(member: Member, hands: Record<'branch' | 'sender' | 'receiver' | 'home', Hand>): Promise<string> {
  const { branch, sender, receiver, home } = hands
  const caseId = await askTransfer(branch, member, receiver.at)
  await approveTransfer(sender, caseId)
  await acceptTransfer(receiver, caseId, home.at)
  await sayArrived(home, caseId)
  return caseId
}

/** Runs a whole paper transfer to another province. @param receivedOn a date from the letter's to today @returns the case id */
export async function transferAway(
  member: Member,
  { branch, sender }: Record<'branch' | 'sender', Hand>,
  receivedOn: string,
): Promise<string> {
  const caseId = await askTransfer(branch, member, '中共东莞市长安镇委员会')
  await approveTransfer(sender, caseId)
  await stepAt(sender, caseId, 'receipt', { receivedOn })
  return caseId
}

/** Downloads the document that a step produced. @param place index among repeats of the step, as for `Array.at` */
export async function paperOf(hand: Hand, caseId: string, step: string, place = -1): Promise<Buffer> {
  const { entries } = await readCase(hand, caseId)
  const entryId = entries.filter((entry) => entry.step === step).at(place)?.id ?? ''
  return (await hand.who.call(getCasePaper, { params: { organisationId: hand.at.id, caseId, entryId } })) as Buffer
}
