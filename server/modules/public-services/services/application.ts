/** Step hooks that validate new and corrected applications, for rules that a form definition cannot express. */
import { isDeepStrictEqual } from 'node:util'
import { findTopArea } from '#modules/directory/agencies'
import { type StepHooks, decidedAboveError, type EntryRow, type CaseDetail } from '#modules/core/cases'
import { areaLevels } from '#contract/directory/areas'
import { type Context, type LocalizedText, validationError } from '#platform'
import { ageOn, type Answers, calculateDueDate, pickVisibleAnswers, isPerson, getPersonAnswers, resolveTimeLimit } from '#procedures'
import { findItem, findLifeEvent, getItemVersions } from '#procedures/definitions'
import { itemStatuses, typoCorrectionSteps } from '#procedures/services'
import { addYears, dayOf, formatDayWithYear } from '#rules'
import { assertNoConflicts, assertErasable, acknowledgeConflicts, listWarnings } from './conflicts.ts'
import { findLifeEventObstacle, listCaseItems } from './lifeEvents.ts'
import { recordMandateUse } from './mandates.ts'
import { reissueCorrectedCertificate, applyTypoCorrection, assertOnlyTypo } from './correctTypos.ts'
import { assertWithinRequestLimit } from './homeVisits.ts'
import { recordStatedDeath } from './deaths.ts'

/** Source: 民法典 17. */
const adultAge = 18

const fieldError = (key: string, zh: string, en: string) => validationError('INVALID', `body.answers.${key}`, zh, en)

const maxNameLength = 60

/**
 * Rejects impossible dates and overlong names, which must never reach a certificate.
 * @param errorField the field to report the error on, if only one field is being changed
 * @throws DomainError INVALID with the path of the field
 */
function assertPlausible(answers: Answers, on: string, errorField?: string): void {
  const { applicant, deceased, infant, diedOn, childBorn, childName } = answers
  const [unborn] = getPersonAnswers(answers).find(([, { identityNumber }]) => ageOn(identityNumber, on) < 0) ?? []
  if (unborn !== undefined)
    throw fieldError(errorField ?? unborn, '身份证号中的出生日期晚于今天，请核对。', 'The birth date in this ID number is in the future.')
  if (isPerson(deceased) && typeof diedOn === 'string' && ageOn(deceased.identityNumber, diedOn) < 0)
    throw fieldError(
      errorField ?? 'diedOn',
      '不能早于逝者的出生日期，请核对日期和身份证号。',
      'Cannot be before the deceased’s birth date. Check the date and ID number.',
    )
  if (isPerson(applicant) && typeof childBorn === 'string' && ageOn(applicant.identityNumber, childBorn) < 0)
    throw fieldError(
      errorField ?? 'childBorn',
      '早于申请人的出生日期，请核对年份。',
      'This is before the applicant was born; check the year.',
    )
  if (typeof childName === 'string' && childName.length > maxNameLength)
    throw fieldError(errorField ?? 'childName', `姓名最多${maxNameLength}个字。`, `Name cannot exceed ${maxNameLength} characters.`)
  if (infant !== true || typeof childBorn !== 'string' || typeof diedOn !== 'string') return
  if (diedOn < childBorn)
    throw fieldError(errorField ?? 'diedOn', '早于孩子的出生日期，请核对。', 'This is before the child was born; check both.')
  if (addYears(childBorn, adultAge) <= diedOn)
    throw fieldError(
      errorField ?? 'childBorn',
      '逝者年满18周岁的须填写身份证号；无号码的，请先到派出所核实身份。',
      'An ID number is required if the deceased was 18 or over. If there is none, contact the police station first.',
    )
}

/** Validates the people, ages and delivery method of an application. @throws DomainError INVALID with the path of the field */
function assertValidApplication(answers: Answers, areaCode: string, on: string): void {
  const { applicant, proxy, delivery } = answers
  const people = getPersonAnswers(answers)
  const twice = people.find(([, one], n) => people.slice(0, n).some(([, other]) => other.identityNumber === one.identityNumber))
  if (twice !== undefined)
    throw fieldError(twice[0], '身份证号与已填人员重复，请核对。', 'This ID number was already entered for another person.')
  assertPlausible(answers, on)
  if (isPerson(proxy) && ageOn(proxy.identityNumber, on) < adultAge)
    throw fieldError('proxy', '代办人须年满18周岁。', 'The representative must be 18 or over.')
  if (isPerson(applicant) && !isPerson(proxy) && ageOn(applicant.identityNumber, on) < adultAge)
    throw fieldError('by', '申请人未满18周岁，请选择“家人或监护人代办”。', 'The applicant is under 18: choose “Family or guardian”.')
  if (delivery === 'STATION' && areaCode.endsWith('000'))
    throw fieldError(
      'delivery',
      '到村服务站领取的，住址须选至村（社区），或更换送达方式。',
      'For station collection, select your village as the address, or change the delivery method.',
    )
}

/** Calculates the deadline for documents that the applicant promised to supply later. */
function getSupplyDeadline({ lacking }: Answers, areaCode: string, on: string): Answers {
  if (lacking === undefined) return {}
  const at = areaCode.slice(0, 6)
  return { supplyBy: calculateDueDate(on, resolveTimeLimit('SVC-COUNTER.supply', { on, at }), [], at)?.day }
}

/**
 * Checks that this version of the item accepts applications. A form is valid from its start date and for a grace period after it is
 * replaced, because it may have been filled in offline. A suspended or cancelled item accepts none.
 * @throws DomainError INVALID
 */
function assertItemInUse(code: string, version: number, on: string, at: string, withExamples: boolean): void {
  const versions = (n?: number) => findItem(code, n) ?? findLifeEvent(code, n)
  const filledIn = versions(version)
  const laterDays = (n: number): string[] => [versions(n)].flatMap((one) => (one === undefined ? [] : [one.from, ...laterDays(n + 1)]))
  const [ended] = laterDays(version + 1).toSorted()
  const items = filledIn === undefined ? [] : 'parts' in filledIn ? filledIn.parts.map(({ item }) => item) : [filledIn]
  const asOfDay = items.map((item) => getItemVersions(item.code).findLast(({ from }) => from <= on))
  const isOut = [...items, ...asOfDay].some((item) => item?.status !== 'IN_USE' || (item.example === true && !withExamples))
  if (filledIn === undefined || filledIn.from > on || items.length === 0 || isOut)
    throw validationError(
      'INVALID',
      'body.procedure',
      '该事项暂不受理，请重新搜索或咨询村服务站。',
      'This service is unavailable. Search again or contact the village station.',
    )
  if (ended === undefined) return
  // A version that was replaced before its start date was never valid.
  if (ended <= filledIn.from || (calculateDueDate(ended, resolveTimeLimit('SVC-COUNTER.former', { on, at }), [], at)?.day ?? on) < on)
    throw validationError(
      'INVALID',
      'body.version',
      '办理流程已更新，请重新打开后填写。',
      'This procedure has been updated. Reopen the form.',
    )
}

/**
 * Rejects an unchanged correction from the app, because the applicant gets only one. At a counter it is allowed, since documents may have
 * been handed over.
 * @throws DomainError INVALID
 */
function assertCorrectionChanged({ defined, rows: [first] }: CaseDetail, [taken]: readonly EntryRow[]): void {
  const form = defined.forms[defined.opens.form] ?? {}
  if (
    taken?.step !== 'correct' ||
    taken.nodeId !== null ||
    !isDeepStrictEqual(pickVisibleAnswers(form, taken.answers), pickVisibleAnswers(form, first?.answers ?? {}))
  )
    return
  throw fieldError(
    'scans' in form ? 'scans' : 'applicant',
    '内容未修改。补正仅限一次，请补齐材料或更正信息。',
    'No changes made. You can correct only once: add missing documents or fix the errors.',
  )
}

/**
 * Rejects an item that must be decided above the installation's top level. Otherwise the top agency would decide it without authority.
 * @throws DomainError NO_OFFICE
 */
async function assertLevelServed(ctx: Context, { code, version }: CaseDetail['defined'], { parts }: Answers): Promise<void> {
  const chosen = findLifeEvent(code, version)?.parts.filter(({ item }) => Array.isArray(parts) && parts.includes(item.code))
  const items = chosen?.map(({ item }) => item) ?? [findItem(code, version) ?? []].flat()
  const levels = items.map(({ level }) => level).filter((level) => level === 'PREFECTURE' || level === 'PROVINCE')
  if (levels.length === 0) return
  const top = await findTopArea(ctx)
  if (top !== undefined && levels.some((level) => areaLevels.indexOf(level) < areaLevels.indexOf(top.level))) throw decidedAboveError()
}

/** A running case keeps its version, but the office must know that its item has been suspended or cancelled since. */
const listWithdrawnItemWarnings = (detail: CaseDetail, today: string): LocalizedText[] =>
  listCaseItems(detail).flatMap(({ code }) => {
    const item = getItemVersions(code).findLast(({ from }) => from <= today)
    if (item === undefined || item.status === 'IN_USE') return []
    const [since, status] = [formatDayWithYear(item.from), itemStatuses.words[item.status]]
    return {
      zh: `“${item.name.zh}”已于${since.zh}${status.zh}，请核实本件是否继续办理。`,
      en: `“${item.name.en}” was ${status.en.toLowerCase()} on ${since.en}. Check whether this case should continue.`,
    }
  })

export const applicationHooks: Partial<StepHooks> = {
  async opens(ctx, { demo }, { defined, areaCode = '', atOffice, on }, input) {
    assertItemInUse(defined.code, defined.version, on, areaCode.slice(0, 6), demo)
    assertValidApplication(input, areaCode, on)
    await assertLevelServed(ctx, defined, input)
    return { ...getSupplyDeadline(input, areaCode, on), ...(!atOffice && { unproven: 'SAID' }) }
  },
  erased: assertErasable,
  warnings: async (ctx, detail, isApplicant) => [
    ...(isApplicant ? [] : listWithdrawnItemWarnings(detail, dayOf(ctx.now))),
    ...(await listWarnings(ctx, detail, isApplicant)),
  ],
  async brings(ctx, detail, step, input) {
    const { areaCode, life } = detail
    if (step === 'distinguish') return acknowledgeConflicts(ctx, detail)
    const on = dayOf(ctx.now)
    if (typoCorrectionSteps.includes(step)) {
      const corrected = await applyTypoCorrection(ctx, detail, step, input)
      assertPlausible({ ...life.answers, ...corrected }, on, 'mended')
      return corrected
    }
    if (step !== 'correct') return {}
    const [before, now] = [life.answers['applicant'], input['applicant']]
    assertValidApplication(input, areaCode, on)
    await assertLevelServed(ctx, detail.defined, input)
    // The receipt, the mandate and the identity check all belong to the original applicant.
    if (isPerson(before) && isPerson(now) && before.identityNumber !== now.identityNumber)
      throw fieldError(
        'applicant',
        '补正不能变更申请人。身份证号有误的，请撤回后重新申请。',
        'The applicant cannot be changed. If the ID number is wrong, withdraw and reapply.',
      )
    const preserved = Object.entries(life.answers).filter(([key]) => key === 'life' || key === 'unproven')
    return { ...getSupplyDeadline(input, areaCode, on), ...Object.fromEntries(preserved) }
  },
  async moved(...step) {
    assertCorrectionChanged(step[2], step[3])
    await assertNoConflicts(...step)
    await recordMandateUse(...step)
    await assertOnlyTypo(...step)
    await reissueCorrectedCertificate(...step)
    await recordStatedDeath(...step)
  },
  findVoidingObstacle: findLifeEventObstacle,
  stepsVoided: recordStatedDeath,
}

export const mandateHooks: Partial<StepHooks> = {
  async opens(ctx, _services, { defined, atOffice, on }, { applicant }) {
    if (!atOffice) await assertWithinRequestLimit(ctx, defined.code)
    if (isPerson(applicant) && ageOn(applicant.identityNumber, on) < adultAge)
      throw fieldError(
        'applicant',
        '未满18周岁不能委托，请由监护人办理。',
        'People under 18 cannot authorise an agent. A guardian must apply.',
      )
    return {}
  },
  /** An ended mandate stays on the home visit list while the agent still has original documents. */
  brings(_ctx, { rows }, step) {
    const last = rows.findLast((row) => row.step === 'takeOriginals' || row.step === 'returnOriginals')
    return Promise.resolve(step === 'settle' ? { holds: last?.step === 'takeOriginals' } : {})
  },
}
