/** Step hooks of the appointment procedure: the checks at each step, and the updates to the candidate's file. */
import { accountsNear, addFact, endFact, factsOf, getFile, isNearAny, look } from '#modules/intranet/cadres'
import { type StepHooks, listedIn, type CaseDetail } from '#modules/core/cases'
import { holds } from '#contract/roles'
import { withdrawNotice } from '#modules/core/exchange'
import {
  domainError,
  type Context,
  DomainError,
  hashOf,
  idOf,
  type Node,
  type LocalizedText,
  type Services,
  validationError,
} from '#platform'
import type { Answers } from '#procedures'
import { addDays, dayOf } from '#rules'
import { decisionOn, findingsOf, onTrialUntil, recommendedUntil, type Votes } from '#rules/appointment'
import { type Board, boardOf, holdsOn, rungOf, textOf } from './board.ts'
import { lockPositions, runningFor } from './establishment.ts'
import { daysOutside, publish } from './notice.ts'
import { idIn, officeOf } from './people.ts'

const together = (sentences: readonly LocalizedText[]): LocalizedText => ({
  zh: sentences.map(({ zh }) => zh).join('；'),
  en: sentences.map(({ en }) => en).join('; '),
})

/** Returns the proposed position and whether it is a promotion. These decide whether recommendation, public notice and probation apply. */
function movedIn({ seats, now }: Board, motion: Answers) {
  const { name = '', rung = 0 } = seats.find(({ id }) => id === idIn(motion, 'position')) ?? {}
  const held = now(idIn(motion, 'candidate'), 'OFFICE').map(({ answers }) => rungOf(answers['level']))
  return { seat: `${name} ${rung}`, promotes: rung > Math.max(0, ...held) }
}

/** @throws DomainError WRONG_STATE if the position has changed, or the move has become a promotion, since the motion */
function refuseChanged(board: Board, motion: Answers): void {
  const { seat, promotes } = movedIn(board, motion)
  if ((motion['seat'] ?? seat) !== seat || (promotes && motion['promotes'] !== true))
    throw domainError(
      'WRONG_STATE',
      '动议以后，职位的名称、层次或人选的现任职务变了。请撤回，重新动议。',
      'The name or level of the position, or the candidate’s office, has changed since the motion. Withdraw it, and move it anew.',
    )
}

/**
 * Checks the move against the rules and returns a summary of the findings. The position may be full until the candidate takes office,
 * because its holder may be about to leave.
 * @throws DomainError WRONG_STATE with the blocking findings, or INVALID if the motion needs an exception and names none
 */
function check(board: Board, motion: Answers, moment: 'motion' | 'decision' | 'office'): LocalizedText {
  const { seats, holders, when } = board
  if (moment !== 'motion') refuseChanged(board, motion)
  const move = { holderId: idIn(motion, 'candidate'), seatId: idIn(motion, 'position'), keeps: motion['keeps'] === true }
  const found = findingsOf(seats, holders, [move], when)
  const bars = found.filter(({ kind, weight }) => weight === 'BARS' && (kind !== 'FULL' || moment === 'office'))
  const asks = found.filter(({ weight }) => weight === 'ASKS' && motion['exception'] === undefined)
  const { zh, en } = together([...bars, ...asks].map(({ sentence }) => sentence))
  if (bars.length > 0)
    throw domainError(
      'WRONG_STATE',
      `${zh}。请先解决，或另选人选、职位。`,
      `${en}. Settle that first, or choose another person or position.`,
    )
  if (asks.length > 0 && moment === 'motion')
    throw validationError('INVALID', 'body.answers.exception', `${zh}。请写明批准文号或理由。`, `${en}. Give the approval or the reason.`)
  if (asks.length > 0)
    throw domainError('WRONG_STATE', `${zh}。请撤回，写明依据后重新动议。`, `${en}. Withdraw it, and move it anew with the approval.`)
  return found.length > 0
    ? together(found.map(({ sentence }) => sentence))
    : { zh: '职数、回避、任职年限都符合', en: 'Places, avoidance and years are in order' }
}

function leftBy({ now }: Board, motion: Answers): Answers {
  const titles = now(idIn(motion, 'candidate'), 'OFFICE').map(({ answers }) => textOf(answers['title']))
  return motion['keeps'] === true || titles.length === 0 ? {} : { leaves: titles.join('、') }
}

/** @throws DomainError INVALID if the date in this field is before `earlier` */
function refuseBefore(said: Answers, key: string, earlier: unknown, what: LocalizedText): void {
  if (textOf(said[key]) < textOf(earlier))
    throw validationError(
      'INVALID',
      `body.answers.${key}`,
      `不能早于${what.zh}（${textOf(earlier)}）。`,
      `It cannot lie before ${what.en} (${textOf(earlier)}).`,
    )
}

/** @throws DomainError WRONG_STATE if the recommendation has expired by this date */
function refuseStale({ county, life: { answers } }: CaseDetail, day: unknown): void {
  if (answers['recommendedOn'] === undefined) return
  const { day: last, sentence } = recommendedUntil(textOf(answers['recommendedOn']), county)
  if (textOf(day) > last)
    throw domainError('WRONG_STATE', `${sentence.zh}。已经过期，请重新推荐。`, `${sentence.en}. That has passed: recommend anew.`)
}

/**
 * Names those of the candidate and their relatives who may be on the deciding committee: leaders of a party organ, and cadres at county
 * leadership level.
 */
function mayStandAside({ holders, seats, units, now }: Board, cadreId: string): Answers {
  const own = holders.find(({ id }) => id === cadreId)?.kin ?? []
  const sits = (id: string) =>
    now(id, 'OFFICE').some(
      ({ answers, positionId, unitId }) =>
        rungOf(answers['level']) >= rungOf('COUNTY_DEPUTY') ||
        (seats.some((seat) => seat.id === positionId && seat.leads) && units.some((unit) => unit.id === unitId && unit.kind === 'PARTY')),
    )
  const names = holders.flatMap(({ id, name, kin }) =>
    (id === cadreId || own.includes(id) || kin.includes(cadreId)) && sits(id) ? [name] : [],
  )
  return names.length === 0 ? {} : { aside: { zh: `${names.join('、')}（如是会议成员）`, en: `${names.join(', ')}, if on the committee` } }
}

type Brings = (ctx: Context, office: Node, whole: CaseDetail, said: Answers, services: Services) => Promise<Answers> | Answers

const recommend: Brings = (ctx, _office, whole, said) => {
  const { day, sentence } = recommendedUntil(textOf(said['recommendedOn']), whole.county)
  if (day < dayOf(ctx.now))
    throw validationError(
      'INVALID',
      'body.answers.recommendedOn',
      `${sentence.zh}。已经过期，请重新推荐。`,
      `${sentence.en}. That has passed: recommend anew.`,
    )
  return { holds: sentence }
}

const inspect: Brings = async (ctx, office, whole, said) => {
  const { answers } = whole.life
  refuseBefore(said, 'inspectedOn', answers['recommendedOn'], { zh: '民主推荐', en: 'the recommendation' })
  refuseStale(whole, said['inspectedOn'])
  if (new Set(textOf(said['team']).match(/[^\s、，,；;。/]+/g)).size < 2)
    throw validationError(
      'INVALID',
      'body.answers.team',
      '考察组至少两人，姓名之间用顿号隔开。',
      'Name two at least, with commas between them.',
    )
  return mayStandAside(await boardOf(ctx, office), idIn(answers, 'candidate'))
}

const steps: Readonly<Record<string, Brings>> = {
  recommend,
  recommendAgain: recommend,
  inspect,
  inspectAtOnce: inspect,
  async decide(ctx, office, whole, said) {
    const { answers } = whole.life
    refuseBefore(said, 'decidedOn', answers['inspectedOn'], { zh: '考察', en: 'the inspection' })
    refuseBefore(said, 'decidedOn', answers['recommendedOn'], { zh: '民主推荐', en: 'the recommendation' })
    refuseStale(whole, said['decidedOn'])
    const { outcome, sentence } = decisionOn(said as unknown as Votes, { on: textOf(said['decidedOn']), at: whole.county })
    if (outcome === 'INVALID')
      throw validationError(
        'INVALID',
        'body.answers.members',
        `${sentence.zh}。这次决定无效，请另行开会。`,
        `${sentence.en}. The decision is invalid: meet again.`,
      )
    if (outcome === 'PASSED') check(await boardOf(ctx, office), answers, 'decision')
    return { outcome, count: sentence }
  },
  publish,
  clear: (ctx, _office, whole) => daysOutside(ctx, whole),
  async takeOffice(ctx, office, whole, said) {
    const { answers } = whole.life
    if (answers['promotes'] === true && said['elected'] === true && !holds(ctx.post.role, 'decide:personnel', true))
      throw validationError(
        'INVALID',
        'body.answers.elected',
        '选举产生的不设试用期，所以这一步请负责人办理；负责人的“今天”上也有这件事。',
        'An election takes the probation away, so a head takes this step. It is on their Today too.',
      )
    await lockPositions(ctx, office)
    const board = await boardOf(ctx, office)
    check(board, answers, 'office')
    const since = board.when.on
    const trial = answers['promotes'] === true && said['elected'] !== true ? { trialUntil: onTrialUntil(since, whole.county).day } : {}
    return { since, ...trial, ...leftBy(board, answers) }
  },
}

const factOf = ({ id }: CaseDetail): string => idOf(hashOf([id, 'office']))

async function putIntoOffice(ctx: Context, office: Node, whole: CaseDetail): Promise<void> {
  const { answers } = whole.life
  const [cadreId, since] = [idIn(answers, 'candidate'), textOf(answers['since'])]
  const { seats, now } = await boardOf(ctx, office)
  const seat = seats.find(({ id }) => id === idIn(answers, 'position'))
  if (seat === undefined) throw new DomainError('NOT_FOUND')
  for (const former of answers['keeps'] === true ? [] : now(cadreId, 'OFFICE')) await endFact(ctx, office, former.id, addDays(since, -1))
  const said = { title: seat.name, level: seat.position.level, trialUntil: answers['trialUntil'], paper: answers['document'] }
  await addFact(ctx, office, {
    id: factOf(whole),
    cadreId,
    kind: 'OFFICE',
    from: since,
    unitId: seat.unitId,
    positionId: seat.id,
    answers: said,
  })
}

export const ofAppointments: Partial<StepHooks> = {
  async opens(ctx, services, { organisation: office }, said) {
    if (office === null) throw new DomainError('NOT_ALLOWED')
    const [cadreId, positionId] = [idIn(said, 'candidate'), idIn(said, 'position')]
    await look(ctx, services, office, cadreId, 'APPOINTMENT', { only: ['BASIC', 'CAREER', 'CONDUCT', 'FAMILY'] })
    await lockPositions(ctx, office)
    const others = await listedIn(ctx, services, await runningFor(ctx, office, positionId))
    if ([...others.values()].some((other) => idIn(other, 'candidate') === cadreId))
      throw validationError(
        'INVALID',
        'body.answers.candidate',
        '这位人选任这个职位已经在办理，请在列表里找。',
        'They are being appointed to it already: find it in the list.',
      )
    const board = await boardOf(ctx, office)
    return {
      checked: check(board, said, 'motion'),
      ...movedIn(board, said),
      ...leftBy(board, said),
      apart: await accountsNear(ctx, office, [cadreId]),
    }
  },
  isApart: (ctx, { county, life }) => isNearAny(ctx, county, [idIn(life.answers, 'candidate')]),
  async brings(ctx, whole, step, said, services) {
    if (whole.defined.steps[step]?.by === 'machine') return {}
    const [office, cadreId] = [await officeOf(ctx, whole), idIn(whole.life.answers, 'candidate')]
    await getFile(ctx, office, cadreId)
    return { ...(await steps[step]?.(ctx, office, whole, said, services)), apart: await accountsNear(ctx, office, [cadreId]) }
  },
  async seen(ctx, services, whole, paper) {
    const cadreId = idIn(whole.life.answers, 'candidate')
    return (await look(ctx, services, await officeOf(ctx, whole), cadreId, 'APPOINTMENT', { only: ['CAREER'], paper })).watermark
  },
  async moved(ctx, services, whole, added) {
    const step = added[0]?.step ?? ''
    if (['lapse', 'withdraw', 'uphold'].includes(step)) await withdrawNotice(ctx, services, whole.id)
    if (step === 'takeOffice') await putIntoOffice(ctx, await officeOf(ctx, whole), whole)
    if (step !== 'dismiss') return
    const [office, today] = [await officeOf(ctx, whole), dayOf(ctx.now)]
    const held = (await factsOf(ctx, office, ['OFFICE'], [idIn(whole.life.answers, 'candidate')])).filter(holdsOn(today))
    if (held.some(({ id }) => id === factOf(whole))) await endFact(ctx, office, factOf(whole), addDays(today, -1))
  },
}
