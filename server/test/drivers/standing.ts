/** Drives changes of membership status through the API, including the meeting that votes on them. */
import { randomUUID } from 'node:crypto'
import * as attendance from '#contract/party-life/attendance'
import * as cases from '#contract/core/cases'
import * as meetings from '#contract/party-life/meetings'
import * as recording from '#contract/party-life/record'
import type { Node } from '#platform'
import type { Answers } from '#procedures'
import { earlierToday } from './gathering.ts'
import type { Person } from '../harness/person.ts'

export const branchCaseRequest = (branch: Node, procedure: string, answers: Answers) => ({
  params: { organisationId: branch.id, caseId: randomUUID() },
  body: { procedure, version: 1, answers },
})

/** Reads the case and builds a step's request for its current state. */
export async function caseStepRequest(person: Person, at: Node, caseId: string, step: string, answers: Answers = {}) {
  const params = { organisationId: at.id, caseId }
  const { entries } = await person.call(cases.getCase, { params })
  return { params: { ...params, entryId: randomUUID() }, body: { step, answers, seen: entries.length } }
}

export const takeCaseStep = async (...step: Parameters<typeof caseStepRequest>) =>
  step[0].call(cases.takeStep, await caseStepRequest(...step))

/**
 * Holds and confirms a general meeting today, with full attendance and one resolution. @param agree votes in favour; default: all voters
 */
export async function holdResolutionMeeting(recorder: Person, secretary: Person, branch: Node, title: string, agree?: number) {
  const [params, at] = [{ organisationId: branch.id, gatheringId: randomUUID() }, earlierToday()]
  const segments = [{ id: randomUUID(), kind: 'GENERAL_MEETING' as const }]
  await recorder.call(meetings.putGathering, { params, body: { title: '支部党员大会', segments, mode: 'ONSITE', plannedStart: at } })
  await recorder.call(meetings.notifyGathering, { params })
  const { roster } = await recorder.call(meetings.startGathering, { params, body: { at } })
  const rows = roster.map(({ memberId }) => ({ memberId, state: 'PRESENT_ONSITE' as const, deviceAt: at }))
  const called = await recorder.call(attendance.putAttendance, { params, body: { rows } })
  const voters = roster.filter(({ hasVote }) => hasVote).length
  const itemId = randomUUID()
  const recorded = await recorder.call(recording.putRecord, {
    params,
    body: {
      actualStart: at,
      actualEnd: new Date(Math.min(Date.parse(at) + 1_800_000, Date.now())).toISOString(),
      hostId: rows[0]?.memberId ?? '',
      agenda: [{ id: itemId, title }],
      minutes: '讨论并表决。',
      resolutions: [{ itemId, title, ballot: 'HANDS', agree: agree ?? voters, against: voters - (agree ?? voters), abstain: 0 }],
      version: called.version,
    },
  })
  return secretary.call(recording.confirmGathering, { params, body: { version: recorded.version } })
}
