/** Holiday schedules that an administrator entered. This file imports nothing, so a page can set them without loading the calendar. */

/** One year's days off and make-up working days, as the State Council's notice gives them. Ranges include both ends. */
export interface HolidaySchedule {
  year: number
  /** The notice's title or document number. */
  source: string
  holidays: { name: string; from: string; until: string }[]
  workdays: string[]
}

let entered: readonly HolidaySchedule[] = []

/** The same array until its content changes, so callers can cache by identity. */
export const enteredSchedules = (): readonly HolidaySchedule[] => entered

/** Replaces the entered schedules in this process. Each takes the place of the built-in schedule of its year. */
export function setEnteredSchedules(schedules: readonly HolidaySchedule[]): void {
  const next = schedules.map(({ year, source, holidays, workdays }) => ({ year, source, holidays, workdays }))
  if (JSON.stringify(next) !== JSON.stringify(entered)) entered = next
}
