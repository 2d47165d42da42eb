/** A verdict's label, symbol and colour in all apps. A verdict without a required minimum is not green. */
import { verdictReadings } from '#contract/party-life/meetings'
import { classifyVerdict } from '#rules'
import { useT } from '../../i18n.ts'
import './quorumTranslations.ts'

type Reading = (typeof verdictReadings)[number]

const verdictStyles = {
  VALID: ['ok', '✓'],
  NOT_VALID: ['late', '!'],
  NO_MINIMUM: ['calm', '·'],
  FEW: ['wait', '!'],
  NOBODY: ['late', '!'],
} as const satisfies Record<Reading, readonly [tone: string, sign: string]>

/** `reads` is optional because phones may have cached verdicts from before that field existed. */
type Verdict = Parameters<typeof classifyVerdict>[0] & { need: number; reads?: Reading }

interface VerdictStyle {
  tone: (typeof verdictStyles)[Reading][0]
  sign: string
  word: string
  /** The counts in plain words. The formula and the article are in the verdict's `sentence`. */
  summary: string
}

/** Describes a verdict. While a gathering is in progress, a missing quorum only means that people are still checking in. */
export function describeVerdict(verdict: Verdict, state: string, t: ReturnType<typeof useT>): VerdictStyle {
  const reads = verdict.reads ?? classifyVerdict(verdict)
  const counts = { present: verdict.present, eligible: verdict.eligible, need: verdict.need }
  const hasQuorumRule = verdict.ruleId !== null
  if (state === 'IN_PROGRESS' && !verdict.valid)
    return {
      tone: 'wait',
      sign: '…',
      word: t('quorum.checkingIn'),
      summary: t(hasQuorumRule ? 'quorum.waiting' : 'quorum.counted', counts),
    }
  const [tone, sign] = verdictStyles[reads]
  return { tone, sign, word: t(verdictReadings.words[reads]), summary: t(hasQuorumRule ? 'quorum.required' : 'quorum.counted', counts) }
}

/** `describeVerdict` for a gathering in this state, in the user's language. */
export function useVerdictStyle(state: string): (verdict: Verdict) => VerdictStyle {
  const t = useT()
  return (verdict) => describeVerdict(verdict, state, t)
}

/** Hides the NOBODY verdict while a gathering is in progress. Without a required minimum, an empty room at the start is not a problem. */
export const verdictsToShow = <One extends { reads?: Reading }>({ state, verdicts }: { state: string; verdicts: readonly One[] }): One[] =>
  verdicts.filter(({ reads }) => state !== 'IN_PROGRESS' || reads !== 'NOBODY')
