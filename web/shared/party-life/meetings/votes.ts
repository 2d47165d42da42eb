/** The vote fields of the record form, shared by the phone app and the console. */
import { ballots, resolutionKinds, resolutionKindsAt } from '#contract/party-life/meetings'
import { votingBodyOf, countRoster, evaluateVote, parseMotion, describeBallotCounts, validateVoteCounts } from '#rules'
import { newId } from '../../device.ts'
import type { Gathering } from './gathering.ts'
import { useLocalize, useT, translate } from '../../i18n.ts'
import { optionsFrom, type Questions } from '../../questions.ts'
import './sharedTranslations.ts'

type Resolution = Gathering['resolutions'][number]

/** A resolution without its calculated result. `key` identifies the row during editing. */
export type Vote = Pick<
  Resolution,
  'itemId' | 'title' | 'kind' | 'ballot' | 'agree' | 'against' | 'abstain' | 'writtenOpinions' | 'papers'
> & { key: string }

export const voteOf = (resolution: Resolution): Vote => {
  const { itemId, title, kind, ballot, agree, against, abstain, writtenOpinions, papers } = resolution
  return { itemId, title, kind, ballot, agree, against, abstain, writtenOpinions, papers, key: newId() }
}

/** Words a vote with all its numbers, for comparing two versions of it. */
export function formatVote({ title, kind, ballot, agree, against, abstain, writtenOpinions, papers }: Omit<Vote, 'key'>): string {
  const numbers = { ...papers, agree, against, abstain, ...(writtenOpinions > 0 && { writtenOpinions }) }
  const counts = Object.entries(numbers).map(([name, count]) => `${translate(`shared.vote.${name as keyof typeof numbers}`)} ${count}`)
  return [title, translate(resolutionKinds.words[kind]), translate(ballots.words[ballot]), ...counts].join(' · ')
}

/** Creates a vote in which all present voters agree by default. An admission motion gets its kind and a secret ballot (DEV-BALLOT). */
export function newVote({ roster, aboveBranches }: Gathering, itemId: string, title: string): Vote {
  const { presentVoting: present } = countRoster(roster)
  const vote = { key: newId(), itemId, title, agree: present, against: 0, abstain: 0, writtenOpinions: 0 }
  return !aboveBranches && (parseMotion(title) ?? 'REVIEW') !== 'REVIEW'
    ? { ...vote, kind: 'ADMISSION', ballot: 'SECRET_PAPER', papers: { given: present, returned: present, invalid: 0 } }
    : { ...vote, kind: 'ORDINARY', ballot: 'HANDS', papers: null }
}

/** Returns a vote's questions and its live result: whether the numbers add up, whether it passes, and the calculation. */
export function useVote(gathering: Gathering, vote: Vote) {
  const t = useT()
  const localize = useLocalize()
  const heads = countRoster(gathering.roster)
  const deciders = votingBodyOf(gathering)
  const violation = validateVoteCounts(vote, heads)
  const { passed, sentence, ruleId } = evaluateVote(vote, heads, deciders)
  const present = vote.kind === 'ELECTION' ? heads.presentVotingOnsite : heads.presentVoting
  const papers = vote.papers ?? { given: present, returned: present, invalid: 0 }
  const kinds = resolutionKindsAt({ aboveBranches: deciders.who === 'COMMITTEE' })
  // A draft from an earlier release keeps its answer until the recorder changes it.
  const allowedBallots = ballots.filter((ballot) => vote.kind !== 'ADMISSION' || ballot === 'SECRET_PAPER' || ballot === vote.ballot)
  return {
    motionFields: {
      title: { type: 'text', label: t('shared.vote.text'), longest: 200, wide: true },
      ballot: {
        type: 'one of',
        label: t('shared.vote.ballot'),
        ...optionsFrom(allowedBallots.map((ballot) => [ballot, t(ballots.words[ballot])])),
        spread: true,
        also: (ballot) => ({ papers: ballot === 'SECRET_PAPER' ? papers : null }),
      },
    } satisfies Questions<Vote>,
    /** The ballot paper counts, for a secret ballot only. */
    ballotPapers: vote.ballot === 'SECRET_PAPER' && {
      value: papers,
      fields: {
        given: { type: 'count', label: t('shared.vote.given'), short: true },
        returned: { type: 'count', label: t('shared.vote.returned'), short: true },
        invalid: { type: 'count', label: t('shared.vote.invalid'), short: true },
      } satisfies Questions<typeof papers>,
    },
    counts: {
      agree: { type: 'count', label: t('shared.vote.agree'), short: true },
      against: { type: 'count', label: t('shared.vote.against'), short: true },
      abstain: { type: 'count', label: t('shared.vote.abstain'), short: true },
      kind: {
        type: 'one of',
        label: t('shared.vote.kind'),
        spread: true,
        ...optionsFrom(kinds.map((kind) => [kind, t(resolutionKinds.words[kind])])),
        also: (kind) => (kind === 'ADMISSION' ? { ballot: 'SECRET_PAPER', papers } : { writtenOpinions: 0 }),
      },
      writtenOpinions: vote.kind === 'ADMISSION' && { type: 'count', label: t('shared.vote.writtenOpinions') },
    } satisfies Questions<Vote>,
    /** The error message if the numbers do not add up. */
    countError: violation && localize(violation.sentence),
    passed,
    ruleId,
    resultLabel: t(passed ? 'shared.vote.passed' : 'shared.vote.notPassed'),
    calculation: [localize(sentence), vote.papers && localize(describeBallotCounts(vote.papers, deciders).sentence)]
      .filter(Boolean)
      .join(' '),
  }
}
