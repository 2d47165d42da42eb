/** Step hooks of an election: validates each step and builds the snapshot (`noted`) stored with it. */
import type { z } from 'zod'
import type { StepHooks, CaseDetail } from '#modules/core/cases'
import { Consent, Duties, HeadCount, Leaving, Nomination, Tally } from '#contract/membership/elections'
import { findTerm, whyNoElection } from '#modules/directory/organisations'
import { domainError, type Context, type Node, type LocalizedText, validationError } from '#platform'
import { type Answers, stateOf } from '#procedures'
import {
  type Course,
  dated,
  dayOf,
  electionTiming,
  judgeCount,
  judgeFewer,
  judgeSitting,
  slateAmiss,
  tellersAmiss,
  tellersAmong,
} from '#rules'
import { courseIn, kindOfStep, type Names, namesIn, type Request, requestOf, type Said, saidLast, whenOf } from './history.ts'
import { dayIn, dropOut, electableOn, goneOf, organisationOf, plannedDay, shortRolls } from './people.ts'
import { noteRequest } from './request.ts'
import { follow } from './seat.ts'

interface At {
  ctx: Context
  whole: CaseDetail
  node: Node
  course: Course
  said: Answers
}

const say = (zh: string, en: string): LocalizedText => ({ zh, en })
const amiss = (key: string, { zh, en }: LocalizedText) => validationError('INVALID', `body.answers.${key}`, zh, en)
const only = (names: Names, ids: readonly string[]): Names => Object.fromEntries(Object.entries(names).filter(([id]) => ids.includes(id)))

function read<S extends z.ZodType>(shape: S, said: Answers, key: string): z.output<S> {
  const { data, error } = shape.safeParse(said[key])
  if (error === undefined) return data
  throw amiss(
    [key, ...(error.issues[0]?.path ?? [])].join('.'),
    say('这一项填得不对，请重新填写。', 'This is not filled in rightly; fill it in again.'),
  )
}

function refuseAny([first]: readonly LocalizedText[]): void {
  if (first !== undefined) throw domainError('WRONG_STATE', first.zh, first.en)
}

async function nominate({ ctx, whole, node, course, said }: At): Promise<Said['nominate']['noted']> {
  const { candidates, exclusions } = read(Nomination, said, 'slate')
  const { ids, names } = await electableOn(ctx, node, plannedDay(ctx, whole))
  const fault = slateAmiss(course, candidates, ids, whenOf(whole))
  if (fault !== undefined) throw amiss('slate.candidates', fault)
  const standing = Object.values(candidates).flat()
  const twin = standing.find((id) => ids.some((other) => other !== id && names[other] === names[id]))
  if (twin !== undefined)
    throw amiss(
      'slate.candidates',
      say(
        `有两位${names[twin]}，选票上分不清：请先把两人编入不同的党小组。`,
        `There are two ${names[twin]}, and a ballot could not tell them apart: put them into different groups first.`,
      ),
    )
  const left = exclusions.map(({ memberId }) => memberId)
  if (new Set(left).size < left.length || left.some((id) => !ids.includes(id) || standing.includes(id)))
    throw amiss(
      'slate.exclusions',
      say('不计入应到会的，只能是不当候选人的正式党员，每人写一次。', 'Only a full member who is no candidate is left out, and each once.'),
    )
  const MEMBER = ids.filter((id) => candidates.MEMBER.includes(id))
  return { candidates: { ...candidates, MEMBER }, exclusions, names: only(names, [...standing, ...left]) }
}

function consent({ ctx, whole, said }: At): void {
  const { on, excluded } = read(Consent, said, 'consent')
  if (on > dayOf(ctx.now)) throw amiss('consent.on', say('这一天还没有到。', 'That day has not come yet.'))
  const asked = saidLast(whole, 'nominate')?.noted.exclusions ?? []
  if (excluded.some((id) => !asked.some(({ memberId }) => memberId === id)))
    throw amiss('consent.excluded', say('只能同意请示里写到的人。', 'Consent is given only for those whom the request names.'))
}

/**
 * Checks the meeting date. It must not precede the approval of the candidates or the previous vote, and an early election needs approval.
 */
function refuseDay({ ctx, whole }: At, on: string): void {
  const { what, meetOn = '', noted } = requestOf(whole)
  const first = [saidLast(whole, 'consent')?.consent.on ?? '', ...courseIn(whole).elected.map((one) => one.on)].toSorted().at(-1) ?? ''
  if (on > dayOf(ctx.now))
    throw amiss('sitting.on', say('这一天还没有到，请在开会时清点人数。', 'That day has not come: count heads at the meeting.'))
  const { zh, en } = dated(first)
  if (on < first)
    throw amiss(
      'sitting.on',
      say(
        `要在上级同意候选人和上一次投票之后，最早是${zh}。`,
        `It comes after the approval of the candidates and after the last ballot: ${en} or later.`,
      ),
    )
  if (what !== 'TERM' || noted.term === null || noted.isFree) return
  const [held, approved] = [electionTiming(noted.term, on, whenOf(whole)), electionTiming(noted.term, meetOn, whenOf(whole))]
  if (held.is === 'TOO_EARLY' || (held.is === 'EARLY' && approved.is !== 'EARLY')) throw amiss('sitting.on', held.sentence)
}

async function meet(at: At): Promise<Said['meet']['noted']> {
  const { ctx, whole, node, course, said } = at
  const { on, absent, agree, ...tellers } = read(HeadCount, said, 'sitting')
  refuseDay(at, on)
  const { electable, electors, gathering, names } = await dayIn(ctx, node, course, on)
  const body = course.round?.body ?? 'MEETING'
  const present = electors.filter((id) => (gathering === null ? !absent.includes(id) : gathering.present.includes(id)))
  if (agree > present.length)
    throw amiss(
      'sitting.agree',
      say(`赞成的${agree}人多于到会的${present.length}人，请核对。`, `${agree} agree of ${present.length} present; count again.`),
    )
  const consented = body === 'MEETING' ? (saidLast(whole, 'consent')?.consent.excluded ?? []) : []
  const judged = judgeSitting({ electors, present, consented, agree }, whenOf(whole))
  if (!judged.met) refuseAny(judged.sums.slice(-1))
  const fault = tellersAmiss(tellers, tellersAmong(course, present, electable), whenOf(whole))
  if (fault !== undefined) throw amiss('sitting.scrutineers', fault)
  refuseAny(await goneOf(ctx, node, whole, course.round?.candidates ?? [], on, dropOut))
  const sitting = { body, on, eligible: judged.eligible, present: judged.present }
  return { sitting, sums: judged.sums, gatheringId: gathering?.id ?? null, names: only(names, Object.values(tellers).flat()) }
}

async function count({ ctx, whole, node, course, said }: At): Promise<Said['count']['noted']> {
  const tally = read(Tally, said, 'tally')
  const { round, sitting } = course
  if (round === null || sitting === null) throw new Error('a count without a meeting')
  const { amiss: fault, elected, tied, isVoid } = judgeCount(round, sitting, tally, whenOf(whole))
  if (fault !== undefined) throw amiss(`tally.${fault.field}`, fault.sentence)
  const { others, names } = await dayIn(ctx, node, course, sitting.on)
  const written = tally.votes.map(({ memberId }) => memberId).filter((id) => !round.candidates.includes(id))
  if (written.some((id) => !others.includes(id)))
    throw amiss(
      'tally.votes',
      say(
        '另选的人要能当选这个职位，请从名单中选；写了别人的，那一票不计。',
        'Whoever is written in must be able to hold the office; choose from the list. A vote for anybody else does not count.',
      ),
    )
  const byCandidate = tally.votes.some(({ memberId }) => memberId === ctx.account.subjectId)
  return { round, sitting, elected, tied, isVoid, byCandidate, names: only(names, written) }
}

function reduce({ whole, course, said }: At): Said['reduce']['noted'] {
  const { met, sentence } = judgeFewer(course.mayReduce ?? { eligible: 0, present: 0 }, Number(said['agree']), whenOf(whole))
  if (!met) throw amiss('agree', sentence)
  return { sentence }
}

async function decline({ ctx, node, course, said }: At): Promise<void> {
  const { memberId, reason } = read(Leaving, said, 'leaving')
  const standing = course.round === null ? [] : [...Object.values(course.slate ?? {}).flat(), ...course.round.candidates]
  if (![...standing, ...course.elected.map((one) => one.memberId)].includes(memberId))
    throw amiss('leaving.memberId', say('请从候选人或当选人中选。', 'Choose a candidate, or somebody who was elected.'))
  if (reason === 'GONE' && (await electableOn(ctx, node, dayOf(ctx.now))).ids.includes(memberId))
    throw amiss(
      'leaving.reason',
      say(
        '名册上这位党员还在，也有被选举权。请先办转出或登记变动。',
        'The roster says that they are here and can be elected; record the change first.',
      ),
    )
}

function report({ course, said }: At): void {
  const duties = read(Duties.default([]), said, 'duties').map(({ memberId }) => memberId)
  const isPlain = (id: string) =>
    course.elected
      .filter(({ memberId }) => memberId === id)
      .map(({ office }) => office)
      .join() === 'MEMBER'
  if (new Set(duties).size < duties.length || !duties.every(isPlain))
    throw amiss(
      'duties',
      say(
        '只给这次当选的、不是书记副书记的委员分工，每人一项。',
        'Duties go to those just elected who are neither secretary nor deputy, one each.',
      ),
    )
}

/** Lists the problems that block the next step of the case. */
export async function obstaclesOf(ctx: Context, node: Node, whole: CaseDetail, course: Course): Promise<LocalizedText[]> {
  const [state, today] = [stateOf(whole.life), dayOf(ctx.now)]
  if (whole.closedOn !== null) return []
  const refusal = whyNoElection(node)
  if (refusal !== undefined) return [refusal]
  if ((await findTerm(ctx, node.id, today))?.seq !== requestOf(whole).noted.term?.seq)
    return [
      say(
        '请示以后已经另外登记了新的一届，这件请撤回或请上级终止。',
        'Another term was entered after this request: withdraw it, or have the superior stop it.',
      ),
    ]
  if (state === 'NOMINATED') {
    const standing = Object.values(saidLast(whole, 'nominate')?.noted.candidates ?? {}).flat()
    return goneOf(ctx, node, whole, standing, plannedDay(ctx, whole), say('请退回重新酝酿。', 'send the candidates back.'))
  }
  if (state !== 'ELECTED' && state !== 'REPORTED') return []
  const elected = course.elected.map(({ memberId }) => memberId)
  return [...(await goneOf(ctx, node, whole, elected, today, dropOut)), ...(await shortRolls(ctx, node, whole))]
}

const checks: Readonly<Record<string, (at: At) => unknown>> = { nominate, consent, meet, count, reduce, decline, report }
/** Steps that move the election forward. The other steps go back or end it, and are never blocked. */
const onwards = ['approve', 'nominate', 'consent', 'meet', 'count', 'report', 'reply']
const longestNumber = 40

async function brings(ctx: Context, whole: CaseDetail, taken: string, said: Answers): Promise<Answers> {
  const step = kindOfStep(taken)
  const form = whole.defined.forms[whole.defined.steps[taken]?.form ?? ''] ?? {}
  const [node, course] = [await organisationOf(ctx, whole), courseIn(whole)]
  if (onwards.includes(step)) refuseAny(await obstaclesOf(ctx, node, whole, course))
  if (typeof said['documentNo'] === 'string' && said['documentNo'].length > longestNumber)
    throw amiss('documentNo', say(`文号最多${longestNumber}个字。`, `The number has ${longestNumber} characters at most.`))
  const noted = await checks[step]?.({ ctx, whole, node, course, said })
  const then = { ...whole, rows: [...whole.rows, { id: '', step, on: dayOf(ctx.now), answers: { ...said, noted } }] }
  const { next, mayReduce, mayStrike, elected } = courseIn(then)
  const names = namesIn(then)
  // Naming the candidates and elected members in the case prevents them from approving its steps.
  const standing = [...Object.values(saidLast(then, 'nominate')?.noted.candidates ?? {}).flat(), ...elected.map(({ memberId }) => memberId)]
  const named = [...new Set(standing)].map((memberId) => ({ memberId, name: names[memberId] ?? '' }))
  const known = { noted, named, next, mayStrike, mayReduce: mayReduce !== null, counted: saidLast(then, 'count') !== undefined }
  return Object.fromEntries(Object.entries(known).filter(([key, answer]) => key in form && answer !== undefined))
}

export const ofElections: Partial<StepHooks> = {
  isOffered: (_ctx, node) => Promise.resolve(whyNoElection(node) === undefined),
  async opens(ctx, _services, { organisation }, said) {
    if (organisation === null) throw new Error('an election belongs to an organisation')
    const noted = await noteRequest(ctx, organisation, said as unknown as Request)
    return { whose: organisation.name, noted, counted: false, mayStrike: false, mayReduce: false }
  },
  brings,
  moved: follow,
}
