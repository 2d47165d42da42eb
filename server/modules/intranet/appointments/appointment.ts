/** Step hooks of the appointment procedure: the checks at each step, and the updates to the candidate's file. */
import {
  listConflictedAccounts,
  addFact,
  assertNotAdmonished,
  decisionVoidingHooks,
  endFact,
  listCadreFacts,
  getFile,
  includesOwnOrKinFile,
  isUnitOnly,
  readCadreFileAudited,
  recordDecision,
} from '#modules/intranet/cadres'
import { type StepHooks, loadListedAnswers, newerCaseObstacle, type CaseDetail } from '#modules/core/cases'
import { holds } from '#contract/roles'
import { withdrawNotice } from '#modules/core/exchange'
import { domainError, type Context, DomainError, type Node, type LocalizedText, type Services, validationError } from '#platform'
import type { Answers } from '#procedures'
import { addDays, dayOf } from '#rules'
import { evaluateAppointmentVote, checkMoves, type Move, officeProbationEnd, recommendedUntil, type Votes } from '#rules/appointment'
import { type Staffing, loadStaffing, isActiveOn, rankOfLevel, textOf } from './staffing.ts'
import { listCompanionMoves, markItemDone } from './batchItems.ts'
import { lockPositions, listOpenAppointments } from './establishment.ts'
import { noticePeriodAnswers, publishNotice } from './notice.ts'
import { selectedId, getCaseOffice } from './choices.ts'
import { moveVoiding, officeFactId } from './voiding.ts'

export const joinMessages = (messages: readonly LocalizedText[]): LocalizedText => ({
  zh: messages.map(({ zh }) => zh).join('；'),
  en: messages.map(({ en }) => en).join('; '),
})

/** Returns the proposed position and whether it is a promotion. These decide whether recommendation, public notice and probation apply. */
function describeMove({ seats, now }: Staffing, motion: Answers) {
  const { name = '', rung = 0 } = seats.find(({ id }) => id === selectedId(motion, 'position')) ?? {}
  const ranks = now(selectedId(motion, 'candidate'), 'OFFICE').map(({ answers }) => rankOfLevel(answers['level']))
  return { seat: `${name} ${rung}`, promotes: rung > Math.max(0, ...ranks) }
}

/** @throws DomainError WRONG_STATE if the position has changed, or the move has become a promotion, since the motion */
function assertMotionUnchanged(staffing: Staffing, motion: Answers): void {
  const { seat, promotes } = describeMove(staffing, motion)
  if ((motion['seat'] ?? seat) !== seat || (promotes && motion['promotes'] !== true))
    throw domainError(
      'WRONG_STATE',
      '职位名称、层次或人选现任职务已变更，请撤回后重新动议。',
      'The position’s name or level, or the candidate’s current position, has changed. Withdraw and start a new motion.',
    )
}

/**
 * Checks the move against the rules and returns a summary of the findings. The position may be full until the candidate takes office,
 * because its holder may be about to leave. That excuse does not hold if another move of the batch takes the same position.
 * @param companions the other moves of the batch
 * @throws DomainError WRONG_STATE with the blocking findings, or INVALID if the motion needs an exception and names none
 */
function checkMove(
  staffing: Staffing,
  motion: Answers,
  stage: 'motion' | 'decision' | 'office',
  companions: readonly Move[],
): LocalizedText {
  const { seats, holders, when } = staffing
  const move = {
    holderId: selectedId(motion, 'candidate'),
    seatId: selectedId(motion, 'position'),
    keeps: motion['keeps'] === true,
    decidedOn: textOf(motion['decidedOn']) || undefined,
  }
  const findings = checkMoves(seats, holders, [move, ...companions], when).filter(({ holderId }) => holderId === move.holderId)
  // Leaving ends all offices, which would be reported as a changed motion.
  if (stage !== 'motion' && findings.every(({ kind }) => kind !== 'LEFT')) assertMotionUnchanged(staffing, motion)
  const mustFit = stage === 'office' || companions.some(({ seatId }) => seatId === move.seatId)
  const blockers = findings.filter(({ kind, weight }) => weight === 'BARS' && (kind !== 'FULL' || mustFit))
  const needException = findings.filter(({ weight }) => weight === 'ASKS' && motion['exception'] === undefined)
  const { zh, en } = joinMessages([...blockers, ...needException].map(({ sentence }) => sentence))
  if (blockers.length > 0)
    throw domainError(
      'WRONG_STATE',
      `${zh}。请先处理，或另选人选、职位。`,
      `${en}. Resolve this first, or select another candidate or position.`,
    )
  if (needException.length > 0 && stage === 'motion')
    throw validationError(
      'INVALID',
      'body.answers.exception',
      `${zh}。请填写批准文号或理由。`,
      `${en}. Enter the approval number or reason.`,
    )
  if (needException.length > 0)
    throw domainError('WRONG_STATE', `${zh}。请撤回，写明依据后重新动议。`, `${en}. Withdraw and start a new motion with the approval.`)
  return findings.length > 0
    ? joinMessages(findings.map(({ sentence }) => sentence))
    : { zh: '职数、回避、任职年限均符合规定', en: 'Quota, avoidance and service checks passed' }
}

function officesToLeave({ now }: Staffing, motion: Answers): Answers {
  const titles = now(selectedId(motion, 'candidate'), 'OFFICE')
    .map(({ answers }) => textOf(answers['title']))
    .filter((title) => !isUnitOnly(title))
  return motion['keeps'] === true || titles.length === 0 ? {} : { leaves: titles.join('、') }
}

/** @throws DomainError INVALID if the date in this field is before `earlier` */
function assertNotBefore(input: Answers, key: string, earlier: unknown, what: LocalizedText): void {
  if (textOf(input[key]) < textOf(earlier))
    throw validationError(
      'INVALID',
      `body.answers.${key}`,
      `不能早于${what.zh}（${textOf(earlier)}）。`,
      `Cannot be earlier than ${what.en} (${textOf(earlier)}).`,
    )
}

/** @throws DomainError WRONG_STATE if the recommendation has expired by this date */
function assertRecommendationValid({ county, life: { answers } }: CaseDetail, day: unknown): void {
  if (answers['recommendedOn'] === undefined) return
  const { day: last, sentence } = recommendedUntil(textOf(answers['recommendedOn']), county)
  if (textOf(day) > last)
    throw domainError('WRONG_STATE', `${sentence.zh}。现已过期，请重新推荐。`, `${sentence.en}. It has expired. Repeat the recommendation.`)
}

/**
 * Names those of the candidate and their relatives who may be on the deciding committee: leaders of a party organ, and cadres at county
 * leadership level.
 */
function listPossibleRecusals({ holders, seats, units, now }: Staffing, cadreId: string): Answers {
  const own = holders.find(({ id }) => id === cadreId)?.kin ?? []
  const sits = (id: string) =>
    now(id, 'OFFICE').some(
      ({ answers, positionId, unitId }) =>
        rankOfLevel(answers['level']) >= rankOfLevel('COUNTY_DEPUTY') ||
        (seats.some((seat) => seat.id === positionId && seat.leads) && units.some((unit) => unit.id === unitId && unit.kind === 'PARTY')),
    )
  const names = holders.flatMap(({ id, name, kin }) =>
    (id === cadreId || own.includes(id) || kin.includes(cadreId)) && sits(id) ? [name] : [],
  )
  return names.length === 0 ? {} : { aside: { zh: `${names.join('、')}（如是会议成员）`, en: `${names.join(', ')}, if on the committee` } }
}

type StepHandler = (ctx: Context, office: Node, detail: CaseDetail, input: Answers, services: Services) => Promise<Answers> | Answers

const recommend: StepHandler = (ctx, _office, detail, input) => {
  const { day, sentence } = recommendedUntil(textOf(input['recommendedOn']), detail.county)
  if (day < dayOf(ctx.now))
    throw validationError(
      'INVALID',
      'body.answers.recommendedOn',
      `${sentence.zh}。现已过期，请重新推荐。`,
      `${sentence.en}. It has expired. Repeat the recommendation.`,
    )
  return { holds: sentence }
}

const inspect: StepHandler = async (ctx, office, detail, input) => {
  const { answers } = detail.life
  assertNotBefore(input, 'inspectedOn', answers['recommendedOn'], { zh: '民主推荐', en: 'the recommendation' })
  assertRecommendationValid(detail, input['inspectedOn'])
  if (new Set(textOf(input['team']).match(/[^\s、，,；;。/]+/g)).size < 2)
    throw validationError(
      'INVALID',
      'body.answers.team',
      '考察组至少两人，姓名之间用顿号隔开。',
      'Enter at least two names, separated by commas.',
    )
  return listPossibleRecusals(await loadStaffing(ctx, office), selectedId(answers, 'candidate'))
}

/** Returns the outcome of a vote and its count. @throws DomainError INVALID without a quorum */
export function countVotes({ county }: CaseDetail, input: Answers): Answers {
  const { outcome, sentence } = evaluateAppointmentVote(input as unknown as Votes, { on: textOf(input['decidedOn']), at: county })
  if (outcome === 'INVALID')
    throw validationError(
      'INVALID',
      'body.answers.members',
      `${sentence.zh}。本次决定无效，请重新召开会议。`,
      `${sentence.en}. The decision is invalid. Hold another meeting.`,
    )
  return { outcome, count: sentence }
}

async function checkAdmonitions(ctx: Context, services: Services, office: Node, motion: Answers): Promise<void> {
  if (motion['promotes'] === true)
    await assertNotAdmonished(ctx, services, office, selectedId(motion, 'candidate'), textOf(motion['decidedOn']))
}

async function checkDecision(ctx: Context, services: Services, office: Node, caseId: string, motion: Answers): Promise<void> {
  checkMove(await loadStaffing(ctx, office), motion, 'decision', await listCompanionMoves(ctx, office, caseId, 'PLANNED'))
  await checkAdmonitions(ctx, services, office, motion)
}

async function holdsPosition(ctx: Context, office: Node, detail: CaseDetail): Promise<boolean> {
  const { answers } = detail.life
  const offices = await listCadreFacts(ctx, office, ['OFFICE'], [selectedId(answers, 'candidate')])
  return offices
    .filter(isActiveOn(dayOf(ctx.now)))
    .some(({ id, positionId }) => id === officeFactId(detail) || positionId === selectedId(answers, 'position'))
}

const stepHandlers: Readonly<Record<string, StepHandler>> = {
  recommend,
  recommendAgain: recommend,
  inspect,
  inspectAtOnce: inspect,
  async decide(ctx, office, detail, input, services) {
    const { answers } = detail.life
    assertNotBefore(input, 'decidedOn', answers['inspectedOn'], { zh: '考察', en: 'the vetting' })
    assertNotBefore(input, 'decidedOn', answers['recommendedOn'], { zh: '民主推荐', en: 'the recommendation' })
    assertRecommendationValid(detail, input['decidedOn'])
    const vote = countVotes(detail, input)
    if (vote['outcome'] === 'PASSED') await checkDecision(ctx, services, office, detail.id, { ...answers, decidedOn: input['decidedOn'] })
    return vote
  },
  async publish(ctx, office, detail, input, services) {
    await checkDecision(ctx, services, office, detail.id, detail.life.answers)
    return publishNotice(ctx, office, detail, input, services)
  },
  async confirm(ctx, office, detail) {
    if (await holdsPosition(ctx, office, detail)) return {}
    throw domainError(
      'WRONG_STATE',
      '该同志已不再担任此职务，不能正式任职。请选择“终止试用”。',
      'This person no longer holds the position. Use “End probation”.',
    )
  },
  async endTrial(ctx, office, detail) {
    if (!(await holdsPosition(ctx, office, detail))) return {}
    throw domainError(
      'WRONG_STATE',
      '该同志仍担任此职务。请先办理免职，或在试用期满后考核。',
      'This person still holds the position. Remove them first, or assess them after probation.',
    )
  },
  clear: (ctx, _office, detail) => noticePeriodAnswers(ctx, detail),
  async takeOffice(ctx, office, detail, input, services) {
    const { answers } = detail.life
    if (answers['promotes'] === true && input['elected'] === true && !holds(ctx.post.role, 'decide:personnel', true))
      throw validationError(
        'INVALID',
        'body.answers.elected',
        '选举产生的职务不设试用期，须由负责人在待办事项中办理。',
        'Elected positions have no probation, so the head must complete this from their to-do list.',
      )
    await lockPositions(ctx, office)
    const staffing = await loadStaffing(ctx, office)
    checkMove(staffing, answers, 'office', await listCompanionMoves(ctx, office, detail.id, 'ISSUING'))
    await checkAdmonitions(ctx, services, office, answers)
    const since = staffing.when.on
    const trial =
      answers['promotes'] === true && input['elected'] !== true ? { trialUntil: officeProbationEnd(since, detail.county).day } : {}
    return { since, ...trial, ...officesToLeave(staffing, answers) }
  },
}

async function recordNewOffice(ctx: Context, office: Node, detail: CaseDetail): Promise<void> {
  const { answers } = detail.life
  const [cadreId, since] = [selectedId(answers, 'candidate'), textOf(answers['since'])]
  const { seats, now } = await loadStaffing(ctx, office)
  const seat = seats.find(({ id }) => id === selectedId(answers, 'position'))
  if (seat === undefined) throw new DomainError('NOT_FOUND')
  for (const former of answers['keeps'] === true ? [] : now(cadreId, 'OFFICE')) await endFact(ctx, office, former.id, addDays(since, -1))
  const input = { title: seat.name, level: seat.position.level, trialUntil: answers['trialUntil'], paper: answers['document'] }
  await addFact(ctx, office, {
    id: officeFactId(detail),
    cadreId,
    kind: 'OFFICE',
    from: since,
    unitId: seat.unitId,
    positionId: seat.id,
    answers: input,
  })
  await markItemDone(ctx, office, detail.id)
}

async function endTrialOffice(ctx: Context, office: Node, detail: CaseDetail): Promise<void> {
  const today = dayOf(ctx.now)
  const offices = await listCadreFacts(ctx, office, ['OFFICE'], [selectedId(detail.life.answers, 'candidate')])
  if (offices.filter(isActiveOn(today)).some(({ id }) => id === officeFactId(detail)))
    await endFact(ctx, office, officeFactId(detail), addDays(today, -1))
}

/** Writes a step into the candidate's file, so that it can be voided. */
export async function writeToFile(
  ctx: Context,
  detail: CaseDetail,
  entryId: string,
  write: (ctx: Context, office: Node, detail: CaseDetail) => Promise<void>,
): Promise<void> {
  const [office, cadreIds] = [await getCaseOffice(ctx, detail), [selectedId(detail.life.answers, 'candidate')]]
  await recordDecision(ctx, office, { caseId: detail.id, entryId, cadreIds }, () => write(ctx, office, detail))
}

/** Builds the hooks that appointments and removals share: the exclusion of relatives, the access log, voiding, and the handler of each step. */
export const personnelCaseHooks = (handlers: Readonly<Record<string, StepHandler>>): Partial<StepHooks> => ({
  ...decisionVoidingHooks(moveVoiding),
  isApart: (ctx, { county, life }) => includesOwnOrKinFile(ctx, county, [selectedId(life.answers, 'candidate')]),
  async brings(ctx, detail, step, input, services) {
    if (detail.defined.steps[step]?.by === 'machine') return {}
    const [office, cadreId] = [await getCaseOffice(ctx, detail), selectedId(detail.life.answers, 'candidate')]
    // The file is locked before the positions, as in an edit by hand.
    await getFile(ctx, office, cadreId, moveVoiding.steps.includes(step))
    return {
      ...(await handlers[step]?.(ctx, office, detail, input, services)),
      apart: await listConflictedAccounts(ctx, office, [cadreId]),
    }
  },
  async seen(ctx, services, detail, paper) {
    const cadreId = selectedId(detail.life.answers, 'candidate')
    return (
      await readCadreFileAudited(ctx, services, await getCaseOffice(ctx, detail), cadreId, 'APPOINTMENT', { only: ['CAREER'], paper })
    ).watermark
  },
})

/** Checks whether this candidate's appointment to this position is in progress. Lock the positions first. */
async function hasOpenAppointment(ctx: Context, services: Services, office: Node, answers: Answers): Promise<boolean> {
  const others = await loadListedAnswers(ctx, services, await listOpenAppointments(ctx, office, selectedId(answers, 'position')))
  return [...others.values()].some((other) => selectedId(other, 'candidate') === selectedId(answers, 'candidate'))
}

export const appointmentHooks: Partial<StepHooks> = {
  ...personnelCaseHooks(stepHandlers),
  async opens(ctx, services, { organisation: office, caseId }, input) {
    if (office === null) throw new DomainError('NOT_ALLOWED')
    const cadreId = selectedId(input, 'candidate')
    await readCadreFileAudited(ctx, services, office, cadreId, 'APPOINTMENT', { only: ['BASIC', 'CAREER', 'CONDUCT', 'FAMILY'] })
    await lockPositions(ctx, office)
    if (await hasOpenAppointment(ctx, services, office, input))
      throw validationError(
        'INVALID',
        'body.answers.candidate',
        '该人选拟任此职位已在办理中，请在列表中查看。',
        'This appointment is already in progress. See the list.',
      )
    const staffing = await loadStaffing(ctx, office)
    return {
      checked: checkMove(staffing, input, 'motion', caseId === undefined ? [] : await listCompanionMoves(ctx, office, caseId, 'PLANNED')),
      ...describeMove(staffing, input),
      ...officesToLeave(staffing, input),
      apart: await listConflictedAccounts(ctx, office, [cadreId]),
    }
  },
  async findReopeningObstacle(ctx, detail, services) {
    const office = await getCaseOffice(ctx, detail)
    await lockPositions(ctx, office)
    return (await hasOpenAppointment(ctx, services, office, detail.life.answers)) ? newerCaseObstacle : undefined
  },
  async moved(ctx, services, detail, added) {
    const { step = '', id: entryId = '' } = added[0] ?? {}
    if (['lapse', 'withdraw', 'uphold'].includes(step)) await withdrawNotice(ctx, services, detail.id)
    if (step === 'takeOffice') await writeToFile(ctx, detail, entryId, recordNewOffice)
    if (step === 'dismiss') await writeToFile(ctx, detail, entryId, endTrialOffice)
  },
}
