/** Evaluates quorum and votes for pending commands as the server will. Lazy-loaded, because the rules bundle is large. */
import type { z } from 'zod'
import type { Gathering } from '#contract/party-life/meetings'
import { votingBodyOf, countRoster, evaluateVote, liveVerdicts } from '#rules'

type GatheringDetail = z.output<typeof Gathering>

/** Recalculates each segment's verdict and each resolution's result from the current attendance. */
export function evaluateGathering(gathering: GatheringDetail): GatheringDetail {
  const heads = countRoster(gathering.roster)
  const deciders = votingBodyOf(gathering)
  return {
    ...gathering,
    resolutions: gathering.resolutions.map((resolution) => ({ ...resolution, ...evaluateVote(resolution, heads, deciders) })),
    verdicts: liveVerdicts(gathering, heads),
  }
}
