/** Calibration 合议: finds a panel's outlier marks, which need a reason, and changes between submissions. Source: ASSESS-PANEL. */
import type { RuleContext } from '../rule.ts'
import { type Marks, isOutlierMark } from './scoring.ts'

/** One expert's marks and reasons in one submission. */
export interface ScoreSubmission {
  marks: Marks
  reasons: Readonly<Record<string, string>>
}

/** Returns, for each expert, the indicator codes where their mark is far from the other experts' marks. */
export const findOutlierMarks = (panel: readonly ScoreSubmission[], when: RuleContext): string[][] =>
  panel.map((own) =>
    Object.entries(own.marks)
      .filter(([code, mark]) =>
        isOutlierMark(
          mark,
          panel.filter((other) => other !== own).flatMap(({ marks }) => marks[code] ?? []),
          when,
        ),
      )
      .map(([code]) => code),
  )

/** Lists the indicators whose mark or reason differs between two submissions. */
export const listMarkChanges = (
  before: ScoreSubmission,
  after: ScoreSubmission,
): { code: string; from: number; to: number; reason: string }[] =>
  Object.entries(after.marks)
    .map(([code, to]) => ({ code, from: before.marks[code] ?? to, to, reason: after.reasons[code] ?? '' }))
    .filter(({ code, from, to, reason }) => from !== to || reason !== (before.reasons[code] ?? ''))
