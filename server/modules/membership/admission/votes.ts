/** Steps 12, 15 and 23 are decided by a confirmed resolution that names one candidate. Users never re-enter the result (docs/adr/0034). */
import { randomUUID } from 'node:crypto'
import type { CaseDetail } from '#modules/core/cases'
import type { putOnAgenda } from '#contract/membership/admission'
import { putGathering } from '#contract/party-life/meetings'
import type { BodyOf } from '#contract/operation'
import { type Resolved, resolvedSince, stillToMeet, storedGathering } from '#modules/party-life/meetings'
import { listEver } from '#modules/directory/members'
import { mergedInto, seatsOf } from '#modules/directory/organisations'
import { domainError, type Context, hashOf, idOf, type Node, type LocalizedText, type Services, sql, validationError } from '#platform'
import type { Answers } from '#procedures'
import {
  addMonths,
  committeesOf,
  dated,
  extendedTo,
  monthsIn,
  type Motion,
  motionIn,
  motionInWords,
  namedIn,
  probationExtendedUntil,
} from '#rules'
import { candidateOf, wayOf } from './rows.ts'
import { earliestOf, said, say, type Way } from './progress.ts'

/** The motions that a meeting can vote on in each state, and the step that each motion triggers. */
const ofProbation = { CANCEL: 'cancel' } as const
const open: Readonly<Record<string, Partial<Record<Motion, string>>>> = {
  TRAINED: { REVIEW: 'review' },
  FILLED: { ADMIT: 'admit' },
  APPROVED: ofProbation,
  REPORTED: ofProbation,
  PLACED: ofProbation,
  PROBATION: ofProbation,
  REQUESTED: { FULL: 'decide', EXTEND: 'decide', CANCEL: 'decide' },
}

export const statesOfMeetings = Object.keys(open)

/** Lists the motions allowed in the current state. Probation can be extended only once. */
export const motionsIn = ({ state, answers }: Way): Motion[] =>
  (Object.keys(open[state] ?? {}) as Motion[]).filter((motion) => motion !== 'EXTEND' || answers['extendedUntil'] === undefined)

/** Derives the agenda item id from the member id, so that it does not depend on the name. */
const itemOf = (memberId: string, motion: Motion): string => idOf(hashOf(['admission', memberId, motion]))

const branchesOf = async (ctx: Context, { organisationId }: CaseDetail): Promise<string[]> =>
  organisationId === null ? [] : [organisationId, ...(await mergedInto(ctx, organisationId)).map(({ id }) => id)]

/**
 * Finds names that a resolution could confuse with the candidate's. `others` has the branch's other open candidates, plus people with the
 * same name whose admission has ended or has no case yet. `longer` has all names in the branch that contain this name.
 */
async function othersOf(ctx: Context, whole: CaseDetail): Promise<{ name: string; others: string[]; longer: string[] }> {
  const { memberId, name: applied } = candidateOf(whole)
  const branches = await branchesOf(ctx, whole)
  const all = await listEver(ctx, whole.county, branches)
  const ways = await ctx.query(sql<{ memberId: string; isOpen: boolean }>`
    select member_id, closed_on is null as "isOpen" from admission.way where member_id = any(${all.map((one) => one.memberId)}::uuid[])`)
  const name = all.find((one) => one.memberId === memberId)?.name ?? applied
  const others = all.filter((one) => {
    const theirs = ways.filter((way) => way.memberId === one.memberId)
    const counts = one.name === name ? theirs.length > 0 || !['FULL', 'FORMER'].includes(one.stage) : theirs.some(({ isOpen }) => isOpen)
    return one.memberId !== memberId && counts
  })
  const longer = all.filter((one) => one.name !== name && one.name.includes(name))
  return { name, others: others.map((one) => one.name), longer: longer.map((one) => one.name) }
}

/**
 * Returns the candidate's name, plus the end of the case number if another candidate has the same name. It uses no part of the identity
 * number, because every member reads the agenda.
 */
export async function calledAt(ctx: Context, whole: CaseDetail): Promise<string> {
  const { name, others } = await othersOf(ctx, whole)
  return others.includes(name) ? `${name}（编号${whole.number.slice(-4)}）` : name
}

/** Returns the reason why a vote on this candidate has no effect, or undefined if the vote counts. */
function amissIn({ resolution, kinds, heldOn }: Resolved, motion: Motion, way: Way): LocalizedText | undefined {
  if (!motionsIn(way).includes(motion))
    return say('预备期只能延长一次，这次只能转正或者取消资格。', 'A probation is extended once; now it is full membership or cancellation.')
  if (!kinds.includes('GENERAL_MEETING') && !(motion === 'REVIEW' && kinds.includes('COMMITTEE_MEETING')))
    return motion === 'REVIEW'
      ? say('须在支委会或支部党员大会上审查。', 'That is for the branch committee or the general meeting.')
      : say('须由支部党员大会表决。', 'That is for the general meeting.')
  if (motion !== 'REVIEW' && resolution.kind !== 'ADMISSION')
    return say('没有按“接收党员、转正”表决，请重新表决。', 'It was not voted on as an admission; vote again.')
  const earliest = earliestOf(open[way.state]?.[motion] ?? '', way)
  if (earliest !== null && heldOn < earliest.day) return say(`开早了。${earliest.sentence.zh}`, `It was too early. ${earliest.sentence.en}`)
  if (!resolution.passed) return resolution.sentence
  return motion === 'EXTEND' ? extensionAmiss(way, monthsIn(resolution.title) ?? 0) : undefined
}

/** Formats the vote count (应到…实到…赞成…) with the rule's calculation. */
function countedIn({ resolution }: Resolved): Answers {
  const { eligible, present, agree, against, abstain, writtenOpinions, sentence } = resolution
  const written = writtenOpinions > 0 ? `，未到会党员会前书面赞成${writtenOpinions}票` : ''
  return {
    counted: `应到会有表决权${eligible}人，实到${present}人；赞成${agree}票，反对${against}票，弃权${abstain}票${written}。${sentence.zh}`,
    countedEn: `${present} of ${eligible} with a vote were present; ${agree} agreed, ${against} were against, ${abstain} abstained, ${writtenOpinions} agreed in writing. ${sentence.en}`,
  }
}

interface Outcome {
  /** The step that the resolution triggers, with its answers. */
  decided?: { step: string; motion: Motion; heldOn: string; answers: Answers }
  amiss: LocalizedText | null
}

/** Finds what the branch's confirmed meetings have decided about the candidate since the current stage began. */
export async function outcomeOf(ctx: Context, whole: CaseDetail): Promise<Outcome> {
  const way = wayOf(whole)
  const steps = open[way.state]
  if (steps === undefined) return { amiss: null }
  const { memberId } = candidateOf(whole)
  const { name, others, longer } = await othersOf(ctx, whole)
  const [since = ''] = ['targetOn', 'admittedOn', 'returnedOn', 'settledOn']
    .map((key) => said(way.answers, key))
    .toSorted((a, b) => b.localeCompare(a))
  const used = whole.rows.map(({ answers }) => said(answers, 'gathering'))
  let amiss: LocalizedText | null = null
  for (const vote of await resolvedSince(ctx, whole.county, await branchesOf(ctx, whole), since)) {
    const { gatheringId, heldOn, resolution } = vote
    const named = namedIn(resolution.title, [name, ...others, ...longer])
    const read = motionIn(resolution.title)
    // The title of a review often mentions the admission that it prepares.
    const motion = read === 'ADMIT' && way.state === 'TRAINED' && resolution.title.includes('审查') ? 'REVIEW' : read
    const step = motion && steps[motion]
    if (motion === undefined || step === undefined || !named.includes(name) || used.includes(gatheringId)) continue
    const isNamesakes = others.includes(name) && resolution.itemId !== itemOf(memberId, motion)
    if (isNamesakes && resolution.title.includes('编号')) continue
    const why = isNamesakes
      ? say(
          '支部有同名的人，分不清是谁。请从这里列入议程再表决。',
          'Two people have this name. Put it on the agenda from here, and vote again.',
        )
      : named.length > 1
        ? say('两人以上须逐个讨论和表决，请一人一项重新表决。', 'People are voted on one by one; vote again, an item for each.')
        : amissIn(vote, motion, way)
    if (why === undefined) {
      const answers = { gathering: gatheringId, resolved: resolution.title, ...countedIn(vote) }
      return { decided: { step, motion, heldOn, answers }, amiss: null }
    }
    amiss = say(`${dated(heldOn).zh}“${resolution.title}”：${why.zh}`, `“${resolution.title}” on ${dated(heldOn).en}: ${why.en}`)
  }
  return { amiss }
}

/** Checks again on approval that the resolution passed, because a confirmed record can be amended. @throws DomainError WRONG_STATE */
export async function mustStillHold(ctx: Context, whole: CaseDetail): Promise<void> {
  const { answers } = whole.life
  const holds = await ctx.find(sql`
    select from meetings.gathering g, jsonb_array_elements(g.resolutions) r
    where g.id = ${said(answers, 'gathering')} and r ->> 'title' = ${said(answers, 'resolved')} and (r ->> 'passed')::boolean`)
  if (holds !== undefined) return
  throw domainError(
    'WRONG_STATE',
    '会议记录更正以后，这项决议没有通过；或者会是在别的党委那里开的，无法核对。请退回支部重新办。',
    'The record of the meeting was corrected, and the resolution did not pass; or it was held under another committee and cannot be checked. Send it back to the branch.',
  )
}

/** Returns the kind of meeting for a motion. A branch without a branch committee reviews at its general meeting. */
async function kindFor(ctx: Context, branchId: string, motion: Motion | undefined) {
  const hasCommittee = motion === 'REVIEW' && committeesOf([{ startOn: '', seats: await seatsOf(ctx, [branchId]) }]).length > 0
  return hasCommittee ? ('COMMITTEE_MEETING' as const) : ('GENERAL_MEETING' as const)
}

/** Lists the gatherings that have the motion on their agenda, and the next three that could take it. */
export async function gatheringsFor(ctx: Context, whole: CaseDetail, today: string) {
  const way = wayOf(whole)
  const motions = motionsIn(way)
  const [motion] = motions
  if (motion === undefined || whole.organisationId === null) return []
  const kind = await kindFor(ctx, whole.organisationId, motion)
  const items = motions.map((one) => itemOf(candidateOf(whole).memberId, one))
  const from = earliestOf(open[way.state]?.[motion] ?? '', way)?.day ?? today
  const all = await stillToMeet(ctx, whole.county, whole.organisationId, from)
  const isOn = ({ itemIds }: (typeof all)[number]) => itemIds.some((id) => items.includes(id))
  const free = all.filter((one) => !isOn(one) && !one.begun && one.kinds.includes(kind) && one.day >= addMonths(today, -1))
  return [...all.filter(isOn), ...free.slice(0, 3)].map((one) => ({ id: one.id, title: one.title, day: one.day, isOn: isOn(one) }))
}

/** Returns the reason why probation cannot be extended by this many months, or undefined if it can. */
export function extensionAmiss({ answers, county }: Way, months: number): LocalizedText | undefined {
  const { day } = extendedTo(said(answers, 'admittedOn'), months, county)
  const { earliest, latest, sentence } = probationExtendedUntil(said(answers, 'admittedOn'), county)
  if (day >= earliest && day <= latest) return undefined
  return say(`决议要写明延长几个月。${sentence.zh}`, `The resolution says by how many months. ${sentence.en}`)
}

/** Adds the motion to a gathering's agenda, or plans a new gathering for it. Idempotent. @throws DomainError WRONG_STATE, DATES_DISAGREE */
export async function putItem(
  ctx: Context,
  services: Services,
  branch: Node,
  whole: CaseDetail,
  gatheringId: string,
  { motion, day, months = 0 }: BodyOf<typeof putOnAgenda>,
): Promise<void> {
  const way = wayOf(whole)
  if (!motionsIn(way).includes(motion))
    throw domainError('WRONG_STATE', '现在不能表决这一项，请看下一步是什么。', 'This cannot be voted on now; see what comes next.')
  const amiss = motion === 'EXTEND' ? extensionAmiss(way, months) : undefined
  if (amiss !== undefined) throw validationError('DATES_DISAGREE', 'body.months', amiss.zh, amiss.en)
  const item = {
    id: itemOf(candidateOf(whole).memberId, motion),
    title: motionInWords(motion, await calledAt(ctx, whole), months),
    note: '',
  }
  const planned = (await stillToMeet(ctx, branch.county, branch.id, '-infinity')).find(({ id }) => id === gatheringId)
  const on = planned?.day ?? day
  if (on === undefined) throw validationError('INVALID', 'body.day', '请选开会的日子。', 'Choose the day of the meeting.')
  const earliest = earliestOf(open[way.state]?.[motion] ?? '', way)
  if (earliest !== null && on < earliest.day)
    throw validationError('DATES_DISAGREE', 'body.day', earliest.sentence.zh, earliest.sentence.en)
  const kind = await kindFor(ctx, branch.id, motion)
  const params = { organisationId: branch.id, gatheringId }
  if (planned === undefined) {
    const title = kind === 'COMMITTEE_MEETING' ? '支委会：发展党员' : '支部党员大会：发展党员'
    const body = { title, segments: [{ id: randomUUID(), kind }], mode: 'ONSITE', plannedStart: `${on}T01:00:00.000Z`, agenda: [item] }
    await services.perform(ctx, putGathering, ctx.caller, { params, body })
    return
  }
  if (!planned.kinds.includes(kind))
    throw domainError('KIND_NOT_APPLICABLE', '这次会议不能表决这一项，请另外安排。', 'That meeting cannot vote on this; plan another.')
  const { title, segments, groupId, mode, place, plannedStart, plannedEnd, hostId, agenda, guests, version } = await storedGathering(
    ctx,
    branch,
    gatheringId,
  )
  if (agenda.some((one) => one.id === item.id && one.title === item.title)) return
  const kept = { title, segments, groupId, mode, place, plannedStart, plannedEnd, hostId, version }
  const body = { ...kept, guests, agenda: [...agenda.filter(({ id }) => id !== item.id), item] }
  await services.perform(ctx, putGathering, ctx.caller, { params, body })
}
