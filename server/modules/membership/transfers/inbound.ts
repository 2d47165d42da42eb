/** Inbound transfer from another province or the army. The member is identified by identity number, never by name and birthday. */
import { randomUUID } from 'node:crypto'
import { type StepHooks, transfersMembers } from '#modules/core/cases'
import { atBranch, refuseTaken, transferIn } from '#modules/directory/members'
import { type Context, hashOf, advisoryLock, type Node, type Services, sql, validationError } from '#platform'
import { type Answers, type Person, stateOf } from '#procedures'
import { dated, dayOf, endOfMonth, letterValidity, receiptBy } from '#rules'

import { awaitedAt, keepRow, mustBeCommittee, refuseExpired, textOf } from './row.ts'

const personIn = (answers: Answers) => answers['person'] as Person

/** Identifies a letter regardless of how the issuing committee's name was typed. */
const hashOfLetter = (answers: Answers): Buffer =>
  hashOf([
    textOf(answers, 'letterNo').replaceAll(/\D/g, ''),
    textOf(answers, 'issuedOn'),
    personIn(answers).name,
    personIn(answers).identityNumber.slice(-4),
  ])

/**
 * Validates an inbound letter and returns the answers derived from it.
 * @throws DomainError WRONG_STATE if it has expired or was already used, DATES_DISAGREE, IDENTITY_NUMBER_TAKEN
 */
export async function readLetter(ctx: Context, services: Services, committee: Node, said: Answers): Promise<Answers> {
  const { identityNumber } = personIn(said)
  const { day } = letterValidity({ issuedOn: textOf(said, 'issuedOn'), from: committee.county, to: null, wanted: Number(said['days']) })
  if (day < dayOf(ctx.now)) {
    const { zh, en } = dated(day)
    throw validationError(
      'WRONG_STATE',
      'body.answers.issuedOn',
      `这封介绍信有效期到${zh}，已经过期，不能接收。组织关系还在原党委，请本人联系原党委重开。`,
      `This letter was valid until ${en}, and cannot be accepted. The member still belongs to its committee, and asks there for a new one.`,
    )
  }
  const bornOn = textOf(said, 'bornOn') || identityNumber.slice(6, 14).replace(/(\d{4})(\d\d)/, '$1-$2-')
  if (textOf(said, 'joinedOn') <= bornOn)
    throw validationError(
      'DATES_DISAGREE',
      'body.answers.joinedOn',
      '入党日期应晚于出生日期，请核对。',
      'The day of joining must be after birth; check it.',
    )
  const hash = hashOfLetter(said)
  await advisoryLock(ctx, `letter ${hash.toString('hex')}`)
  if ((await ctx.find(sql`select from transfers.transfer where letter_hash = ${hash}`)) !== undefined)
    throw validationError(
      'WRONG_STATE',
      'body.answers.letterNo',
      '这封介绍信已经登记过，一封信只能用一次。',
      'This letter was entered before; a letter is used once.',
    )
  await refuseTaken(ctx, services, committee, identityNumber.toUpperCase(), randomUUID())
  // Source: GB 11643-1999, the seventeenth digit.
  const gender = textOf(said, 'gender') || (Number(identityNumber[16]) % 2 === 1 ? '1' : '2')
  return { gender, bornOn, validUntil: day, duesUntil: endOfMonth(textOf(said, 'duesUntil')) }
}

export const ofComing: Partial<StepHooks> = {
  isOffered: (_ctx, at) => Promise.resolve(transfersMembers(at)),
  opens: (ctx, services, { organisation }, said) => readLetter(ctx, services, mustBeCommittee(organisation), said),
  brings(ctx, whole, step) {
    if (['accept', 'arrive'].includes(step)) refuseExpired(ctx, whole)
    return Promise.resolve(step === 'arrive' ? { receiptBy: receiptBy(dayOf(ctx.now), whole.county).day } : {})
  },
  async moved(ctx, services, whole, added) {
    const { answers } = whole.life
    // Release the hash of a rejected letter, so that the member can present it to another committee.
    await keepRow(ctx, whole, stateOf(whole.life) === 'REFUSED' ? null : hashOfLetter(answers))
    if (!added.some(({ step }) => step === 'arrive')) return
    const branch = await awaitedAt(ctx, whole)
    const { name, identityNumber, phone } = personIn(answers)
    const said = (key: string) => textOf(answers, key)
    const person = {
      name,
      identityNumber,
      phone: phone || null,
      gender: said('gender'),
      ethnicity: said('ethnicity'),
      education: said('education'),
      bornOn: said('bornOn'),
      stage: said('stage'),
      joinedOn: said('joinedOn'),
      fullMemberOn: said('fullMemberOn') || null,
    }
    await atBranch(ctx, branch, (there) => transferIn(there, services, branch, person, `${said('issuer')}介绍信${said('letterNo')}`))
  },
}
