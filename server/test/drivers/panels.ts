/** Drives expert panels and their schedule through the API. */
import { randomUUID } from 'node:crypto'
import type { BodyIn } from '#contract/operation'
import * as contract from '#contract/appraisal/panels'
import { addDays, dayOf, isWorkingDay } from '#rules'
import type { Person } from '../harness/person.ts'

export interface AssessmentParams {
  organisationId: string
  assessmentId: string
}

/** Returns the first working day after `after`; by default after today. */
export function nextWorkingDay(after = dayOf(new Date())): string {
  const day = addDays(after, 1)
  return isWorkingDay(day, '530000') ? day : nextWorkingDay(day)
}

/** A schedule request for 16 sessions of 90 minutes in one day (four slots in four rooms), compared with 11 and 4 days in earlier years. */
export const oneDaySchedule = (day = nextWorkingDay()) => ({
  frame: {
    days: [day],
    hours: [
      { from: '08:30', until: '12:00' },
      { from: '14:00', until: '17:30' },
    ],
    reading: 30,
    talk: 60,
    pause: 15,
    rooms: 4,
  },
  former: [
    { how: '赴各州市实地考核', days: 11, experts: 30 },
    { how: '在指挥中心连线', days: 4, experts: 30 },
  ],
})

export const readPanels = (office: Person, params: AssessmentParams) => office.call(contract.getPanels, { params })

/** Invites members, who must have accounts, as experts. All have the field PARTY, and every second one also ENGINEERING. */
export const inviteMembers = (office: Person, params: AssessmentParams, memberIds: readonly string[]) =>
  office.call(contract.inviteExperts, {
    params,
    body: {
      experts: memberIds.map((memberId, n) => ({
        memberId,
        fields: n % 2 === 0 ? ['PARTY' as const, 'ENGINEERING' as const] : ['PARTY' as const],
      })),
    },
  })

/** Draws the panels; by default six panels of five experts. */
export const drawPanels = (office: Person, params: AssessmentParams, body: Partial<BodyIn<typeof contract.putDraw>> = {}) =>
  office.call(contract.putDraw, {
    params: { ...params, drawId: randomUUID() },
    body: { panels: 6, size: 5, fields: ['PARTY', 'ENGINEERING'], ...body },
  })

/** Computes and announces the schedule. @returns each unit with its session, seats and time @throws Error when no schedule fits */
export async function scheduleAndAnnounce(
  office: Person,
  params: AssessmentParams,
  body: BodyIn<typeof contract.putSchedule> = oneDaySchedule(),
) {
  const { obstacle } = await office.call(contract.putSchedule, { params, body })
  if (obstacle !== null) throw new Error(obstacle.sentence.en)
  await office.call(contract.announceSchedule, { params, body: {} })
  return (await readPanels(office, params)).units
}

/** Returns the same person, acting in the expert post from their invitation. */
export async function asExpert(person: Person): Promise<Person> {
  const [invitation] = (await person.call(contract.listMyAssessing)).invitations
  if (invitation === undefined) throw new Error('this person was not invited')
  return person.as(invitation.postId)
}
