/** How a verdict looks on every face: a word, a shape and a tone. What no rule asks for is not green. */
import { verdictReadings } from '#contract/party-life/meetings'
import { readVerdict } from '#rules'
import { useT } from '../../i18n.ts'

type Reading = (typeof verdictReadings)[number]

const looks = {
  VALID: ['ok', '✓'],
  NOT_VALID: ['late', '!'],
  NO_MINIMUM: ['calm', '·'],
  FEW: ['wait', '!'],
  NOBODY: ['late', '!'],
} as const satisfies Record<Reading, readonly [tone: string, sign: string]>

/** Verdicts as a phone may have kept them from before they said how they read. */
type Verdict = Parameters<typeof readVerdict>[0] & { reads?: Reading }

export function useVerdict(): (verdict: Verdict) => { tone: (typeof looks)[Reading][0]; sign: string; word: string } {
  const t = useT()
  return (verdict) => {
    const reads = verdict.reads ?? readVerdict(verdict)
    const [tone, sign] = looks[reads]
    return { tone, sign, word: t(verdictReadings.words[reads]) }
  }
}

/** Just begun: that nobody has come yet is no verdict where no rule says how many must. */
export const verdictsToShow = <One extends { reads?: Reading }>({ state, verdicts }: { state: string; verdicts: readonly One[] }): One[] =>
  verdicts.filter(({ reads }) => state !== 'IN_PROGRESS' || reads !== 'NOBODY')
