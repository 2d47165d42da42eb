/** Evaluates quorum and votes for pending commands as the server will. Lazy-loaded, because the rules bundle is large. */
import type { z } from 'zod'
import type { Gathering } from '#contract/party-life/meetings'
import { decidersAt, headsOf, judgeVote, liveVerdicts } from '#rules'

type Whole = z.output<typeof Gathering>

/** Recalculates each segment's verdict and each resolution's result from the current attendance. */
export function judged(whole: Whole): Whole {
  const heads = headsOf(whole.roster)
  const deciders = decidersAt(whole)
  return {
    ...whole,
    resolutions: whole.resolutions.map((given) => ({ ...given, ...judgeVote(given, heads, deciders) })),
    verdicts: liveVerdicts(whole, heads),
  }
}
