/** Loads and serializes an election for its pages. */
import type { z } from 'zod'
import { readAt, type CaseDetail } from '#modules/core/cases'
import type { Election } from '#contract/membership/elections'
import { inTheRoom } from '#modules/party-life/meetings'
import { domainError, type Context, DomainError, type Node, type LocalizedText, type Services } from '#platform'
import { stateOf } from '#procedures'
import { type Course, dayOf } from '#rules'
import { courseIn, namesIn, requestOf, saidAll, saidLast, sheetsIn, whenOf } from './history.ts'
import { papersOf } from './documents.ts'
import { dayIn, organisationOf, plannedDay } from './people.ts'
import { adviceOn } from './request.ts'
import { toAskFor, toBewareOf } from './seat.ts'
import { obstaclesOf } from './steps.ts'

/** Loads an election case that the caller may read, and audits the read. @throws DomainError NOT_FOUND, WRONG_STATE, ENDED */
export async function readElection(ctx: Context, services: Services, at: Node, caseId: string): Promise<CaseDetail> {
  const { whole } = await readAt(ctx, services, at, caseId)
  if (whole.procedure !== 'election') throw domainError('WRONG_STATE', '这个办件不是换届选举。', 'This case is no election.')
  if (whole.key === undefined) throw new DomainError('ENDED')
  ctx.audit({ operation: 'cases.getCase', county: whole.county, subjectId: whole.id, rows: 1 })
  return whole
}

/** Returns the date of the current meeting, or the most likely date of the next one. */
async function usualDay(ctx: Context, node: Node, whole: CaseDetail, { next, sitting }: Course): Promise<string> {
  const [today, planned] = [dayOf(ctx.now), requestOf(whole).meetOn ?? '']
  const before = saidLast(whole, 'meet')?.sitting.on
  if (next === 'VOTE' || next === 'SESSION') return sitting?.on ?? before ?? today
  if (next !== 'MEETING') return plannedDay(ctx, whole)
  const hasPassed = planned < today && planned >= (saidLast(whole, 'consent')?.consent.on ?? '') && before === undefined
  return hasPassed && (await inTheRoom(ctx, node, { day: today })) === undefined ? planned : today
}

const byCandidate: LocalizedText = {
  zh: '录入的人本人是被选举人，请对照监票人签字的计票单。',
  en: 'Whoever entered it stood on this ballot: compare it with the signed sheet.',
}
const byHand: LocalizedText = {
  zh: '到会名单是手填的，平台上没有这天的党员大会。',
  en: 'Who came was entered by hand; the platform has no meeting of that day.',
}

export async function presentElection(ctx: Context, whole: CaseDetail, on: string | undefined): Promise<z.output<typeof Election>> {
  const [node, course] = [await organisationOf(ctx, whole), courseIn(whole)]
  const { plan, slate, elected, open, committee, round, sitting } = course
  const asked = on ?? (await usualDay(ctx, node, whole, course))
  const over = { on: asked, electable: [], electors: [], others: [], gathering: null, names: {} }
  const { names, ...day } = whole.closedOn === null ? await dayIn(ctx, node, course, asked) : over
  const nominated = saidLast(whole, 'nominate')?.noted
  return {
    organisation: requestOf(whole).whose,
    advice:
      stateOf(whole.life) === 'REPORTED'
        ? [...toAskFor(node, whole), ...(await toBewareOf(ctx, whole))]
        : adviceOn(requestOf(whole), whenOf(whole)),
    names: { ...names, ...namesIn(whole) },
    nomination: nominated === undefined ? null : { candidates: nominated.candidates, exclusions: nominated.exclusions },
    consented: saidLast(whole, 'consent')?.consent.excluded ?? [],
    course: { plan, slate, elected, open, committee, round, sitting },
    sheets: sheetsIn(whole).map(({ entryId, tally, noted, met, struck }) => ({
      entryId,
      round: noted.round,
      sitting: noted.sitting,
      tally,
      struck,
      notes: [
        ...(noted.byCandidate ? [byCandidate] : []),
        ...(noted.round.body === 'MEETING' && met.noted.gatheringId === null ? [byHand] : []),
      ],
    })),
    left: saidAll(whole, 'decline').map(({ leaving }) => leaving),
    duties: saidLast(whole, 'report')?.duties ?? [],
    obstacles: await obstaclesOf(ctx, node, whole, course),
    day,
    papers: papersOf(whole).map(({ paper, words }) => ({ paper, words })),
  }
}
