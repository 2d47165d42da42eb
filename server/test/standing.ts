/** States and ends through the contract, and the meeting that they need. */
import { randomUUID } from 'node:crypto'
import * as attendance from '#contract/party-life/attendance'
import * as cases from '#contract/core/cases'
import * as meetings from '#contract/party-life/meetings'
import * as recording from '#contract/party-life/record'
import type { Node } from '#platform'
import type { Answers } from '#procedures'
import { earlierToday } from './gathering.ts'
import type { Person } from './person.ts'

export const opening = (branch: Node, procedure: string, answers: Answers) => ({
  params: { organisationId: branch.id, caseId: randomUUID() },
  body: { procedure, version: 1, answers },
})

/** A step as it is sent by somebody who has just read the case there. */
export async function stepIn(who: Person, at: Node, caseId: string, step: string, answers: Answers = {}) {
  const params = { organisationId: at.id, caseId }
  const { entries } = await who.call(cases.getCase, { params })
  return { params: { ...params, entryId: randomUUID() }, body: { step, answers, seen: entries.length } }
}

export const takeIn = async (...step: Parameters<typeof stepIn>) => step[0].call(cases.takeStep, await stepIn(...step))

/** A meeting of all members today, confirmed, at which everybody is present and so many agree to one resolution: all with a vote, unless told. */
export async function resolve(recorder: Person, secretary: Person, branch: Node, title: string, agree?: number) {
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
