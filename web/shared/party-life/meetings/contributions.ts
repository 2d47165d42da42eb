/** What members said from the way. Whoever calls the roll listens and decides whether it counts as present online. */
import { decideContribution } from '#contract/party-life/attendance'
import { isSettled } from '#rules'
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
      /** A voice note, to be fetched. */
      voice: file && { organisationId, gatheringId, fileId: file.fileId },
      /** Once the record is confirmed, the roll says whether it counts. */
      decided:
        counts === null && isSettled(state)
          ? ''
          : t(counts === null ? 'shared.way.undecided' : counts ? 'shared.way.counts' : 'shared.way.countsNot', { name }),
      /** What the reader can decide, in words. */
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
