/** For tests: a transfer driven through HTTP, step by step or the whole way. */
import { randomUUID } from 'node:crypto'
import { getCase, openCase, openMyCase, takeStep } from '#contract/core/cases'
import { getCasePaper } from '#contract/core/caseDocuments'
import type { Node } from '#platform'
import type { Member } from '#procedures'
import type { Person } from './person.ts'

type Place = Pick<Node, 'id' | 'name'>

/** Somebody in their post, and the organisation at which they act. */
export interface Hand {
  who: Person
  at: Place
}

export const chosen = ({ id, name }: Place) => ({ entryId: id, name, organisationId: id })

/** A committee of the province, or the name of one in 广东. */
export const destination = (to: Place | string) =>
  typeof to === 'string' ? { where: 'OUTSIDE', province: '44', addressee: to } : { where: 'INSIDE', committee: chosen(to) }

export const readCase = ({ who, at }: Hand, caseId: string) => who.call(getCase, { params: { organisationId: at.id, caseId } })

/** An organisation writes down a case. @returns its id */
export async function openAt({ who, at }: Hand, procedure: string, answers: Record<string, unknown>): Promise<string> {
  const caseId = randomUUID()
  await who.call(openCase, { params: { organisationId: at.id, caseId }, body: { procedure, version: 1, answers } })
  return caseId
}

/** Takes a step upon the case as it stands. @throws Error with the problem when it is refused */
export async function stepAt(hand: Hand, caseId: string, step: string, answers: Record<string, unknown> = {}) {
  const seen = (await readCase(hand, caseId)).entries.length
  return hand.who.call(takeStep, { params: { organisationId: hand.at.id, caseId, entryId: randomUUID() }, body: { step, answers, seen } })
}

/** The member asks on their own phone. @returns the id of the case */
export async function askOwnTransfer(member: Person, to: Place | string): Promise<string> {
  const caseId = randomUUID()
  await member.call(openMyCase, {
    params: { caseId },
    body: { procedure: 'transfer', version: 1, answers: { ...destination(to), cause: 'WORK' } },
  })
  return caseId
}

/** The branch does what it is waited for, if anything: dues that are not on record are paid until this month. */
export async function confirmTransfer(branch: Hand, caseId: string): Promise<void> {
  const step = (await readCase(branch, caseId)).steps.find((one) => one.step.startsWith('confirm'))?.step
  if (step !== undefined) await stepAt(branch, caseId, step, step === 'confirm' ? {} : { paid: 'THIS' })
}

/** The branch asks and confirms; then it waits for the sending committee. @returns the id of the case */
export async function askTransfer(branch: Hand, member: Member, to: Place | string): Promise<string> {
  const caseId = await openAt(branch, 'transfer', { member, ...destination(to), cause: 'WORK' })
  await confirmTransfer(branch, caseId)
  return caseId
}

export const approveTransfer = (sender: Hand, caseId: string) => stepAt(sender, caseId, 'approve')
export const acceptTransfer = (receiver: Hand, caseId: string, branch: Place) =>
  stepAt(receiver, caseId, 'accept', { newBranch: chosen(branch) })
export const sayArrived = (home: Hand, caseId: string) => stepAt(home, caseId, 'arrive')

/** The whole way inside the province. Whoever approves is not who asked. @returns the id of the case */
export async function transferMember(member: Member, hands: Record<'branch' | 'sender' | 'receiver' | 'home', Hand>): Promise<string> {
  const { branch, sender, receiver, home } = hands
  const caseId = await askTransfer(branch, member, receiver.at)
  await approveTransfer(sender, caseId)
  await acceptTransfer(receiver, caseId, home.at)
  await sayArrived(home, caseId)
  return caseId
}

/** The whole way to another province, by paper. @param receivedOn today, or a day since the letter @returns the id of the case */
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

/** The paper that a step gave. @param place which of several, as `Array.at` counts */
export async function paperOf(hand: Hand, caseId: string, step: string, place = -1): Promise<Buffer> {
  const { entries } = await readCase(hand, caseId)
  const entryId = entries.filter((entry) => entry.step === step).at(place)?.id ?? ''
  return (await hand.who.call(getCasePaper, { params: { organisationId: hand.at.id, caseId, entryId } })) as Buffer
}
