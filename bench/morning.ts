/**
 * Simulates the morning of a national meeting day: 30 % of all members check in within ten minutes. Most are online; the others send
 * offline commands when they reconnect. Each offline command is sent twice, as if the response had been lost.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { signInTemplate, countSignIns } from './checkins.ts'
import { gatheringIdFor, callerColumns } from './callers.ts'
import { LoadGenerator, type LoadResult, buildRequest, type TemplateRows } from './load.ts'
import { residentMegabytes, type RunningServer } from './server.ts'

/** 2.3 million × 30 % / 600 s. */
const perSecond = 1150
const offlineShare = 0.25
/** Delay before an offline command is sent again, in seconds. */
const resendDelaySeconds = 3
/** Returns the maximum number of rounds that one generator uses. */
export const roundsForMorningPeak = (minutes: number, callers: number): number => Math.ceil((perSecond * 60 * minutes) / callers)

const gathering = gatheringIdFor(callerColumns.branch, '{r}')
const offlineCommandTemplate = buildRequest(
  'PUT',
  `/api/me/acts/00000000-0000-7000-b{r}-${callerColumns.own}`,
  { cookie: `yigongli=${callerColumns.token}`, 'x-device-id': callerColumns.member },
  {
    operation: 'meetings.signInToGathering',
    params: { organisationId: callerColumns.organisation, gatheringId: gathering, memberId: callerColumns.member },
    body: { how: 'ONLINE', deviceAt: '2026-03-02T01:02:03.000Z' },
    postId: callerColumns.member,
    seq: 1,
    deviceAt: '2026-03-02T01:02:03.000Z',
    offsetMs: 1500,
  },
)

export interface MorningPeakResult {
  online: LoadResult
  replayed: LoadResult
  again: LoadResult
  /** Added sign-ins. `events` and `audits` count added rows too; `twice` counts members with more than one event for a gathering. */
  rows: number
  events: number
  audits: number
  twice: number
  /** Resident memory of the server every ten seconds, MB. */
  memory: number[]
}

/** @param first the first round without sign-ins. Online callers start there, offline callers `roundsForMorningPeak` rounds later. */
export async function measureMorning(
  server: RunningServer,
  rows: TemplateRows,
  first: number,
  minutes: number,
  url: string,
): Promise<MorningPeakResult> {
  const generators = [new LoadGenerator(), new LoadGenerator(), new LoadGenerator()] as const
  for (const generator of generators) await generator.give(rows)
  const memory: number[] = []
  const watch = setInterval(() => memory.push(residentMegabytes(server)), 10_000)
  const before = await countSignIns(url)
  const steady = { port: server.port, connections: 32, seconds: minutes * 60, from: 0 }
  const offlineLoad = {
    ...steady,
    template: offlineCommandTemplate,
    round: first + roundsForMorningPeak(minutes, rows.length),
    perSecond: perSecond * offlineShare,
  }
  const [online, replayed, repeated] = await Promise.all([
    generators[0].run({ ...steady, template: signInTemplate, round: first, perSecond: perSecond * (1 - offlineShare) }),
    generators[1].run(offlineLoad),
    pause(resendDelaySeconds * 1000).then(() => generators[2].run(offlineLoad)),
  ])
  clearInterval(watch)
  const after = await countSignIns(url)
  for (const generator of generators) generator.stop()
  return {
    online,
    replayed,
    again: repeated,
    rows: after.rows - before.rows,
    events: after.events - before.events,
    audits: after.audits - before.audits,
    twice: after.twice,
    memory,
  }
}
