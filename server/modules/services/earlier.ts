/** What an office must know of a person's other cases before it grants. Asked of offices alone: whoever types a stranger's number learns nothing. */
import { casesOfPerson, type Consequences, type Whole } from '#cases'
import { numberInParts } from '#contract/cases'
import { cannot, type Context, inTurn, type RawBuilder, sql } from '#platform'
import { isPerson, timeOf } from '#procedures'
import { findItem } from '#procedures/definitions'
import { addDays, dayOf } from '#rules'

const granted = ['GRANTED', 'AT_STATION', 'ISSUED', 'DELIVERED', 'KEPT', 'CHECKING', 'DOUBTED', 'CONFIRMED']

/** @throws DomainError WRONG_STATE, which takes the step back */
export const refuseByEarlier: Consequences['moved'] = async (ctx, { secrets }, whole, [taken]) => {
  const { applicant } = whole.life.answers
  const onPromise = taken?.step === 'accept' && taken.state === 'CHECKING'
  if (!isPerson(applicant) || !(onPromise || taken?.step === 'grant')) return
  const hashes = secrets.lookups('identity', applicant.identityNumber)
  // Two heads who grant at the same moment: the second sees the first.
  await inTurn(ctx, `grant ${whole.procedure} ${hashes[0]?.toString('hex')}`)
  const numbers = async (which: RawBuilder<unknown>) => {
    const found = await casesOfPerson(ctx, sql`${hashes}::bytea[]`, sql`c.field = 'applicant' and k.id <> ${whole.id} and ${which}`)
    return found.map(({ number }) => numberInParts(number)).join('、')
  }
  if (onPromise && (await numbers(sql`k.state = 'REVOKED' and k.closed_on >= ${back(ctx, whole, 'untrue')}`)) !== '')
    throw cannot(
      'WRONG_STATE',
      '申请人曾因承诺不实被撤销，暂不适用告知承诺。请用“按一般程序受理”。',
      'An earlier promise of theirs was untrue, so nothing is granted on their word for now. Use “Accept the usual way”.',
    )
  if (whole.rows.some(({ step }) => step === 'distinguish')) return
  // Money is asked about for longer; anything else only where both ran side by side.
  const since = findItem(whole.procedure, whole.version)?.pays ? back(ctx, whole, 'paid') : whole.openedOn
  const twins = await numbers(
    sql`k.procedure = ${whole.procedure} and k.state = any(${granted}::text[]) and coalesce(k.closed_on, 'infinity') >= ${since}`,
  )
  if (twins === '') return
  throw cannot(
    'WRONG_STATE',
    `这个人的同一事项已经批准过（${twins}）。${onPromise ? '请用“按一般程序受理”，或不予受理' : '重复的请不予批准；不是同一件的，先办“说明不是重复申请”'}。`,
    `The same was granted to this person already (${twins}). ${onPromise ? 'Accept it the usual way, or not at all' : 'Refuse it, or first use “Say why it is no duplicate”'}.`,
  )
}

/** The first day that is looked back on. */
function back({ now }: Context, { county: at }: Whole, what: 'untrue' | 'paid'): string {
  const on = dayOf(now)
  return addDays(on, -timeOf(`SVC-EARLIER.${what}`, { on, at }).n)
}
