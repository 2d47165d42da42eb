/** Holidays 节假日: the yearly schedule of days off and make-up working days. */
import { z } from 'zod'
import { topAdministrators } from '../administration/installation.ts'
import { operation } from '../operation.ts'
import type { Words } from '../vocabulary.ts'
import { Day, Id, line, Moment, Version } from '../schemas.ts'

const content = {
  /** The notice's title or document number. */
  source: line(120),
  /** Days off, both ends included. */
  holidays: z.array(z.strictObject({ name: line(20), from: Day, until: Day })).max(30),
  /** Saturdays and Sundays that are working days 调休上班. */
  workdays: z.array(Day).max(30),
}

const EnteredSchedule = z.object({ year: z.int(), ...content, version: Version, updatedAt: Moment })

export const listHolidaySchedules = operation({
  id: 'holidays.listHolidaySchedules',
  method: 'GET',
  path: '/holiday-schedules',
  summary: { zh: '查询已录入的各年度节假日安排', en: 'List the holiday schedules that administrators entered' },
  access: { public: true },
  /** By year. Built-in years are listed only once an administrator has corrected them. */
  returns: z.object({ items: z.array(EnteredSchedule) }),
})

export const putHolidaySchedule = operation({
  id: 'holidays.putHolidaySchedule',
  method: 'PUT',
  path: '/organisations/:organisationId/holiday-schedules/:year',
  summary: { zh: '录入或修改一个年度的节假日安排', en: 'Enter or correct the holiday schedule of a year' },
  access: topAdministrators,
  /** This year or the next. */
  params: z.strictObject({ organisationId: Id, year: z.string().regex(/^\d{4}$/, '年份须为 4 位数字 / a year has four digits') }),
  /** `version` is the one last read, or 0 when the year has not been entered. */
  body: z.strictObject({ ...content, version: Version.default(0) }),
  returns: EnteredSchedule,
  fails: ['KIND_NOT_APPLICABLE', 'STALE_VERSION'],
})

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'holidays.schedule.saved': { zh: '录入或修改节假日安排', en: 'Enter or correct a holiday schedule' },
  'provisions.defaults.confirmed': { zh: '确认规则默认值', en: 'Confirm default values of rules' },
}

export const apiTag = { name: 'holidays', description: '节假日 / Holidays' }
