import type { AttemptRow } from '#contract/education/exams'
import { translate } from '../../../shared/i18n.ts'

export function describeAttempt({ submittedAt, mark, fullMarks, isPassed }: AttemptRow): string {
  if (submittedAt === null) return translate('learning.exam.running')
  if (mark === null) return translate('learning.exam.unmarked')
  return translate(isPassed ? 'learning.exam.passed' : 'learning.exam.failed', { mark, full: fullMarks })
}
