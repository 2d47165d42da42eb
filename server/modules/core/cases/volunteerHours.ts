/** Volunteer hours (志愿服务记录): a member's records of one day must fit into that day, whichever communities confirm them. */
import { advisoryLock, validationError } from '#platform'
import { getMemberAnswers } from '#procedures'
import { listMemberCaseAnswers } from './personCases.ts'
import type { StepHooks } from './workflow/stepHooks.ts'

const hoursPerDay = 24
const countedRecords = { procedure: 'volunteer-hours', states: ['WRITTEN', 'CONFIRMED'], extraFields: ['hours'] }

export const volunteerHoursHooks: Partial<StepHooks> = {
  async opens(ctx, services, _at, answers) {
    const memberIds = getMemberAnswers(answers).map(([, { memberId }]) => memberId)
    await advisoryLock(ctx, `volunteer hours of ${memberIds.join()}`)
    const records = await listMemberCaseAnswers(ctx, services, countedRecords, memberIds)
    const sum = records.reduce((total, { said }) => total + (said['day'] === answers['day'] ? Number(said['hours']) : 0), 0)
    const recorded = Number(sum.toFixed(2))
    if (recorded + Number(answers['hours']) <= hoursPerDay) return {}
    throw validationError(
      'INVALID',
      'body.answers.hours',
      `当天已记录${recorded}小时，合计不能超过${hoursPerDay}小时，请核对日期和小时数。`,
      `${recorded} hours are already recorded for this day, and the total cannot exceed ${hoursPerDay}. Check the day and the hours.`,
    )
  },
}
