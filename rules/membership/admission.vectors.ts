/**
 * Test vectors for 发展党员, derived from the 细则. Periods are calendar months and years, clamped to the end of a shorter month (民法典
 * 202). vectors.test.ts runs them in Node and in a browser; the admission module's test runs them through the API and the PDFs.
 */
import { earliestApplicationDay, admissionApprovalDeadline } from './admission.ts'
import { probationEnds, probationExtendedUntil, applicantTalkDeadline, earliestTargetDay } from '../deadlines.ts'
import { evaluateVote } from '../party-life/quorumVote.ts'

const at = '532530'

const calculators = {
  adult: (born: string) => earliestApplicationDay(born, { on: '2026-03-10', at }).day,
  talk: (applied: string) => applicantTalkDeadline(applied, at).day,
  target: (activist: string) => earliestTargetDay(activist, at).day,
  approval: (admitted: string) => admissionApprovalDeadline(admitted, at).day,
  special: (admitted: string) => admissionApprovalDeadline(admitted, at).atTheLatest,
  probation: (admitted: string) => probationEnds(admitted, at).day,
  shortest: (admitted: string) => probationExtendedUntil(admitted, at).earliest,
  longest: (admitted: string) => probationExtendedUntil(admitted, at).latest,
}

export const admissionDays: readonly (readonly [what: keyof typeof calculators, from: string, day: string])[] = [
  // Birth date + 18 years.
  ['adult', '2006-05-20', '2024-05-20'],
  ['adult', '2004-02-29', '2022-02-28'], // 2022 has no 29 February
  ['adult', '2006-02-28', '2024-02-28'], // not the 29th, although 2024 is a leap year
  ['adult', '2006-03-01', '2024-03-01'],
  ['adult', '2005-12-31', '2023-12-31'],
  // Application + one month.
  ['talk', '2025-01-31', '2025-02-28'],
  ['talk', '2024-01-31', '2024-02-29'],
  ['talk', '2024-01-30', '2024-02-29'],
  ['talk', '2024-02-29', '2024-03-29'], // the same day, not the end of March
  ['talk', '2025-02-28', '2025-03-28'],
  ['talk', '2025-03-31', '2025-04-30'],
  ['talk', '2024-12-31', '2025-01-31'],
  // Becoming an activist + one year.
  ['target', '2025-03-10', '2026-03-10'],
  ['target', '2024-02-29', '2025-02-28'],
  ['target', '2023-02-28', '2024-02-28'],
  ['target', '2023-03-01', '2024-03-01'], // 366 days; 365 would be 29 February
  ['target', '2024-12-31', '2025-12-31'],
  // Admission meeting + three months, or six for a special reason.
  ['approval', '2024-11-30', '2025-02-28'],
  ['approval', '2023-11-30', '2024-02-29'],
  ['approval', '2025-01-31', '2025-04-30'],
  ['approval', '2024-02-29', '2024-05-29'],
  ['special', '2024-11-30', '2025-05-30'], // from the meeting, not three more months from 28 February
  ['special', '2023-08-31', '2024-02-29'],
  ['special', '2022-08-31', '2023-02-28'],
  ['special', '2025-01-31', '2025-07-31'],
  // Admission meeting + one year.
  ['probation', '2026-06-30', '2027-06-30'],
  ['probation', '2024-02-29', '2025-02-28'],
  ['probation', '2023-08-31', '2024-08-31'],
  ['probation', '2025-01-31', '2026-01-31'],
  // End of probation + six to twelve months.
  ['shortest', '2026-06-30', '2027-12-30'],
  ['shortest', '2024-02-29', '2025-08-28'], // from 28 February 2025
  ['shortest', '2022-08-31', '2024-02-29'], // 31 August 2023 + six months
  ['shortest', '2023-08-31', '2025-02-28'],
  ['longest', '2026-06-30', '2028-06-30'],
  ['longest', '2024-02-29', '2026-02-28'],
  ['longest', '2023-11-30', '2025-11-30'],
]

export const admissionDay = (what: keyof typeof calculators, from: string): string => calculators[what](from)

/** Six members have a vote, so four must attend and four must agree. */
export const admissionVotes: readonly (readonly [present: number, agree: number, written: number, passed: boolean])[] = [
  [3, 3, 0, false], // half is a quorum for other meetings, but not for admission
  [3, 3, 3, false], // written opinions are votes, not attendance
  [4, 3, 0, false], // a majority of those present, but 3×2 is not more than 6
  [4, 2, 1, false],
  [4, 4, 0, true],
  [4, 3, 1, true], // 3 + 1
  [4, 2, 2, true], // 2 + 2
]

export const admissionVote = (present: number, agree: number, writtenOpinions: number): boolean =>
  evaluateVote(
    { kind: 'ADMISSION', ballot: 'SECRET_PAPER', agree, against: present - agree, abstain: 0, writtenOpinions, papers: null },
    { expected: 6, eligible: 6, present, presentVoting: present, presentVotingOnsite: present },
    { on: '2026-03-10', at, who: 'MEMBERS' },
  ).passed
