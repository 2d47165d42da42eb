/** Step hooks that validate new and corrected applications, for rules that a form definition cannot express. */
import { isDeepStrictEqual } from 'node:util'
import { findTopArea } from '#modules/directory/agencies'
import { type StepHooks, decidedAbove, type EntryRow, type CaseDetail } from '#modules/core/cases'
import { areaLevels } from '#contract/directory/areas'
import { type Context, validationError } from '#platform'
import { ageOn, type Answers, dueAfter, given, isPerson, peopleIn, timeOf } from '#procedures'
import { findItem, findLife, versionsOf } from '#procedures/definitions'
import { mendingSteps } from '#procedures/services'
import { addYears, dayOf } from '#rules'
import { refuseByEarlier, refuseErasing, seenAgainst } from './earlier.ts'
import { actByMandate } from './mandates.ts'
import { issueMended, mendedIn, refuseMoreThanSlip } from './correctTypos.ts'
import { refuseFlood } from './homeVisits.ts'

/** Source: 民法典 17. */
const ofAge = 18

const amiss = (key: string, zh: string, en: string) => validationError('INVALID', `body.answers.${key}`, zh, en)

const longestName = 60

/**
 * Rejects impossible dates and overlong names, which must never reach a certificate.
 * @param asked the field to report the error on, if only one field is being changed
 * @throws DomainError INVALID with the path of the field
 */
function refuseImpossible(answers: Answers, on: string, asked?: string): void {
  const { applicant, deceased, infant, diedOn, childBorn, childName } = answers
  const [unborn] = peopleIn(answers).find(([, { identityNumber }]) => ageOn(identityNumber, on) < 0) ?? []
  if (unborn !== undefined)
    throw amiss(asked ?? unborn, '身份证号里的出生日期还没到，请核对。', 'The birthday in this number is still to come; check it.')
  if (isPerson(deceased) && typeof diedOn === 'string' && ageOn(deceased.identityNumber, diedOn) < 0)
    throw amiss(
      asked ?? 'diedOn',
      '早于逝者身份证号里的出生日期，请核对。',
      'This is before the birthday in their identity number; check both.',
    )
  if (isPerson(applicant) && typeof childBorn === 'string' && ageOn(applicant.identityNumber, childBorn) < 0)
    throw amiss(asked ?? 'childBorn', '早于申请人的出生日期，请核对年份。', 'This is before the applicant was born; check the year.')
  if (typeof childName === 'string' && childName.length > longestName)
    throw amiss(asked ?? 'childName', `姓名最多${longestName}个字。`, `A name has at most ${longestName} characters.`)
  if (infant !== true || typeof childBorn !== 'string' || typeof diedOn !== 'string') return
  if (diedOn < childBorn) throw amiss(asked ?? 'diedOn', '早于孩子的出生日期，请核对。', 'This is before the child was born; check both.')
  if (addYears(childBorn, ofAge) <= diedOn)
    throw amiss(
      asked ?? 'childBorn',
      '年满18岁的逝者要填身份证号；没有号码的，请先到派出所核实身份。',
      'Somebody of 18 or more is named by their identity number; without one, ask the police station first.',
    )
}

/** Validates the people, ages and delivery method of an application. @throws DomainError INVALID with the path of the field */
function refuseUnfit(answers: Answers, areaCode: string, on: string): void {
  const { applicant, proxy, delivery } = answers
  const people = peopleIn(answers)
  const twice = people.find(([, one], n) => people.slice(0, n).some(([, other]) => other.identityNumber === one.identityNumber))
  if (twice !== undefined)
    throw amiss(twice[0], '这个身份证号前面已经填过，这里应当是另一个人。', 'This number was given above; here it is another person’s.')
  refuseImpossible(answers, on)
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

/** Calculates the deadline for documents that the applicant promised to supply later. */
function supplyBy({ lacking }: Answers, areaCode: string, on: string): Answers {
  if (lacking === undefined) return {}
  const at = areaCode.slice(0, 6)
  return { supplyBy: dueAfter(on, timeOf('SVC-COUNTER.supply', { on, at }), [], at)?.day }
}

/**
 * Checks that this version of the item accepts applications. A form is valid from its start date and for a grace period after it is
 * replaced, because it may have been filled in offline. A suspended or cancelled item accepts none.
 * @throws DomainError INVALID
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
    throw validationError(
      'INVALID',
      'body.procedure',
      '这个事项现在不受理，请重新查找，或问村服务站。',
      'This item is not offered now; look it up again, or ask the village station.',
    )
  if (ended === undefined) return
  // A version that was replaced before its start date was never valid.
  if (ended <= filledIn.from || (dueAfter(ended, timeOf('SVC-COUNTER.former', { on, at }), [], at)?.day ?? on) < on)
    throw validationError(
      'INVALID',
      'body.version',
      '这件事的办理办法已经更新，请重新打开再填。',
      'This procedure has changed; open it again.',
    )
}

/**
 * Rejects an unchanged correction from the app, because the applicant gets only one. At a counter it is allowed, since documents may have
 * been handed over.
 * @throws DomainError INVALID
 */
function refuseUnchanged({ defined, rows: [first] }: CaseDetail, [taken]: readonly EntryRow[]): void {
  const form = defined.forms[defined.opens.form] ?? {}
  if (
    taken?.step !== 'correct' ||
    taken.nodeId !== null ||
    !isDeepStrictEqual(given(form, taken.answers), given(form, first?.answers ?? {}))
  )
    return
  throw amiss(
    'scans' in form ? 'scans' : 'applicant',
    '还没有改动。补正只有一次：请传上缺的材料，或改正填错的地方。',
    'Nothing has changed yet. There is one correction: add what is missing, or mend what is wrong.',
  )
}

/**
 * Rejects an item that must be decided above the installation's top level. Otherwise the top agency would decide it without authority.
 * @throws DomainError NO_OFFICE
 */
async function refuseAboveServedArea(ctx: Context, { code, version }: CaseDetail['defined'], { parts }: Answers): Promise<void> {
  const chosen = findLife(code, version)?.parts.filter(({ item }) => Array.isArray(parts) && parts.includes(item.code))
  const items = chosen?.map(({ item }) => item) ?? [findItem(code, version) ?? []].flat()
  const levels = items.map(({ level }) => level).filter((level) => level === 'PREFECTURE' || level === 'PROVINCE')
  if (levels.length === 0) return
  const top = await findTopArea(ctx)
  if (top !== undefined && levels.some((level) => areaLevels.indexOf(level) < areaLevels.indexOf(top.level))) throw decidedAbove()
}

export const ofApplications: Partial<StepHooks> = {
  async opens(ctx, { demo }, { defined, areaCode = '', atOffice, on }, said) {
    refuseOutOfUse(defined.code, defined.version, on, areaCode.slice(0, 6), demo)
    refuseUnfit(said, areaCode, on)
    await refuseAboveServedArea(ctx, defined, said)
    return { ...supplyBy(said, areaCode, on), ...(!atOffice && { unproven: 'SAID' }) }
  },
  erased: refuseErasing,
  async brings(ctx, whole, step, said) {
    const { areaCode, life } = whole
    if (step === 'distinguish') return seenAgainst(ctx, whole)
    const on = dayOf(ctx.now)
    if (mendingSteps.includes(step)) {
      const mended = await mendedIn(ctx, whole, step, said)
      refuseImpossible({ ...life.answers, ...mended }, on, 'mended')
      return mended
    }
    if (step !== 'correct') return {}
    const [before, now] = [life.answers['applicant'], said['applicant']]
    refuseUnfit(said, areaCode, on)
    // The receipt, the mandate and the identity check all belong to the original applicant.
    if (isPerson(before) && isPerson(now) && before.identityNumber !== now.identityNumber)
      throw amiss(
        'applicant',
        '补正不能换申请人。号码填错了，请撤回后重新申请。',
        'A correction keeps the applicant. If the number was wrong, withdraw and apply anew.',
      )
    const stays = Object.entries(life.answers).filter(([key]) => key === 'life' || key === 'unproven')
    return { ...supplyBy(said, areaCode, on), ...Object.fromEntries(stays) }
  },
  async moved(...step) {
    refuseUnchanged(step[2], step[3])
    await refuseByEarlier(...step)
    await actByMandate(...step)
    await refuseMoreThanSlip(...step)
    await issueMended(...step)
  },
}

export const ofMandates: Partial<StepHooks> = {
  async opens(ctx, _lent, { defined, atOffice, on }, { applicant }) {
    if (!atOffice) await refuseFlood(ctx, defined.code)
    if (isPerson(applicant) && ageOn(applicant.identityNumber, on) < ofAge)
      throw amiss('applicant', '未满18岁不能委托，请监护人来办。', 'Nobody under 18 gives a mandate; their guardian applies.')
    return {}
  },
  /** An ended mandate stays on the home visit list while the agent still has original documents. */
  brings(_ctx, { rows }, step) {
    const last = rows.findLast((row) => row.step === 'takeOriginals' || row.step === 'returnOriginals')
    return Promise.resolve(step === 'settle' ? { holds: last?.step === 'takeOriginals' } : {})
  },
}
