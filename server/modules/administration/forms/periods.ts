/** The periods (期次) of a collection across its versions. A period is named by its due date; a one-time collection has period null. */
import { currentPeriod, nthDueDate } from '#modules/core/cases'
import { dayOf, formatDayWithYear, type LocalizedText } from '#rules'
import type { FormWithVersions, StoredVersion } from './storage.ts'

type Schedule = Pick<StoredVersion, 'collection' | 'times'>
type Release = Schedule & { version: number; releasedOn: string }

/** Returns the due date for which a reply of that day counts; null unless the form is a periodic collection. */
export const periodOn = ({ collection, times }: Schedule, day: string): string | null =>
  collection === null || collection.every === 'ONCE' ? null : currentPeriod({ ...collection, times }, day, day).due

/** Returns the live schedule's period; for a closed form, the one in which it closed. */
export const findCurrentPeriod = ({ live, closedAt }: FormWithVersions, now: Date): string | null =>
  live === undefined ? null : periodOn(live, dayOf(new Date(closedAt ?? now)))

/**
 * Finds the period whose due date changes when `next` is released on `day`. A period that is already due moves only to a date on which
 * it would still take late replies. A later date starts a new period, so that August's figures do not become September's.
 */
export function findMovedPeriod(previous: Schedule, next: Schedule, day: string): { from: string | null; to: string | null } | undefined {
  const [from, to] = [periodOn(previous, day), periodOn(next, day)]
  if (from === to || previous.collection === null || next.collection === null) return undefined
  const isAhead = (from ?? previous.collection.firstOn) >= day
  const isNear = from !== null && periodOn({ ...previous, times: Infinity }, to ?? next.collection.firstOn) === from
  return isAhead || isNear ? { from, to } : undefined
}

const listReleases = ({ versions }: FormWithVersions): Release[] =>
  versions.flatMap((each) => (each.releasedAt === null ? [] : [{ ...each, releasedOn: dayOf(new Date(each.releasedAt)) }]))

/** Follows a period of the first release through the later ones. */
function followMoves(period: string | null, [previous, ...later]: readonly Release[]): string | null {
  const [next] = later
  if (previous === undefined || next === undefined) return period
  const moved = findMovedPeriod(previous, next, next.releasedOn)
  return followMoves(moved !== undefined && moved.from === period ? moved.to : period, later)
}

/** Returns the period of a new reply, which a phone may have written in an earlier version. */
export function findReplyPeriod(form: FormWithVersions, version: number, writtenOn: string): string | null {
  const releases = listReleases(form)
  const index = releases.findLastIndex((each) => each.version === version || each.releasedOn < writtenOn)
  const schedule = releases[index]
  return schedule === undefined ? null : followMoves(periodOn(schedule, writtenOn), releases.slice(index))
}

/** Lists the periods that each version has opened, with duplicates. */
export const listPeriods = (form: FormWithVersions, now: Date): string[] =>
  listReleases(form).flatMap((release, index, releases) => {
    const { collection, times } = release
    const next = releases[index + 1]
    const last = next === undefined ? findCurrentPeriod(form, now) : periodOn(release, next.releasedOn)
    if (collection === null || last === null) return []
    return Array.from({ length: times ?? 0 }, (_, n) => nthDueDate(collection.firstOn, collection.every, n))
      .filter((day) => day <= last)
      .flatMap((day) => followMoves(day, releases.slice(index)) ?? [])
  })

export function formatPeriod(period: string): LocalizedText {
  const { zh, en } = formatDayWithYear(period)
  return { zh: `${zh}到期`, en: `due ${en}` }
}

/** Adds the period, if there is one, to a title. */
export const withPeriod = (title: string, period: string | null): LocalizedText =>
  period === null ? { zh: title, en: title } : { zh: `${title}（${formatPeriod(period).zh}）`, en: `${title} (${formatPeriod(period).en})` }
