/** The live broadcasts for this station, and how often the terminal asks for them. */
import type { listTerminalBroadcasts } from '#contract/media/terminals'
import type { ReturnsOf } from '#contract/operation'

export type Broadcast = ReturnsOf<typeof listTerminalBroadcasts>['items'][number]

const pollSeconds = { idle: 120, expecting: 10 }
/** A signal is expected from this long before the planned start. */
const leadMilliseconds = 10 * 60_000

/** @param now milliseconds since 1970 */
export const secondsUntilNextPoll = (broadcasts: readonly Broadcast[], now: number): number =>
  broadcasts.some(({ isLive, startsAt }) => isLive || Date.parse(startsAt) - now < leadMilliseconds)
    ? pollSeconds.expecting
    : pollSeconds.idle
