import type { ReactElement } from 'react'
import { type Answers, compileDesign } from '#procedures'
import type { Problem } from '../../client.ts'
import { EditConflict } from '../../form/EditConflict.tsx'
import type { ReplyTarget } from './forms.ts'
import { type ReplyBase, toReplyDraft } from './replyDraft.ts'
import { formatReplyAnswer } from './ReplyView.tsx'

interface ReplyConflictProps {
  /** The reply as it is stored now. */
  target: ReplyTarget
  answers: Answers
  base: ReplyBase
  problem: Problem | null
  /** Receives the merged draft, which is based on `target`. */
  onMerged: (draft: Answers) => void
}

/** Keeps a field whose key is `version` apart from the reply's revision. */
const nameOf = (key: string): string => `answers.${key}`

/** Shows what a colleague has changed in the reply that the user is correcting, and merges it field by field. */
export function ReplyConflict({ target, answers, base, problem, onMerged }: ReplyConflictProps): ReactElement {
  const fields = Object.entries(compileDesign(target.design))
  const toValues = (source: Answers, version: number): Answers => ({
    ...Object.fromEntries(fields.map(([key]) => [nameOf(key), source[key] === '' ? undefined : source[key]])),
    version,
  })
  const labels = Object.fromEntries(
    fields.map(([key, field]) => {
      const formatRow = (row: Answers): string =>
        Object.entries(field.columns ?? {})
          .map(([name, column]) => formatReplyAnswer(column, row[name]))
          .join(' / ')
      const format = (value: unknown): string =>
        field.type === 'table' && Array.isArray(value) ? value.map(formatRow).join('\n') : formatReplyAnswer(field, value)
      return [nameOf(key), { label: field.words.zh, format }]
    }),
  )
  const edit = {
    value: toValues(answers, base.revision),
    base: base.answers && toValues(base.answers, base.revision),
    saved: toValues(target.answers, target.revision),
    rebase: (merged: Answers) => onMerged(toReplyDraft(Object.fromEntries(fields.map(([key]) => [key, merged[nameOf(key)]])), target)),
  }
  return <EditConflict edit={edit} labels={labels} problem={problem} />
}
