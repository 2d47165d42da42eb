/** Who is there and how they voted, while acts still wait, judged as the platform will do it. With the rules, which are many words: fetched when they are needed. */
import type { z } from 'zod'
import type { Gathering } from '#contract/party-life/meetings'
import { decidersAt, headsOf, judgeVote, liveVerdicts } from '#rules'

type Whole = z.output<typeof Gathering>

/** Each part and each resolution by its rule and by who is there. */
export function judged(whole: Whole): Whole {
  const heads = headsOf(whole.roster)
  const deciders = decidersAt(whole)
  return {
    ...whole,
    resolutions: whole.resolutions.map((given) => ({ ...given, ...judgeVote(given, heads, deciders) })),
    verdicts: liveVerdicts(whole, heads),
  }
}
