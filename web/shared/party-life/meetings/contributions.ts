/**
 * Contributions from members who are away, for example on patrol. The user who calls the roll decides whether each counts as online
 * attendance.
 */
import { decideContribution } from '#contract/party-life/attendance'
import { isGatheringConfirmed } from '#rules'
import type { Gathering } from './gathering.ts'
import { useT } from '../../i18n.ts'
import { useAction } from '../../query.ts'

export function useContributions({ organisationId, id: gatheringId, state, may, contributions }: Gathering) {
  const t = useT()
  const { run, busy, problem } = useAction(decideContribution)
  const decide = (contributionId: string, counts: boolean) => () =>
    void run({ params: { organisationId, gatheringId, contributionId }, body: { counts } }).catch(() => {})
  return {
    busy,
    problem,
    contributions: contributions.map(({ file, counts, decidedByName: name, ...said }) => ({
      ...said,
      /** Parameters for fetching the voice note. */
      voice: file && { organisationId, gatheringId, fileId: file.fileId },
      /** The decision as text. Empty if the record was confirmed without one, because the roll call is then final. */
      decided:
        counts === null && isGatheringConfirmed(state)
          ? ''
          : t(counts === null ? 'shared.way.undecided' : counts ? 'shared.way.counts' : 'shared.way.countsNot', { name }),
      /** The decisions available to the user, with their labels. */
      choices: (may.includes('callRoll') ? [true, false] : [])
        .filter((choice) => choice !== counts)
        .map((choice) => ({
          isMain: choice,
          word: t(choice ? 'shared.way.count' : 'shared.way.countNot'),
          choose: decide(said.id, choice),
        })),
    })),
  }
}
