/** Calibration 合议: which marks of a panel still need a reason, and what was changed. Source: ASSESS-PANEL. */
import type { RuleContext } from '../rule.ts'
import { type Marks, standsOut } from './scoring.ts'

/** What one expert gave in one turn. */
export interface Given {
  marks: Marks
  reasons: Readonly<Record<string, string>>
}

/** Of each expert, the indicators at which their mark lies far from the others'. */
export const standingOut = (panel: readonly Given[], when: RuleContext): string[][] =>
  panel.map((own) =>
    Object.entries(own.marks)
      .filter(([code, mark]) =>
        standsOut(
          mark,
          panel.filter((other) => other !== own).flatMap(({ marks }) => marks[code] ?? []),
          when,
        ),
      )
      .map(([code]) => code),
  )

/** What a turn changed of the one before: a mark, or only its reason. */
export const whatChanged = (before: Given, after: Given): { code: string; from: number; to: number; reason: string }[] =>
  Object.entries(after.marks)
    .map(([code, to]) => ({ code, from: before.marks[code] ?? to, to, reason: after.reasons[code] ?? '' }))
    .filter(({ code, from, to, reason }) => from !== to || reason !== (before.reasons[code] ?? ''))
