/** A verdict's label, symbol and colour in all apps. A verdict without a required minimum is not green. */
import { verdictReadings } from '#contract/party-life/meetings'
import { classifyVerdict } from '#rules'
import { useT } from '../../i18n.ts'

type Reading = (typeof verdictReadings)[number]

const verdictStyles = {
  VALID: ['ok', '✓'],
  NOT_VALID: ['late', '!'],
  NO_MINIMUM: ['calm', '·'],
  FEW: ['wait', '!'],
  NOBODY: ['late', '!'],
} as const satisfies Record<Reading, readonly [tone: string, sign: string]>

/** `reads` is optional because phones may have cached verdicts from before that field existed. */
type Verdict = Parameters<typeof classifyVerdict>[0] & { reads?: Reading }

export function useVerdictStyle(): (verdict: Verdict) => { tone: (typeof verdictStyles)[Reading][0]; sign: string; word: string } {
  const t = useT()
  return (verdict) => {
    const reads = verdict.reads ?? classifyVerdict(verdict)
    const [tone, sign] = verdictStyles[reads]
    return { tone, sign, word: t(verdictReadings.words[reads]) }
  }
}

/** Hides the NOBODY verdict while a gathering is in progress. Without a required minimum, an empty room at the start is not a problem. */
export const verdictsToShow = <One extends { reads?: Reading }>({ state, verdicts }: { state: string; verdicts: readonly One[] }): One[] =>
  verdicts.filter(({ reads }) => state !== 'IN_PROGRESS' || reads !== 'NOBODY')
