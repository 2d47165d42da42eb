import { grades } from '#contract/party-life/reviews'
import type { useT } from '../../../shared/i18n.ts'

export type Grade = (typeof grades)[number]
type Translate = ReturnType<typeof useT>

/** Returns the four grades as select options. */
export const gradeOptions = (t: Translate) => grades.map((value) => ({ value, name: t(grades.words[value]) }))

/** Translates a grade code. Returns any other text unchanged. */
export function formatGradeOrText(t: Translate, text: string): string {
  const grade = grades.find((one) => one === text)
  return grade === undefined ? text : t(grades.words[grade])
}
