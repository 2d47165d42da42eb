/** Gatherings for tests: theme days of a branch, begun and held through the contract by its recorder and its secretary. */
import { randomUUID } from 'node:crypto'
import * as meetings from '#contract/party-life/meetings'
import * as recording from '#contract/party-life/record'
import * as attendance from '#contract/party-life/attendance'
import type { TestApp } from '#test-app'
import { type Node, sql } from '#platform'
import type { Person } from './person.ts'

/** An hour ago, but not before midnight in Asia/Shanghai: tests also run in the first hour of a day, a month and a year. @param daysAgo the same on an earlier day */
export const earlierToday = (daysAgo = 0): string => {
  const [now, hour, shanghai] = [Date.now(), 3_600_000, 8 * 3_600_000]
  const today = Math.max(now - hour, now - ((now + shanghai) % (24 * hour)))
  return new Date(today - daysAgo * 24 * hour).toISOString()
}

/** As if those who hold posts at this branch had held them since that day: from then on it keeps its records here. */
export const hereSince = (testApp: TestApp, branch: Node, day: string) =>
  testApp.inside((ctx) => ctx.query(sql`update platform.post set granted_at = ${day}, from_day = ${day} where node_id = ${branch.id}`))

/** Begins a theme day at this moment, earlier today unless told. */
export async function beginThemeDay(recorder: Person, branch: Node, at = earlierToday()) {
  const params = { organisationId: branch.id, gatheringId: randomUUID() }
  await recorder.call(meetings.putGathering, {
    params,
    body: { title: '学习新党章', segments: [{ id: randomUUID(), kind: 'THEME_DAY' }], mode: 'ONSITE', plannedStart: at },
  })
  await recorder.call(meetings.notifyGathering, { params })
  return { params, at, gathering: await recorder.call(meetings.startGathering, { params, body: { at } }) }
}

/** Holds a theme day with so many of the roster absent, records it and has it confirmed. @returns its parameters */
export async function holdThemeDay(recorder: Person, secretary: Person, branch: Node, absent = 0, begunAt?: string) {
  const { params, at, gathering } = await beginThemeDay(recorder, branch, begunAt)
  const rows = gathering.roster.map(({ memberId }, n) => ({
    memberId,
    state: n < absent ? ('ABSENT' as const) : ('PRESENT_ONSITE' as const),
    deviceAt: at,
  }))
  const called = await recorder.call(attendance.putAttendance, { params, body: { rows } })
  const recorded = await recorder.call(recording.putRecord, {
    params,
    body: {
      actualStart: at,
      actualEnd: new Date(Math.min(Date.parse(at) + 1_800_000, Date.now())).toISOString(),
      hostId: rows[0]?.memberId ?? '',
      agenda: [],
      minutes: '学习了新党章。',
      lateReason: '驻地没有网络',
      version: called.version,
    },
  })
  await secretary.call(recording.confirmGathering, { params, body: { version: recorded.version } })
  return params
}
