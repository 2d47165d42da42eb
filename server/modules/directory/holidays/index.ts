/** Holidays 节假日: the yearly schedule of days off and make-up working days. */
import { listHolidaySchedules, putHolidaySchedule } from '#contract/directory/holidays'
import { handle, type Module } from '#platform'
import { keepSchedulesLoaded, listSchedules, putSchedule } from './schedules.ts'
import { holidayTasks } from './tasks.ts'

export { refreshCalendar } from './schedules.ts'
export { missingHolidayYears } from './tasks.ts'

export const holidays: Module = {
  name: 'holidays',
  tables: [{ table: 'holidays.schedule', placement: 'reference', open: 'public dates, no persons' }],
  handlers: () => [
    handle(listHolidaySchedules, async (ctx) => ({ items: await listSchedules(ctx) })),
    handle(putHolidaySchedule, (ctx, { node, params, body }) => putSchedule(ctx, node, Number(params.year), body)),
  ],
  whileOpen: keepSchedulesLoaded,
  tasks: holidayTasks,
}
