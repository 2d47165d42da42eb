/** What is checked when an item is applied for or the application is corrected, beyond what its form can say. */
import type { Consequences } from '#cases'
import { wrong } from '#platform'
import { ageOn, type Answers, dueAfter, isPerson, peopleIn, timeOf } from '#procedures'
import { findItem, findLife, versionsOf } from '#procedures/definitions'
import { dayOf } from '#rules'
import { refuseByEarlier } from './earlier.ts'
import { actByMandate } from './mandates.ts'

/** Source: 民法典 17. */
const ofAge = 18

const amiss = (key: string, zh: string, en: string) => wrong('INVALID', `body.answers.${key}`, zh, en)

/** @throws DomainError INVALID at the question */
function refuseUnfit(answers: Answers, areaCode: string, on: string): void {
  const { applicant, proxy, delivery } = answers
  const people = peopleIn(answers)
  const twice = people.find(([, one], n) => people.slice(0, n).some(([, other]) => other.identityNumber === one.identityNumber))
  if (twice !== undefined)
    throw amiss(twice[0], '这个身份证号前面已经填过，这里应当是另一个人。', 'This number was given above; here it is another person’s.')
  if (isPerson(proxy) && ageOn(proxy.identityNumber, on) < ofAge)
    throw amiss('proxy', '代办的人要年满18岁。', 'Whoever asks for another is 18 or older.')
  if (isPerson(applicant) && !isPerson(proxy) && ageOn(applicant.identityNumber, on) < ofAge)
    throw amiss('by', '申请人未满18岁，请选“家人或监护人代办”。', 'The applicant is under 18: choose “Family or guardian”.')
  if (delivery === 'STATION' && areaCode.endsWith('000'))
    throw amiss(
      'delivery',
      '到村服务站领取的，住址请选到村或社区；也可以换一种方式。',
      'For delivery at a station choose your village as the place, or another way.',
    )
}

/** The day by which promised papers are to come. */
function supplyBy({ lacking }: Answers, areaCode: string, on: string): Answers {
  if (lacking === undefined) return {}
  const at = areaCode.slice(0, 6)
  return { supplyBy: dueAfter(on, timeOf('SVC-COUNTER.supply', { on, at }), [], at)?.day }
}

/**
 * A form counts from its first day, and for a while after the next took its place, since it may have been filled in without a network. What is suspended or
 * cancelled is not begun at all. @throws DomainError INVALID
 */
function refuseOutOfUse(code: string, version: number, on: string, at: string, withExamples: boolean): void {
  const versions = (n?: number) => findItem(code, n) ?? findLife(code, n)
  const filledIn = versions(version)
  const laterDays = (n: number): string[] => [versions(n)].flatMap((one) => (one === undefined ? [] : [one.from, ...laterDays(n + 1)]))
  const [ended] = laterDays(version + 1).toSorted()
  const items = filledIn === undefined ? [] : 'parts' in filledIn ? filledIn.parts.map(({ item }) => item) : [filledIn]
  const asOfDay = items.map((item) => versionsOf(item.code).findLast(({ from }) => from <= on))
  const isOut = [...items, ...asOfDay].some((item) => item?.status !== 'IN_USE' || (item.example === true && !withExamples))
  if (filledIn === undefined || filledIn.from > on || items.length === 0 || isOut)
    throw wrong(
      'INVALID',
      'body.procedure',
      '这个事项现在不受理，请重新查找，或问村服务站。',
      'This item is not offered now; look it up again, or ask the village station.',
    )
  if (ended === undefined) return
  // One that was replaced before it began never counted.
  if (ended <= filledIn.from || (dueAfter(ended, timeOf('SVC-COUNTER.former', { on, at }), [], at)?.day ?? on) < on)
    throw wrong('INVALID', 'body.version', '这件事的办理办法已经更新，请重新打开再填。', 'This procedure has changed; open it again.')
}

export const ofApplications: Partial<Consequences> = {
  opens(_ctx, { demo }, { defined, areaCode = '', atOffice, on }, said) {
    refuseOutOfUse(defined.code, defined.version, on, areaCode.slice(0, 6), demo)
    refuseUnfit(said, areaCode, on)
    return Promise.resolve({ ...supplyBy(said, areaCode, on), ...(!atOffice && { unproven: 'SAID' }) })
  },
  brings(ctx, { areaCode, life }, step, said) {
    if (step !== 'correct') return Promise.resolve({})
    const [before, now] = [life.answers['applicant'], said['applicant']]
    const on = dayOf(ctx.now)
    refuseUnfit(said, areaCode, on)
    // Its receipt, its mandate and whoever saw the card were for this person.
    if (isPerson(before) && isPerson(now) && before.identityNumber !== now.identityNumber)
      throw amiss(
        'applicant',
        '补正不能换申请人。号码填错了，请撤回后重新申请。',
        'A correction keeps the applicant. If the number was wrong, withdraw and apply anew.',
      )
    const stays = Object.entries(life.answers).filter(([key]) => key === 'life' || key === 'unproven')
    return Promise.resolve({ ...supplyBy(said, areaCode, on), ...Object.fromEntries(stays) })
  },
  async moved(...step) {
    await refuseByEarlier(...step)
    await actByMandate(...step)
  },
}

export const ofMandates: Partial<Consequences> = {
  opens(_ctx, _lent, { on }, { applicant }) {
    if (isPerson(applicant) && ageOn(applicant.identityNumber, on) < ofAge)
      throw amiss('applicant', '未满18岁不能委托，请监护人来办。', 'Nobody under 18 gives a mandate; their guardian applies.')
    return Promise.resolve({})
  },
}
