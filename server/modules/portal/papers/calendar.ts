/** Writes iCalendar (RFC 5545) with only time, place and title. It has no personal data, because the URL alone gives access. */
import { ICalAlarmType, ICalCalendar, ICalEventStatus } from 'ical-generator'
import type { z } from 'zod'
import type { GatheringRow } from '#contract/party-life/meetings'
import type { Revision } from '#modules/party-life/meetings'
import { meetingSlotOf } from '#rules'

type CalendarGathering = Pick<
  z.output<typeof GatheringRow>,
  'id' | 'title' | 'place' | 'plannedStart' | 'plannedEnd' | 'state' | 'segments'
>

/** How often calendar apps should refresh. Source: RFC 7986, 5.7. */
const refreshSeconds = 3600

/** Returns the planned duration, or the usual one for this kind of gathering if no end is planned (PLAN-DAY). */
const minutesOf = (row: CalendarGathering) => meetingSlotOf({ ...row, groupId: null, kinds: row.segments.map(({ kind }) => kind) }).minutes

/** An event that another module adds to a user's personal calendar. It gets an alarm. */
export interface CalendarEntry {
  id: string
  title: string
  place: string
  start: string
  end: string
  revision: { number: number; at: Date }
}

const alarmSeconds = 15 * 60

/** @param revisions by gathering id; they make the output identical for an unchanged gathering */
export function writeCalendar(
  name: string,
  rows: readonly CalendarGathering[],
  revisions: ReadonlyMap<string, Revision>,
  entries: readonly CalendarEntry[] = [],
): string {
  const calendar = new ICalCalendar({ name, prodId: '//Yigongli//Yigongli//ZH', ttl: refreshSeconds, timezone: null })
  for (const row of rows) {
    const start = new Date(row.plannedStart)
    const revision = revisions.get(row.id)
    calendar.createEvent({
      id: `${row.id}@yigongli`,
      start,
      end: new Date(start.getTime() + minutesOf(row) * 60_000),
      ...(revision === undefined ? {} : { sequence: revision.number, stamp: revision.at, lastModified: revision.at }),
      // Some calendar apps ignore STATUS, so the title also says it.
      summary: row.state === 'CANCELLED' ? `已取消：${row.title}` : row.title,
      ...(row.place === '' ? {} : { location: row.place }),
      status: row.state === 'CANCELLED' ? ICalEventStatus.CANCELLED : ICalEventStatus.CONFIRMED,
    })
  }
  for (const { id, title, place, start, end, revision } of entries)
    calendar.createEvent({
      id: `${id}@yigongli`,
      start: new Date(start),
      end: new Date(end),
      sequence: revision.number,
      stamp: revision.at,
      summary: title,
      location: place,
      status: ICalEventStatus.CONFIRMED,
      alarms: [{ type: ICalAlarmType.display, trigger: alarmSeconds }],
    })
  return calendar.toString()
}
